package dev.holdpoint.devtools.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a Linux machine's memory, sockets, routes and control groups.
 *
 * @param root the folder that contains {@code proc} and {@code sys}
 */
public record Host(Path root) {
    public static final Host THIS = new Host(Path.of("/"));

    private static final String LISTENING = "0A";

    /** An IPv4 route. */
    record Route(String device, int network, int prefix) {
        boolean overlaps(String address, int length) {
            int other = Stream.of(address.split("\\."))
                    .mapToInt(Integer::parseInt)
                    .reduce(0, (sum, octet) -> sum << 8 | octet);
            return Integer.numberOfLeadingZeros(network ^ other) >= Math.min(prefix, length);
        }

        @Override
        public String toString() {
            return "%d.%d.%d.%d/%d on %s"
                    .formatted(network >>> 24, network >> 16 & 255, network >> 8 & 255, network & 255, prefix, device);
        }
    }

    /** The machine's memory, or the limit of the container that this process runs in. */
    long memoryBytes() {
        long total = rows("proc/meminfo")
                .filter(row -> row[0].equals("MemTotal:"))
                .mapToLong(row -> Long.parseLong(row[1]) * 1024)
                .sum();
        return Stream.of("sys/fs/cgroup/memory.max", "sys/fs/cgroup/memory/memory.limit_in_bytes")
                .flatMap(this::rows)
                .filter(row -> row[0].matches("\\d{1,18}"))
                .mapToLong(row -> Long.parseLong(row[0]))
                .reduce(total, Math::min);
    }

    /** The TCP ports on which a program listens on every address, and so also on an address that is added later. */
    Set<Integer> wildcardPorts() {
        return Stream.of("proc/net/tcp", "proc/net/tcp6")
                .flatMap(this::rows)
                .filter(row -> row[3].equals(LISTENING) && row[1].matches("0+:.*"))
                .map(row -> Integer.parseInt(row[1].split(":")[1], 16))
                .collect(Collectors.toSet());
    }

    /** The kernel prints addresses in the byte order of the processor, which is little-endian on amd64 and arm64. */
    public List<Route> routes() {
        return rows("proc/net/route")
                .skip(1)
                .map(row -> new Route(
                        row[0],
                        Integer.reverseBytes(Integer.parseUnsignedInt(row[1], 16)),
                        Integer.bitCount(Integer.parseUnsignedInt(row[7], 16))))
                .toList();
    }

    /** On cgroup v2 or v1. */
    boolean hasController(String name) {
        return rows("sys/fs/cgroup/cgroup.controllers").flatMap(Stream::of).anyMatch(name::equals)
                || Files.exists(root.resolve("sys/fs/cgroup").resolve(name).resolve("tasks"));
    }

    private Stream<String[]> rows(String file) {
        return TextFile.readIfThere(root.resolve(file))
                .orElse("")
                .lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.strip().split("\\s+"));
    }
}
