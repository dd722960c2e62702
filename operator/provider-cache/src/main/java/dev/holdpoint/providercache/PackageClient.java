package dev.holdpoint.providercache;

import dev.holdpoint.ports.FolderRemoval;
import dev.holdpoint.ports.PackageHash;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * Copies packages from a {@link PackageServer} into a run pod's volume, which only the sidecar can write. A folder there
 * has the hash that is its name, so nothing else in the pod hashes it again.
 */
final class PackageClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final InetSocketAddress server;
    private final Path volume;

    PackageClient(InetSocketAddress server, Path volume) {
        this.server = server;
        this.volume = volume;
    }

    /** The names of the packages that a stack used last. */
    List<String> usedBy(String stack) throws IOException {
        try (SocketChannel connection = SocketChannel.open()) {
            return Arrays.stream(ask(connection, PackageServer.STACK, stack)
                            .readUTF()
                            .split(" ", -1))
                    .filter(name -> name.matches(PackageServer.NAME))
                    .toList();
        }
    }

    /**
     * The package appears whole and verified, or not at all.
     *
     * @return false if it was there already, or the server does not have it
     */
    synchronized boolean copy(String name) throws IOException {
        if (Files.isDirectory(volume.resolve(name))) {
            return false;
        }
        Path partial = volume.resolve("partial");
        FolderRemoval.delete(partial);
        try (SocketChannel connection = SocketChannel.open()) {
            DataInputStream in = ask(connection, PackageServer.PACKAGE, name);
            int files = in.readInt();
            if (files < 0) {
                return false;
            }
            Files.createDirectories(partial);
            ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 20);
            for (int i = 0; i < files; i++) {
                String path = in.readUTF();
                if (!Unzip.isSafe(path)) {
                    throw new IOException("a file name is not a plain relative path");
                }
                receive(connection, partial.resolve(path), in.readLong(), buffer);
            }
        }
        if (!PackageHash.folderName(PackageHash.of(partial)).equals(name)) {
            FolderRemoval.delete(partial);
            throw new IOException("the copy does not match its pinned hash");
        }
        Files.move(partial, volume.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    /** Renames it first, so that a crash leaves no incomplete package under its hash. */
    synchronized void remove(String name) throws IOException {
        Path partial = volume.resolve("partial");
        FolderRemoval.delete(partial);
        Files.move(volume.resolve(name), partial, StandardCopyOption.ATOMIC_MOVE);
        FolderRemoval.delete(partial);
    }

    private DataInputStream ask(SocketChannel connection, String kind, String name) throws IOException {
        connection.socket().connect(server, (int) TIMEOUT.toMillis());
        connection.socket().setSoTimeout((int) TIMEOUT.toMillis());
        connection.socket().setTcpNoDelay(true);
        connection.socket().setKeepAlive(true);
        DataOutputStream out = new DataOutputStream(connection.socket().getOutputStream());
        out.writeUTF(kind);
        out.writeUTF(name);
        return new DataInputStream(connection.socket().getInputStream());
    }

    private static void receive(SocketChannel connection, Path file, long size, ByteBuffer buffer) throws IOException {
        Files.createDirectories(file.getParent());
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (long left = size; left > 0; ) {
                buffer.clear().limit((int) Math.min(left, buffer.capacity()));
                if (connection.read(buffer) < 0) {
                    throw new EOFException("the connection ended inside a file");
                }
                buffer.flip();
                while (buffer.hasRemaining()) {
                    left -= out.write(buffer);
                }
            }
        }
        // No hash covers file modes, so every file gets the same.
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r-xr-xr-x"));
    }
}
