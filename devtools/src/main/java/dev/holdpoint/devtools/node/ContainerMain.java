package dev.holdpoint.devtools.node;

import dev.holdpoint.app.main.Holdpoint;
import dev.holdpoint.app.process.PodLayout;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Starts one of Holdpoint's containers on the process node. Its class path has only Holdpoint's jar and this class. */
public final class ContainerMain {
    /** The number of consecutive ports that a role's pod uses. Its probes are on the first. */
    static final int PORTS = 5;

    private ContainerMain() {}

    /** Arguments: the pod's root folder, its first port, and the container's arguments. */
    public static void main(String[] words) {
        int port = Integer.parseInt(words[1]);
        PodLayout layout = new PodLayout(
                Path.of(words[0]), Optional.of(InetAddress.getLoopbackAddress()), port, port + 1, port + 2);
        System.exit(Holdpoint.runContainer(layout, Arrays.copyOfRange(words, 2, words.length)));
    }
}
