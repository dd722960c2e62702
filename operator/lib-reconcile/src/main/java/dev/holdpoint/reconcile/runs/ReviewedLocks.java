package dev.holdpoint.reconcile.runs;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A stack's lock file where no open change can edit it: in the commit last applied, and in the signed baseline. */
final class ReviewedLocks {
    private ReviewedLocks() {}

    static List<CommittedLock.Entry> of(ChangeContext context) {
        Optional<String> applied = AppliedCommit.of(context, context.stack()).map(AppliedCommit::changeCommit);
        Optional<String> signed = Optional.ofNullable(context.settings().stack().getSpec().capabilities)
                .map(it -> it.baseline);
        return Stream.concat(applied.stream(), signed.stream())
                .filter(commit -> AppliedCommit.isKept(context, commit))
                .flatMap(commit -> at(context, commit).stream())
                .toList();
    }

    private static List<CommittedLock.Entry> at(ChangeContext context, String commit) {
        String path = CommittedLock.path(context.stackPath());
        List<TreeEntry> file = context.repository().file(commit, path).stream()
                .map(content -> new TreeEntry(path, TreeEntry.REGULAR, content))
                .toList();
        return Tree.read(file) instanceof Tree.Reading.Sound(var tree)
                        && CommittedLock.of(tree, context.stackPath()) instanceof CommittedLock.Read(var entries)
                ? entries
                : List.of();
    }
}
