package dev.holdpoint.reconcile.edits;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.change.EditScope;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.scan.InputPaths;
import dev.holdpoint.reconcile.Caches;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.settings.RecordedStack;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the other stacks of a repository that a change's edits affect. Stacks come from the ledger, so only signed versions count. */
public final class OtherStacks {
    private static final int MAX_CACHED = 1000;

    private final StackPaths used = new StackPaths();
    private final Cache<String, List<Objection>> secretChanges =
            Caches.ofSize(MAX_CACHED).build();

    /** Those of the edited files that a stack uses at a commit. */
    public List<String> usedBy(ChangeContext context, RecordedStack stack, String commit, Collection<String> edited) {
        if (edited.isEmpty() || !stack.spec().active()) {
            return List.of();
        }
        return edited.stream().filter(paths(context, stack, commit)::contains).toList();
    }

    private InputPaths paths(ChangeContext context, RecordedStack stack, String commit) {
        return used.used(context.repository(), stack, commit);
    }

    /**
     * Whether the base branch has outdated what was found on the change's base: another stack began to use an edited file, or a stack
     * with secrets that uses one changed.
     */
    public boolean isOutdated(ChangeContext context, ChangeDiff diff, String baseHead, Set<String> touched) {
        return RecordedStack.besides(context.stack(), context.history().proven()).stream()
                .anyMatch(other -> {
                    List<String> now = usedBy(context, other, baseHead, diff.edited());
                    return !now.isEmpty()
                            && (!usedBy(context, other, diff.base(), diff.edited())
                                            .containsAll(now)
                                    || (other.spec().secrets != null
                                            && touched.stream().anyMatch(paths(context, other, baseHead)::contains)));
                });
    }

    /** Why the edits are not allowed, judged by today's stacks on today's base branch. Deleted stacks do not count. */
    public List<Objection> objections(ChangeContext context, ChangeDiff diff, String baseHead) {
        List<Objection> all = new ArrayList<>();
        for (RecordedStack other :
                RecordedStack.besides(context.stack(), context.history().proven())) {
            List<Objection> found = objections(context, diff, baseHead, other);
            if (!found.isEmpty() && other.spec().active() && isInstalled(context, other)) {
                all.addAll(found);
            }
        }
        return all;
    }

    private static boolean isInstalled(ChangeContext context, RecordedStack stack) {
        return context.lookups()
                .settings()
                .stack(stack.name())
                .filter(installed -> installed.getSpec().repository.equals(stack.spec().repository))
                .isPresent();
    }

    private List<Objection> objections(ChangeContext context, ChangeDiff diff, String baseHead, RecordedStack other) {
        EditScope scope = IntakeEdits.scope(context);
        String root = Objects.requireNonNullElse(other.spec().path, "");
        List<Objection> foreign = diff.edited().stream()
                .filter(file -> scope.belongsTo(root, file))
                .map(file -> new Objection(
                        "edit-other-stack",
                        EditRules.printable(file),
                        "it is in the root module of the stack " + other.name() + ".",
                        "Open a separate change for that stack."))
                .toList();
        String requester = context.change().getSpec().askedBy();
        if (!foreign.isEmpty()
                && !SplitRules.editedRoots(context, diff.commit()).contains(other.name())) {
            return foreign;
        }
        if (RequesterChecks.mayEdit(context, other.name(), other.spec())) {
            return other.spec().secrets == null
                            || usedBy(context, other, diff.base(), diff.edited())
                                    .isEmpty()
                    ? List.of()
                    : secrets(context, diff, other);
        }
        return Stream.concat(
                        usedBy(context, other, baseHead, diff.edited()).stream(),
                        diff.edited().stream().filter(file -> scope.belongsTo(root, file)))
                .limit(1)
                .map(file -> new Objection(
                        "requester-not-allowed",
                        EditRules.printable(file),
                        "the stack " + other.name() + " also uses this file, and " + requester
                                + " may not request changes to that stack.",
                        "Leave the file unchanged, or ask the platform team to add the requester to that stack."))
                .toList();
    }

    /** Once merged, an edit is part of the other stack's base, and its next plan runs it with its secrets. */
    private List<Objection> secrets(ChangeContext context, ChangeDiff diff, RecordedStack other) {
        String key = key(other, diff.commit());
        List<Objection> found =
                Optional.ofNullable(secretChanges.getIfPresent(key)).orElseGet(() -> compare(context, diff, other));
        secretChanges.put(key, found);
        return found;
    }

    private static List<Objection> compare(ChangeContext context, ChangeDiff diff, RecordedStack other) {
        Optional<Tree> after = ChangeDiff.files(ChangeDiff.inputs(context, other.name(), other.spec(), diff.commit()));
        Optional<Tree> before = ChangeDiff.files(ChangeDiff.inputs(context, other.name(), other.spec(), diff.base()));
        return StaticScan.secretChanges(before, after, other.spec()).stream()
                .map(it -> new Objection(
                        it.rule(), it.place(), "in the stack " + other.name() + ", " + it.saw(), it.remedy()))
                .toList();
    }

    private static String key(RecordedStack stack, String commit) {
        return stack.spec().repository + " " + stack.name() + " " + stack.version() + " " + commit;
    }

    /** Whether a stack lists a requester, by name or by a name that ends in {@code :*}. */
    static boolean allows(StackSpec stack, String requester) {
        return stack.requesters.stream()
                .anyMatch(allowed -> allowed.endsWith(":*")
                        ? requester.startsWith(allowed.substring(0, allowed.length() - 1))
                        : allowed.equals(requester));
    }
}
