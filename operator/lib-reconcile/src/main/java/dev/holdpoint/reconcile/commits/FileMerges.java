package dev.holdpoint.reconcile.commits;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.scan.AddedBlocks;
import dev.holdpoint.ports.git.Repository;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Merges the files that both sides of a {@link ThreeWayMerge} edited. One side may also have renamed the file, or changed its mode. */
final class FileMerges {
    /** Files that both sides edited count as conflicts beyond this many bytes, which bounds time and memory. */
    private static final int MAX_MERGED = 16 << 20;

    private final Repository repository;
    private final MergeRule rule;
    private final String fork;
    private final Side base;
    private final Side source;
    private long bytes;

    /** A merged file, at its path afterwards. */
    record Merged(String path, int mode, byte[] content) {}

    /** @param touched since the fork, with the modes afterwards */
    private record Side(
            String commit,
            SortedMap<String, Integer> touched,
            LazyFact<SortedMap<String, Integer>> modesBefore,
            LazyFact<Map<String, String>> renames) {
        static Side of(Repository repository, String fork, String commit, SortedMap<String, Integer> touched) {
            return new Side(
                    commit,
                    touched,
                    new LazyFact<>(() -> repository.touched(commit, fork)),
                    new LazyFact<>(() -> repository.renames(fork, commit)));
        }

        /** Where a touched file is now; empty if it was deleted. */
        Optional<String> place(String path) {
            return touched.get(path) != 0
                    ? Optional.of(path)
                    : Optional.ofNullable(renames.get().get(path));
        }
    }

    FileMerges(
            Repository repository,
            MergeRule rule,
            String fork,
            String base,
            SortedMap<String, Integer> onBase,
            String source,
            SortedMap<String, Integer> onSource) {
        this.repository = repository;
        this.rule = rule;
        this.fork = fork;
        this.base = Side.of(repository, fork, base, onBase);
        this.source = Side.of(repository, fork, source, onSource);
    }

    /** Empty if the edits of this path conflict. */
    Optional<Merged> of(String path) {
        if (!base.touched.containsKey(path) || bytes >= MAX_MERGED) {
            return Optional.empty();
        }
        return base.place(path)
                .flatMap(ours -> source.place(path)
                        .filter(theirs -> ours.equals(path) || theirs.equals(path))
                        .filter(theirs -> ours.equals(path) || !ThreeWayMerge.meets(source.touched, ours))
                        .filter(theirs -> theirs.equals(path) || !ThreeWayMerge.meets(base.touched, theirs))
                        .flatMap(theirs -> merge(path, ours, theirs)));
    }

    private Optional<Merged> merge(String path, String ours, String theirs) {
        int ourMode = base.touched.get(ours);
        int theirMode = source.touched.get(theirs);
        // Regular files have two modes, so different ones mean that exactly one side changed it.
        int mode =
                ourMode == theirMode || Objects.equals(base.modesBefore.get().get(path), ourMode) ? theirMode : ourMode;
        Optional<byte[]> content = repository
                .file(base.commit, ours)
                .flatMap(onBase -> repository
                        .file(source.commit, theirs)
                        .flatMap(onSource -> repository
                                .file(fork, path)
                                .flatMap(ancestor -> repository.mergeText(ancestor, onBase, onSource))
                                .or(() -> Stream.of(path, ours, theirs).allMatch(AddedBlocks::appliesTo)
                                        ? addedBlocks(path, onBase, onSource)
                                        : Optional.empty())));
        bytes += content.map(it -> it.length).orElse(Tree.MAX_FILE);
        return content.map(it -> new Merged(ours.equals(path) ? theirs : ours, mode, it));
    }

    /** A file that both sides created counts as empty at the fork. */
    private Optional<byte[]> addedBlocks(String path, byte[] onBase, byte[] onSource) {
        if (rule == MergeRule.GIT) {
            return Optional.empty();
        }
        return (Objects.equals(base.modesBefore.get().get(path), 0)
                        ? Optional.of(new byte[0])
                        : repository.file(fork, path))
                .flatMap(ancestor -> AddedBlocks.merge(ancestor, onBase, onSource, repository::mergeText))
                .filter(merged -> merged.length <= Tree.MAX_FILE);
    }

    /** Whether the base has this very file already. */
    boolean isOnBase(Merged file) {
        return Objects.equals(base.touched.get(file.path), file.mode)
                && Arrays.equals(
                        file.content, repository.file(base.commit, file.path).orElseThrow());
    }
}
