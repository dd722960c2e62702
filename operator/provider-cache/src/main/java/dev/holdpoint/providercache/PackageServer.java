package dev.holdpoint.providercache;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves unpacked packages to run pods. It is read-only and starts no download. The connection is plain TCP, so that the
 * kernel copies a gigabyte without the JVM; the sidecar checks each package against the round's {@code h1}.
 *
 * <p>A request is two strings. {@code package NAME} is answered with the number of files, or -1, and each file's path,
 * size and bytes. {@code stack NAME} is answered with one string: the packages that the stack used last.
 */
public final class PackageServer implements AutoCloseable {

    static final String PACKAGE = "package";
    static final String STACK = "stack";
    static final String NAME = "[0-9a-f]{64}";

    private static final Logger LOG = LoggerFactory.getLogger(PackageServer.class);
    private static final Duration REQUEST = Duration.ofSeconds(10);

    /** A plan pod runs a change's code and can connect too. */
    private static final int PER_POD = 8;

    private final PackageStore store;
    private final ServerSocketChannel listener;
    private final Thread acceptor;
    private final Map<SocketChannel, InetAddress> connections = new ConcurrentHashMap<>();

    public PackageServer(InetSocketAddress address, PackageStore store) throws IOException {
        this.store = store;
        this.listener = ServerSocketChannel.open().bind(address);
        this.acceptor = Thread.ofPlatform().daemon().name("packages").start(this::accept);
    }

    /** The port for a role whose run API has this one. A run knows only the run API's address, and finds this server by it. */
    public static int portBeside(int runApiPort) {
        return runApiPort + 1;
    }

    public int port() {
        return listener.socket().getLocalPort();
    }

    private void accept() {
        while (listener.isOpen()) {
            try {
                SocketChannel connection = listener.accept();
                InetAddress pod = connection.socket().getInetAddress();
                if (Collections.frequency(connections.values(), pod) >= PER_POD) {
                    connection.close();
                } else {
                    connections.put(connection, pod);
                    Thread.ofPlatform().daemon().start(() -> answer(connection));
                }
            } catch (IOException e) {
                LOG.debug("packages=not-accepted why=\"{}\"", e.toString());
            }
        }
    }

    private void answer(SocketChannel connection) {
        try (connection) {
            connection.socket().setSoTimeout((int) REQUEST.toMillis());
            connection.socket().setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(connection.socket().getInputStream());
            DataOutputStream out = new DataOutputStream(connection.socket().getOutputStream());
            String kind = in.readUTF();
            String name = in.readUTF();
            if (kind.equals(STACK)) {
                out.writeUTF(String.join(" ", store.usedBy(name)));
                return;
            }
            Optional<Path> folder = kind.equals(PACKAGE) && name.matches(NAME) ? store.use(name) : Optional.empty();
            if (folder.isEmpty()) {
                out.writeInt(-1);
            } else {
                send(folder.get(), out, connection);
            }
        } catch (IOException e) {
            LOG.info("packages=broken-off pod={} why=\"{}\"", connections.get(connection), e.toString());
        } finally {
            connections.remove(connection);
        }
    }

    private static void send(Path folder, DataOutputStream out, SocketChannel connection) throws IOException {
        List<Path> files = Folders.files(folder);
        out.writeInt(files.size());
        for (Path file : files) {
            long size = Files.size(file);
            out.writeUTF(folder.relativize(file).toString());
            out.writeLong(size);
            try (FileChannel content = FileChannel.open(file)) {
                for (long sent = 0; sent < size; ) {
                    sent += content.transferTo(sent, size - sent, connection);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        try {
            // The port stays open until the thread that waits on it has returned.
            acceptor.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
