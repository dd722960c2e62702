package dev.holdpoint.reconcile.edits;

import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.settings.RosterHistory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The commits of the base branch that changed a stack's inputs since its last apply.
 *
 * @param applied the commit last applied; empty if the base branch was rewritten and no longer contains it
 * @param commits newest first
 * @param emails of their authors, committers and co-authors, who may not approve
 * @param complete false if there may be more commits than these
 */
public record UnappliedCommits(Optional<String> applied, List<Commit> commits, Set<String> emails, boolean complete) {
    public static final UnappliedCommits NONE = new UnappliedCommits(Optional.empty(), List.of(), Set.of(), true);

    private static final int NAMED = 4;
    private static final int LONGEST_ADDRESS = 80;
    private static final int SHORT_ID = 10;

    public UnappliedCommits {
        commits = List.copyOf(commits);
        emails = Set.copyOf(emails);
    }

    /** The author's address and the subject are whatever the author wrote. */
    public record Commit(String id, String author, String subject) {
        public String shortId() {
            return abbreviate(id);
        }

        /** Short, ASCII and without backticks. */
        public String printableAuthor() {
            return author.isEmpty()
                    ? "(no address)"
                    : Excerpt.marked(EditRules.printable(author).replace('`', '\''), LONGEST_ADDRESS);
        }
    }

    /** Whether a stack opted in to changes for unapplied commits. While it observes, the team's pipeline applies them. */
    public static boolean areTracked(StackSpec stack) {
        return stack.active()
                && !stack.observes()
                && stack.triggers != null
                && stack.triggers.contains(StackTrigger.BaseBranch);
    }

    public boolean isEmpty() {
        return commits.isEmpty();
    }

    /** Such as "2 unapplied commits". */
    public String count() {
        return (complete ? "" : "at least ") + commits.size() + " unapplied commit" + (commits.size() == 1 ? "" : "s");
    }

    /** The command that prints the edits; empty if there is no commit to compare with. */
    public Optional<String> diffCommand() {
        return applied.map(commit ->
                "git diff " + abbreviate(commit) + " " + commits.getFirst().shortId());
    }

    public static String abbreviate(String id) {
        return id.substring(0, SHORT_ID);
    }

    /** Sentences for the review of any change whose plan includes these commits. */
    public List<String> remarks(Roster roster) {
        if (isEmpty()) {
            return List.of();
        }
        String named = commits.stream()
                .limit(NAMED)
                .map(commit -> "`" + commit.shortId() + "` by `" + commit.printableAuthor() + "`")
                .collect(Collectors.joining(", "));
        return List.of("This plan includes " + count() + " of the base branch: " + named
                + (commits.size() > NAMED ? " and " + (commits.size() - NAMED) + " more" : "")
                + (roster.isSolo() ? ". " : ". Their authors cannot approve it. ")
                + diffCommand()
                        .map(command ->
                                "The diff of this change does not show their edits; read them with `" + command + "`")
                        .orElse("The base branch was rewritten and no longer contains the commit last applied"));
    }

    /**
     * Raises the tier to high if an author cannot be barred. Refusing would block the stack, because nobody can rewrite these commits.
     * Of the two approvals that tier high requires by default, at most one can be that author's.
     */
    public List<ScanFinding> findings(ChangeContext context, InfrastructurePlan plan) {
        if (isEmpty()) {
            return List.of();
        }
        if (!complete) {
            return List.of(unknownAuthor(
                    "the unapplied commits of the base branch cannot all be listed, so an approver may have written one.",
                    "Check who pushed to the base branch since the last apply."));
        }
        // The roster at the time of the plan, so that a later one does not change a published review.
        Roster roster = RosterHistory.at(context.history(), plan.getSpec().ledger)
                .orElse(context.settings().roster());
        CommitStyle style = CommitStyle.of(context.settings().repository().getSpec());
        List<ScanFinding> ofAuthors = commits.stream()
                .filter(commit -> !roster.answersFor(commit.author()) && !style.isOperator(commit.author()))
                .limit(1)
                .map(
                        commit -> unknownAuthor(
                                "nobody on the roster has the address `" + commit.printableAuthor()
                                        + "` of the unapplied commit `" + commit.shortId()
                                        + "`, so an approver may have written it.",
                                "Check who wrote the commit. If that person is on the roster, add the address to their `emails`."))
                .toList();
        return ofAuthors.isEmpty() ? unknownCoAuthor(roster, style) : ofAuthors;
    }

    /** An address whose local part is {@code noreply} belongs to a forge or a tool, not to a person. */
    private List<ScanFinding> unknownCoAuthor(Roster roster, CommitStyle style) {
        return emails.stream()
                .sorted()
                .filter(email -> email.contains("@")
                        && !email.startsWith("noreply@")
                        && !style.isOperator(email)
                        && !roster.answersFor(email))
                .limit(1)
                .map(email -> unknownAuthor(
                        "nobody on the roster has the address `"
                                + Excerpt.marked(EditRules.printable(email).replace('`', '\''), LONGEST_ADDRESS)
                                + "` of a co-author or committer, so an approver may have written these commits.",
                        "If that person is on the roster, add the address to their `emails`."))
                .toList();
    }

    private static ScanFinding unknownAuthor(String saw, String remedy) {
        return new ScanFinding(RequesterChecks.AUTHOR_UNKNOWN, "(all)", 0, 0, saw, remedy, ScanFinding.Weight.ASK);
    }
}
