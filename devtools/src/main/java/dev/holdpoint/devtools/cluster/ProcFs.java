package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What Linux says about processes and mounts (proc(5)). */
public final class ProcFs {
    private static final Path PROC = Path.of("/proc");

    private ProcFs() {}

    /**
     * Clock ticks since boot at which the process began (field 22 of stat); empty when it is gone, or a zombie without a
     * thread left. After a kill the first thread may be a zombie while others still hold the process's ports.
     */
    public static Optional<Long> startTime(long pid) {
        return stat(pid).map(fields -> Long.parseLong(fields[19]));
    }

    /** The fields of a live process, from the third on. */
    private static Optional<String[]> stat(long pid) {
        try {
            String stat = Files.readString(PROC.resolve(pid + "/stat"), StandardCharsets.ISO_8859_1);
            // The second field is the program's name in brackets and may itself hold blanks and brackets.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            boolean ended = fields[0].equals("X") || (fields[0].equals("Z") && !hasOtherThreads(pid));
            return ended ? Optional.empty() : Optional.of(fields);
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private static boolean hasOtherThreads(long pid) throws IOException {
        try (Stream<Path> threads = Files.list(PROC.resolve(pid + "/task"))) {
            return threads.anyMatch(thread -> !thread.getFileName().toString().equals(Long.toString(pid)));
        }
    }

    /** Pids of processes that were started with this {@code NAME=value} in their environment. */
    public static List<Long> withEnvironment(String entry) {
        return withEnvironment(entry::equals);
    }

    static List<Long> withEnvironment(Predicate<String> entry) {
        return matching(pid -> environment(pid).anyMatch(entry));
    }

    /** Pids of the live processes in the session that this process started. */
    public static List<Long> inSession(long leader) {
        return matching(pid ->
                stat(pid).filter(fields -> Long.parseLong(fields[3]) == leader).isPresent());
    }

    /** Kills these processes but the caller. It lists them again until none is left, because one may fork meanwhile. */
    public static void killAll(Supplier<List<Long>> pids) {
        Set<Long> killed = new HashSet<>();
        Wait.until("the killed processes have ended", Duration.ofSeconds(20), () -> {
            for (long pid : pids.get()) {
                if (pid != ProcessHandle.current().pid()) {
                    killed.add(pid);
                    ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
                }
            }
            killed.removeIf(pid -> startTime(pid).isEmpty());
            return killed.isEmpty()
                    && pids.get().stream()
                            .allMatch(pid -> pid == ProcessHandle.current().pid());
        });
    }

    private static List<Long> matching(Predicate<Long> wanted) {
        try (Stream<Path> entries = Files.list(PROC)) {
            return entries.map(path -> path.getFileName().toString())
                    .filter(name -> name.chars().allMatch(Character::isDigit))
                    .map(Long::parseLong)
                    .filter(wanted)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<String> environment(long pid) {
        try {
            return Stream.of(Files.readString(PROC.resolve(pid + "/environ"), StandardCharsets.ISO_8859_1)
                    .split("\0"));
        } catch (IOException e) {
            // Gone in the meantime, or another user's: not ours.
            return Stream.empty();
        }
    }

    /** Mount points at or below a folder, the deepest first, as they must be unmounted. */
    public static List<Path> mountsBelow(Path folder) {
        try (Stream<String> lines = Files.lines(PROC.resolve("self/mountinfo"))) {
            return lines.map(line -> Path.of(unescape(line.split(" ")[4])))
                    .filter(path -> path.startsWith(folder))
                    .sorted(Comparator.comparingInt(Path::getNameCount).reversed())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String unescape(String path) {
        return path.replace("\\040", " ")
                .replace("\\011", "\t")
                .replace("\\012", "\n")
                .replace("\\134", "\\");
    }
}
