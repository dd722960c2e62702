package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The control group below which this cluster's pods live: its own, since a kubelet removes the groups of pods that it
 * does not know. Whatever runs in it is ours.
 */
public final class NodeCgroups {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    private static final List<String> NEEDED = List.of("cpu", "cpuset", "hugetlb", "memory", "pids");

    /**
     * All pods of the node weigh as much as so many processes beside them. By default it is one, so that a single thread of
     * an API server got as much time as ten JVMs: a killed change took five minutes to end instead of one.
     */
    private static final int PROCESSES = 8;

    private final String name;

    NodeCgroups(Site site) {
        this.name = site.cgroup();
    }

    void make(Progress progress) {
        if (!isVersion1()) {
            vacate(ROOT, progress);
            handDown();
        }
        for (Path group : groups()) {
            try {
                Files.createDirectories(group);
                inherit(group, "cpuset.mems");
                inherit(group, "cpuset.cpus");
                weigh(group, "cpu.shares", 1024);
                weigh(group, "cpu.weight", 100);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot make the control group " + group, e);
            }
        }
    }

    /**
     * In a container, the root of cgroup v2 is an ordinary group, which cannot hand down controllers while it contains
     * processes. They move into a child, as in k3s and Docker's own image. The machine's real root has no {@code cgroup.type}.
     */
    public static void vacate(Path root, Progress progress) {
        if (!Files.exists(root.resolve("cgroup.type")) || processes(root).isEmpty()) {
            return;
        }
        Path child = root.resolve("init");
        progress.say("moving this container's processes into the control group " + child + ", where they stay");
        try {
            Files.createDirectories(child);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make the control group " + child, e);
        }
        Wait.until("the control group " + root + " has no processes", Duration.ofSeconds(20), () -> {
            processes(root).forEach(pid -> move(pid, child));
            return processes(root).isEmpty();
        });
    }

    private static void move(long pid, Path group) {
        try {
            Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
        } catch (IOException e) {
            if (ProcFs.startTime(pid).isPresent()) {
                throw new UncheckedIOException("cannot move the process " + pid + " into " + group, e);
            }
        }
    }

    /** A process of another PID namespace is listed as 0. */
    private static List<Long> processes(Path group) {
        return TextFile.readIfThere(group.resolve("cgroup.procs"))
                .orElse("")
                .lines()
                .map(Long::valueOf)
                .filter(pid -> pid != 0)
                .toList();
    }

    /** In version 2 a group has the controllers that its parent hands down, and a kubelet demands all that it knows. */
    private static void handDown() {
        Set<String> there = Set.of(words(ROOT.resolve("cgroup.controllers")));
        Set<String> handed = Set.of(words(ROOT.resolve("cgroup.subtree_control")));
        NEEDED.stream()
                .filter(one -> there.contains(one) && !handed.contains(one))
                .forEach(one -> {
                    try {
                        Files.writeString(ROOT.resolve("cgroup.subtree_control"), "+" + one);
                    } catch (IOException e) {
                        throw new UncheckedIOException(
                                "cannot hand down the controller " + one + " of control groups", e);
                    }
                });
    }

    private static String[] words(Path file) {
        return TextFile.readIfThere(file).orElse("").strip().split("\\s+");
    }

    /** A cpuset group of version 1 starts empty and admits no process until it has CPUs and memory nodes. */
    private static void inherit(Path group, String setting) throws IOException {
        Path own = group.resolve(setting);
        Path parent = group.getParent().resolve(setting);
        if (isVersion1() && Files.exists(own) && Files.readString(own).isBlank()) {
            Files.writeString(own, Files.readString(parent));
        }
    }

    /** @param one what a process beside the group weighs, in the unit of this version */
    private static void weigh(Path group, String setting, int one) throws IOException {
        Path own = group.resolve(setting);
        if (Files.exists(own)) {
            Files.writeString(own, Integer.toString(PROCESSES * one));
        }
    }

    void remove() {
        for (Path group : groups()) {
            if (Files.isDirectory(group)) {
                killAll(group);
                Wait.until("control group " + group + " is empty and gone", Duration.ofSeconds(20), () -> {
                    removeFolders(group);
                    return !Files.exists(group);
                });
            }
        }
    }

    private List<Path> groups() {
        if (!isVersion1()) {
            return List.of(ROOT.resolve(name));
        }
        List<Path> groups = new ArrayList<>();
        try (Stream<Path> controllers = Files.list(ROOT)) {
            controllers
                    .filter(Files::isDirectory)
                    .filter(folder -> Files.exists(folder.resolve("cgroup.procs")))
                    .forEach(folder -> groups.add(folder.resolve(name)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return groups;
    }

    private static boolean isVersion1() {
        return !Files.exists(ROOT.resolve("cgroup.controllers"));
    }

    private static void killAll(Path group) {
        folders(group).stream()
                .flatMap(folder -> processes(folder).stream())
                .forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    }

    private static void removeFolders(Path group) {
        folders(group).forEach(folder -> Command.of("rmdir", folder.toString()).attempt());
    }

    /** Deepest first. */
    private static List<Path> folders(Path group) {
        try (Stream<Path> found = Files.find(group, 32, (path, attributes) -> attributes.isDirectory())) {
            return found.sorted(Comparator.comparingInt(Path::getNameCount).reversed())
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }
}
