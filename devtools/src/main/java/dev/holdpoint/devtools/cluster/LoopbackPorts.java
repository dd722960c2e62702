package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ports of the servers beside a cluster on loopback. Each gets its usual port, or the next free one, and keeps it
 * until the cluster is stopped.
 *
 * @param folder has a file for each usual port, with the chosen one
 */
public record LoopbackPorts(Path folder) {
    private static final int LAST = 65_535;

    public int of(int usual) {
        synchronized (LoopbackPorts.class) {
            Path file = folder.resolve(Integer.toString(usual));
            return Integer.parseInt(TextFile.readIfThere(file).orElseGet(() -> {
                String chosen = Integer.toString(choose(usual));
                TextFile.write(file, chosen);
                return chosen;
            }));
        }
    }

    private int choose(int usual) {
        Set<String> chosen = Stream.ofNullable(folder.toFile().listFiles())
                .flatMap(Stream::of)
                .flatMap(file -> TextFile.readIfThere(file.toPath()).stream())
                .collect(Collectors.toSet());
        return IntStream.rangeClosed(usual, LAST)
                .filter(port -> !chosen.contains(Integer.toString(port)) && isFree(port))
                .findFirst()
                .orElseThrow(() -> new ClusterTrouble(
                        "no port from " + usual + " up is free", "Stop some servers; `ss -ltnp` names them."));
    }

    /** Whether no program listens there, on any address. The probe only binds, so it accepts no connection. */
    public static boolean isFree(int port) {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
