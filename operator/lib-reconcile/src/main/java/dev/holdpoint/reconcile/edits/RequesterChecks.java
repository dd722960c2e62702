package dev.holdpoint.reconcile.edits;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.intake.Requester;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.state.StateImports;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks who requested a change and who wrote its commits. */
public final class RequesterChecks {
    /** As many as a repository reads. */
    private static final int MAX_AUTHORS = 1000;

    static final String AUTHOR_UNKNOWN = "author-unknown";

    private RequesterChecks() {}

    /** Who may ask at all: listed for the stack, and answered for by somebody on the roster. */
    public static List<Objection> mayAsk(ChangeContext context) {
        ChangeSpec spec = context.change().getSpec();
        List<Objection> findings = new ArrayList<>(StateImports.objections(context));
        if (ChangeOrigin.of(context.change()) instanceof ChangeOrigin.Unapplied
                || spec.requester.equals(Requester.OPERATOR)) {
            findings.addAll(unapplied(context));
        } else if (!mayEdit(context, context.stack(), context.settings().stack().getSpec())) {
            findings.add(new Objection(
                    "requester-not-allowed",
                    "",
                    spec.askedBy() + " may not ask for changes of the stack " + context.stack() + ".",
                    "Ask the platform team to list it in the InfrastructureStack."));
        }
        if (!context.settings().stack().getSpec().active()) {
            findings.add(new Objection(
                    "requester-not-allowed",
                    "",
                    "the stack " + context.stack() + " is retired, and plans nothing.",
                    "Name another stack, or have the settings signers remove its field `retired`."));
        }
        // The CLI finds a pull request's changes in Git by these names.
        if (context.change().getMetadata().getName().matches("pr-[0-9]+-[0-9]+-.*")
                && !(ChangeOrigin.of(context.change()) instanceof ChangeOrigin.PullRequest)) {
            findings.add(new Objection(
                    "requester-not-allowed",
                    "metadata.name",
                    "names of the form pr-NUMBER-NUMBER-… are reserved for the changes of pull requests.",
                    "Create the change under another name."));
        }
        if (spec.baseBranch != null
                && !spec.baseBranch.equals(context.settings().repository().getSpec().baseBranch)) {
            findings.add(new Objection(
                    "base-branch-unknown",
                    "spec.baseBranch",
                    "it is " + spec.baseBranch + ", the repository's is "
                            + context.settings().repository().getSpec().baseBranch + ".",
                    "Leave it out."));
        }
        findings.addAll(unanswered(context, spec.requester));
        return findings;
    }

    static List<Objection> unanswered(ChangeContext context, String requester) {
        return context.settings().roster().barred(new Origin(requester, Set.of()))
                        instanceof Parsed.Bad<Set<String>>(var reason)
                ? List.of(new Objection(
                        "requester-unanswered", "", reason + ".", "Ask the platform team to put it on the roster."))
                : List.of();
    }

    /** The operator is on no list of requesters. The stack's trigger allows it one source, which nobody else may use. */
    private static List<Objection> unapplied(ChangeContext context) {
        ChangeSpec spec = context.change().getSpec();
        boolean allowed = ChangeOrigin.of(context.change()) instanceof ChangeOrigin.Unapplied
                && spec.requester.equals(Requester.OPERATOR)
                && UnappliedCommits.areTracked(context.settings().stack().getSpec());
        return allowed
                ? List.of()
                : List.of(
                        new Objection(
                                "requester-not-allowed",
                                "",
                                "the operator requests only changes for unapplied commits, nobody else may request them, and the stack "
                                        + context.stack() + " must have the trigger BaseBranch.",
                                "Withdraw this change, or ask the platform team to add the trigger to the InfrastructureStack."));
    }

    /** Whether the change may edit the inputs of a stack: its own, or one that shares a file with it. */
    static boolean mayEdit(ChangeContext context, String name, StackSpec stack) {
        ChangeSpec spec = context.change().getSpec();
        return (ChangeOrigin.of(context.change()) instanceof ChangeOrigin.PullRequest pull
                        && pull.parent().isEmpty())
                ? PullRequestAuthors.mayEdit(context, name, stack)
                : OtherStacks.allows(stack, spec.askedBy());
    }

    /** Nobody could be barred from voting for what an unknown author wrote, so such commits are refused. */
    public static List<Objection> strangers(ChangeContext context, Set<String> emails) {
        if (emails.size() >= MAX_AUTHORS) {
            return List.of(new Objection(
                    AUTHOR_UNKNOWN, "", "the pushed commits have more authors than can be looked up.", "Squash them."));
        }
        if (ChangeOrigin.of(context.change()) instanceof ChangeOrigin.PullRequest) {
            // Its pushers are known by forge id, whatever addresses their commits have.
            return List.of();
        }
        return emails.stream()
                .filter(email -> !context.settings().roster().answersFor(email))
                .sorted()
                .map(email -> new Objection(
                        AUTHOR_UNKNOWN,
                        "",
                        "nobody on the roster stands behind an address among the pushed commits' authors ("
                                + (email.isEmpty() ? "one without an address" : EditRules.printable(email)) + ").",
                        "Commit with an address that the roster lists."))
                .toList();
    }
}
