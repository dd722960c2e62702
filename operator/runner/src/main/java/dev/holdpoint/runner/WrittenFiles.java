package dev.holdpoint.runner;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.ports.run.EngineReport;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the regular files that a plan created or changed in the tree, such as the zip of an {@code archive_file}. */
final class WrittenFiles {
    /** Bounds the search: a whole tree and its folders, and what a plan may add. */
    private static final int MAX_ENTRIES = 5 * Tree.MAX_FILES;

    private static final String TOO_MUCH =
            "A plan may write at most " + PlanBundle.MAX_FILES + " files with " + (PlanBundle.MAX_FILE_BYTES >> 20)
                    + " MiB in all. Build large packages in CI and refer to them in a bucket.";

    private WrittenFiles() {}

    sealed interface Result {
        /** @param files by path from the repository's root */
        record Collected(SortedMap<String, byte[]> files) implements Result {}

        /** The apply could not be given one of the files, so the plan is of no use. */
        record Refused(Diagnostic why) implements Result {}
    }

    static Result collect(RunPaths paths, Assignment assignment, EngineFiles reader) {
        List<Path> entries;
        try (Stream<Path> walk = Files.walk(paths.tree())) {
            entries = walk.limit(MAX_ENTRIES + 1L).sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            return refused("", "A folder in the tree cannot be read after the plan.");
        }
        if (entries.size() > MAX_ENTRIES) {
            return refused("", TOO_MUCH);
        }
        Path stack = WorkDir.stack(paths, assignment.stackPath());
        Set<Path> ours = Set.of(stack.resolve(WorkDir.LOCK), stack.resolve(WorkDir.OVERRIDE));
        SortedMap<String, byte[]> written = new TreeMap<>();
        int room = PlanBundle.MAX_FILE_BYTES;
        for (Path file : entries) {
            if (ours.contains(file) || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                continue;
            }
            String path = paths.tree().relativize(file).toString();
            byte[] committed = assignment.files().get(path);
            UntrustedFiles.Observation observation = reader.read(file, Math.max(room, Tree.MAX_FILE));
            if (!(observation instanceof UntrustedFiles.Observation.Found(var content))) {
                return refused(
                        path,
                        observation instanceof UntrustedFiles.Observation.TooLarge ? TOO_MUCH : "It cannot be read.");
            }
            if (Arrays.equals(content, committed)) {
                continue;
            }
            Optional<String> problem = PlanBundle.problem(path, committed != null);
            if (problem.isPresent()) {
                return refused(path, "The file is refused because " + problem.get() + ". Write it to another path.");
            }
            written.put(path, content);
            room -= content.length;
            if (room < 0 || written.size() > PlanBundle.MAX_FILES) {
                return refused(path, TOO_MUCH);
            }
        }
        return new Result.Collected(written);
    }

    private static Result refused(String path, String detail) {
        String file = RepoPath.problem(path).isEmpty() ? path : "";
        return new Result.Refused(new Diagnostic(
                EngineReport.ERROR, "The plan wrote a file that cannot be passed to the apply", file, 0, detail));
    }
}
