package dev.holdpoint.devtools.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lists what a machine lacks for a cluster that applies changes. Each entry says what to do. */
public final class HostCheck {
    private static final long GIB = 1L << 30;

    /** A machine with 8 GB reports less than that. */
    private static final long MEMORY = 7 * GIB;

    private static final long MEMORY_OF_PROCESSES = 4 * GIB;

    /** A plan pod and a render pod for each of two stacks. */
    private static final long WARM_POOL = 5 * GIB;

    private static final List<String> CONTROLLERS = List.of("cpu", "cpuset", "memory", "pids");

    private HostCheck() {}

    /** @param ownNode true for the native cluster; false for k3s, whose container has its own network and control groups */
    public static List<String> missing(Host host, boolean ownNode) {
        List<String> missing = new ArrayList<>();
        memory(host, MEMORY).ifPresent(missing::add);
        missing.addAll(ports(host, ownNode));
        if (ownNode) {
            addresses(host).ifPresent(missing::add);
            controllers(host).ifPresent(missing::add);
        }
        return missing;
    }

    /** A process node reserves no memory, and takes any free ports. */
    public static List<String> missingForProcesses(Host host) {
        return memory(host, MEMORY_OF_PROCESSES).stream().toList();
    }

    /** Without that room, the waiting pods would keep an apply from being scheduled. */
    public static boolean hasRoomForWarmPool(Host host) {
        return host.memoryBytes() >= MEMORY + WARM_POOL;
    }

    private static Optional<String> memory(Host host, long needed) {
        return Optional.of(host.memoryBytes())
                .filter(bytes -> bytes < needed)
                .map(bytes -> String.format(
                        Locale.ROOT,
                        "Memory: this machine has %.1f GiB, and the cluster needs %d GiB during an apply. Use a machine with %d GB or more.",
                        (double) bytes / GIB,
                        needed / GIB,
                        needed / GIB + 1));
    }

    private static List<String> ports(Host host, boolean ownNode) {
        Map<Integer, String> needed = new TreeMap<>(Map.of(
                NodePorts.GITEA,
                "Gitea",
                NodePorts.POSTGRES,
                "PostgreSQL",
                NodePorts.MINIO,
                "MinIO",
                NodePorts.GIT,
                "the Git server",
                NodePorts.REGISTRY,
                "the provider registry"));
        if (ownNode) {
            needed.putAll(Map.of(NodePorts.API_SERVER, "the API server", NodePorts.KUBELET, "the kubelet"));
        }
        needed.keySet().retainAll(host.wildcardPorts());
        return needed.entrySet().stream()
                .map(port ->
                        "Port %1$d: %2$s needs it, and another program listens there on every address. Stop that program, or bind it to 127.0.0.1; `ss -ltnp sport = :%1$d` names it."
                                .formatted(port.getKey(), port.getValue()))
                .toList();
    }

    private static Optional<String> addresses(Host host) {
        List<Host.Route> routes = host.routes();
        List<List<Host.Route>> conflicts = IntStream.range(0, Site.SITES)
                .mapToObj(number -> new Site(number, true).conflicts(routes))
                .toList();
        if (conflicts.stream().anyMatch(List::isEmpty)) {
            return Optional.empty();
        }
        return Optional.of(
                "Addresses: the cluster needs a part of 10.96.0.0/20 and of 10.244.0.0/20, and this machine routes "
                        + conflicts.stream()
                                .flatMap(List::stream)
                                .map(Host.Route::toString)
                                .distinct()
                                .collect(Collectors.joining(", "))
                        + ". Stop the VPN or the cluster that uses these addresses.");
    }

    private static Optional<String> controllers(Host host) {
        List<String> absent =
                CONTROLLERS.stream().filter(name -> !host.hasController(name)).toList();
        return absent.isEmpty()
                ? Optional.empty()
                : Optional.of("Control groups: /sys/fs/cgroup lacks controllers that the kubelet needs: "
                        + String.join(", ", absent)
                        + ". Enable them on the kernel's command line, or delegate them to this container.");
    }
}
