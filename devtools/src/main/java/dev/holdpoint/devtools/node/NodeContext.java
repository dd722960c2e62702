package dev.holdpoint.devtools.node;

import dev.holdpoint.devtools.cluster.LoopbackPorts;
import dev.holdpoint.devtools.cluster.ProcessImages;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The node's client, images, folders and ports, which all its pods share. */
final class NodeContext {
    /** Below the ports that Linux gives to outgoing connections. */
    private static final int FIRST_PORT = 20_000;

    private static final int PORT_BLOCKS = 2_000;

    private final KubernetesClient client;
    private final ProcessImages images;
    private final Path pods;
    private final Path logs;
    private final AtomicInteger folders = new AtomicInteger();

    /** Random, so that two nodes of one machine do not choose the same ports while their pods start. */
    private int block = ThreadLocalRandom.current().nextInt(PORT_BLOCKS);

    NodeContext(KubernetesClient client, ProcessImages images, Path pods, Path logs) {
        this.client = client;
        this.images = images;
        this.pods = pods;
        this.logs = logs;
    }

    KubernetesClient client() {
        return client;
    }

    ProcessImages images() {
        return images;
    }

    /** The name is a number, because providers create sockets in this folder, and a socket's path has at most 107 bytes. */
    Path newPodFolder() {
        return pods.resolve(Integer.toString(folders.incrementAndGet()));
    }

    Path log(Pod pod, Container container) {
        return logs.resolve(pod.getMetadata().getNamespace())
                .resolve(pod.getMetadata().getName())
                .resolve(container.getName() + ".log");
    }

    /** The first of {@link ContainerMain#PORTS} free ports. */
    synchronized int newPorts() {
        for (int tried = 0; tried < PORT_BLOCKS; tried++) {
            block = (block + 1) % PORT_BLOCKS;
            int first = FIRST_PORT + block * ContainerMain.PORTS;
            if (IntStream.range(first, first + ContainerMain.PORTS).allMatch(LoopbackPorts::isFree)) {
                return first;
            }
        }
        throw new IllegalStateException(
                "no " + ContainerMain.PORTS + " consecutive ports from " + FIRST_PORT + " are free");
    }
}
