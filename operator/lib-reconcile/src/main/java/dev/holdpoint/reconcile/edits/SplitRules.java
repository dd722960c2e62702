package dev.holdpoint.reconcile.edits;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.IntentKind;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.pullrequest.PlanGroup;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.scan.StackScope;
import dev.holdpoint.settings.RecordedStack;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether a proposal can be split into one change per stack, and for which stacks. */
public final class SplitRules {
    private SplitRules() {}

    public static boolean maySplit(ChangeContext context) {
        return maySplit(context, context.settings().stack().getSpec());
    }

    /** Replacements, repairs and a decommission concern the named stack alone. */
    private static boolean maySplit(ChangeContext context, StackSpec named) {
        ChangeSpec spec = context.change().getSpec();
        ChangeOrigin origin = ChangeOrigin.of(context.change());
        return context.settings().hasForge()
                && takesPart(named)
                && (origin instanceof ChangeOrigin.Branch || origin instanceof ChangeOrigin.Files)
                && PlanScopes.of(spec).isWhole()
                && (spec.replace == null || spec.replace.isEmpty())
                && (spec.intent == null || spec.intent.kind != IntentKind.Decommission);
    }

    public static boolean takesPart(StackSpec stack) {
        return stack.capabilities != null;
    }

    /** @param named the stack that the context's change names */
    static List<RecordedStack> otherRoots(ChangeContext context, StackSpec named) {
        return !maySplit(context, named)
                ? List.of()
                : RecordedStack.besides(
                                ChangeGroup.stack(context.change()),
                                context.history().proven())
                        .stream()
                        .filter(other -> StackScope.canPlanTogether(named, other.spec()))
                        .toList();
    }

    /** The names of the other stacks whose root modules a change commit edits. Such a change is never applied itself. */
    public static List<String> editedRoots(ChangeContext context, String commit) {
        StackSpec named = context.settings().stack().getSpec();
        List<RecordedStack> others = otherRoots(context, named);
        if (others.isEmpty()) {
            return List.of();
        }
        String base = CommitText.parents(context.repository().commit(commit)).getFirst();
        Set<String> files = context.repository().touched(base, commit).keySet();
        return others.stream()
                .filter(other -> StackScope.editsOtherRoot(named, other.spec(), files))
                .map(RecordedStack::name)
                .toList();
    }

    /** Why a change commit may not be planned for its own stack alone. Its merge would bring edits that were never applied. */
    public static Optional<Objection> whyNotAlone(ChangeContext context, String commit) {
        List<String> others = editedRoots(context, commit);
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(new Objection(
                        "edit-other-stack",
                        "",
                        "it also edits the root modules of " + String.join(", ", others)
                                + ", and these stacks cannot be planned together: one is deleted, may not edit a file that it uses, or there are more than "
                                + PlanGroup.MAX_STACKS + ".",
                        "Propose one stack at a time, with --stack."));
    }
}
