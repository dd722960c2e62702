package dev.holdpoint.reconcile.branch;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.StackInputs;
import dev.holdpoint.reconcile.Caches;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.ChangeDiff;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.review.derive.EngineUpgrade;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.redaction.AddedCredentials;
import dev.holdpoint.review.scan.StaticScan;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads and scans each stack's files at a commit once. Every step of a change needs them, and a commit's files never change. The files
 * are soft references, so the JVM can reclaim them when memory is short.
 */
final class ScannedCommits {
    private static final int KEPT = 32;

    private final Cache<Key, StackInputs> trees =
            Caches.ofSize(KEPT).softValues().build();
    private final Cache<List<Object>, List<ScanFinding>> scans =
            Caches.ofSize(4 * KEPT).softValues().build();

    /**
     * @param settings say where the stack's folder is, and what its engine loads
     * @param commit the digest of the commit without its signature, because a change commit is read before it is signed
     */
    private record Key(String stack, Sha256 settings, Sha256 commit, List<Object> pins) {}

    /** Files that cannot be read are tried again each time. */
    StackInputs inputs(ChangeContext context, String commit) {
        StackSpec stack = context.settings().stack().getSpec();
        if (stack.modules != null) {
            // Whether a branch still contains the commits of shared modules is checked each time.
            return ChangeDiff.inputs(context, stack, commit);
        }
        Key key = new Key(context.stack(), context.settings().digest(), unsigned(context, commit), pins(context));
        StackInputs kept = trees.getIfPresent(key);
        if (kept != null) {
            return kept;
        }
        StackInputs fresh = ChangeDiff.inputs(context, stack, commit);
        if (fresh.tree() instanceof Tree.Reading.Sound) {
            trees.put(key, fresh);
        }
        return fresh;
    }

    /** Why these files may not be planned for the context's stack; empty if they may. */
    List<ScanFinding> refusals(ChangeContext context, Tree tree, RoundDerivation rounds) {
        StackSpec stack = context.settings().stack().getSpec();
        return scanned(context, tree.digest(), () -> {
            List<ScanFinding> refused = rounds.scan(tree, stack);
            return refused.isEmpty() && EngineUpgrade.isAllowed(stack)
                    ? EngineUpgrade.refusal(stack, tree).stream().toList()
                    : refused;
        });
    }

    /** See {@link StaticScan#secretChanges}. */
    List<ScanFinding> secretChanges(ChangeContext context, Optional<Tree> before, Optional<Tree> after) {
        return scanned(
                context,
                List.of(before.map(Tree::digest), after.map(Tree::digest)),
                () -> StaticScan.secretChanges(
                        before, after, context.settings().stack().getSpec()));
    }

    /** The credentials that a change commit adds, and those that its unapplied commits add to the stack's inputs. */
    List<ScanFinding> credentials(ChangeContext context, ChangeDiff diff, UnappliedCommits unapplied) {
        String since = unapplied.applied().orElse(diff.base());
        return scanned(
                context,
                List.of(since, diff.commit()),
                () -> new AddedCredentials(
                                Stream.concat(
                                                diff.edited().stream(),
                                                context.repository().touched(since, diff.base()).keySet().stream()
                                                        .filter(diff::isInput))
                                        .distinct()
                                        .toList(),
                                path -> context.repository().file(since, path),
                                path -> context.repository().file(diff.commit(), path))
                        .findings());
    }

    /** Scans outside the cache's lock, so that a slow scan blocks no other change. */
    private List<ScanFinding> scanned(ChangeContext context, Object files, Supplier<List<ScanFinding>> scan) {
        List<Object> key = List.of(context.stack(), context.settings().digest(), files);
        List<ScanFinding> findings = Objects.requireNonNullElseGet(scans.getIfPresent(key), scan);
        scans.put(key, findings);
        return findings;
    }

    private static Sha256 unsigned(ChangeContext context, String commit) {
        return Sha256.of(CommitText.withoutSignature(context.repository().commit(commit)));
    }

    /** The facts that decide the content of downloaded modules. */
    private static List<Object> pins(ChangeContext context) {
        return context.settings().stack().getSpec().moduleDownloads == null
                ? List.of()
                : List.of(
                        context.modules().commit().map(commit -> unsigned(context, commit)),
                        context.refs().at(RefNames.MODULE_DOWNLOADS),
                        context.refs().at(context.baseRef()),
                        AppliedCommit.of(context, context.stack()));
    }
}
