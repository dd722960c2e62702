package dev.holdpoint.review.derive;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.review.scan.NewProviders;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Tells reviewers about downloaded providers whose version is new or is not locked. A plan shows neither. */
public final class ProviderNotes {
    static final String CHANGED = "scan-provider-version";
    private static final String UNLOCKED = "scan-provider-unlocked";

    private ProviderNotes() {}

    /**
     * @param lockFile the round's dependency lock; null when it has none
     * @param base the tree before the change; empty if it cannot be read
     */
    public static List<ScanFinding> of(StackSpec stack, String lockFile, Optional<Tree> base, Tree tree) {
        if (lockFile == null || !(ProviderLock.read(lockFile) instanceof ProviderLock.Reading.Sound(var lock))) {
            return List.of();
        }
        String root = Objects.requireNonNullElse(stack.path, "");
        StackSpec allowed = NewProviders.forLock(stack, lock);
        List<ScanFinding> notes = new ArrayList<>();
        for (ProviderLock.Entry used : lock.entries()) {
            boolean ranged = StackLock.downloaded(allowed, used.address())
                    .filter(listed -> listed.h1 == null)
                    .isPresent();
            if (ranged) {
                note(used, base.flatMap(it -> locked(it, root, used)), locked(tree, root, used), root)
                        .ifPresent(notes::add);
            }
        }
        return notes;
    }

    private static Optional<ScanFinding> note(
            ProviderLock.Entry used,
            Optional<CommittedLock.Entry> before,
            Optional<CommittedLock.Entry> after,
            String root) {
        String name = "Provider " + StackLock.source(used.address());
        boolean pinned = after.filter(it -> it.version().equals(used.version())).isPresent();
        Optional<String> from = before.map(CommittedLock.Entry::version);
        String saw = from.filter(it -> !it.equals(used.version()))
                .map(it -> name + " is " + (VersionRange.compare(it, used.version()) > 0 ? "downgraded" : "upgraded")
                        + " from " + it + " to " + used.version() + ".")
                .orElse(name + (pinned ? " is now locked at " : " runs at version ") + used.version() + ".");
        if (!pinned) {
            return Optional.of(new ScanFinding(
                    UNLOCKED,
                    CommittedLock.path(root),
                    0,
                    0,
                    saw + " The lock file does not pin that version, so the next plan may use another.",
                    "Run `tofu init` or `terraform init` and commit " + CommittedLock.NAME + ".",
                    ScanFinding.Weight.NOTE));
        }
        boolean sameVersion = from.equals(Optional.of(used.version()));
        if (sameVersion && keepsHashes(before.orElseThrow(), after.orElseThrow())) {
            return Optional.empty();
        }
        return Optional.of(new ScanFinding(
                CHANGED,
                CommittedLock.path(root),
                after.orElseThrow().line(),
                0,
                sameVersion
                        ? name + " stays at " + used.version() + ", but the change edits its hashes or"
                                + " its registry in the lock file, so another package may be accepted."
                        : saw,
                sameVersion ? "Ask why the hashes changed." : "Read the provider's release notes.",
                ScanFinding.Weight.NOTE));
    }

    private static boolean keepsHashes(CommittedLock.Entry before, CommittedLock.Entry after) {
        return before.address().equals(after.address())
                && new HashSet<>(before.hashes()).equals(new HashSet<>(after.hashes()));
    }

    private static Optional<CommittedLock.Entry> locked(Tree tree, String root, ProviderLock.Entry used) {
        return CommittedLock.of(tree, root) instanceof CommittedLock.Read(var entries)
                ? StackLock.committed(entries, used.address())
                : Optional.empty();
    }
}
