package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.Phases;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.PullRequestAuthors;
import dev.holdpoint.reconcile.pullrequest.MergeRules;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.review.text.PermissionText;
import dev.holdpoint.review.text.PullRequestText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows a change's status on its pull request: the comment, the label and the commit status. Writes only what differs. */
final class PullRequestDisplay {
    private static final Pattern FILE_AND_LINE = Pattern.compile("^([^:]+):([1-9][0-9]{0,8})(?::[0-9]+)?$");

    private static final Pattern PULL_REQUEST = Pattern.compile("^The change \\S+ \\(pull request ([0-9]+)\\)");

    /** More than any forge's comment has room for, so that the comment says when the diff is cut. */
    private static final int MAX_DIFF = 1 << 20;

    private final CommitStatusWriter statuses = new CommitStatusWriter();
    private final AdviceStatus advice;

    PullRequestDisplay(AdviceStatus advice) {
        this.advice = advice;
    }

    /**
     * What a comment shows.
     *
     * @param changes as they were read for it
     * @param status for the commit that has their edits
     * @param throttled whether newer progress is still to be written
     */
    record Shown(long comment, List<InfrastructureChange> changes, Forge.CommitStatus status, boolean throttled) {}

    /**
     * Writes the comment and the label.
     *
     * @param note a sentence for the comment; may be empty
     */
    Shown show(ChangeContext context, Forge forge, Forge.PullRequest pull, String note) {
        ChangeStatus status = context.change().getStatus();
        long comment = comment(context, forge, pull.number(), note);
        forge.setLabel(pull, label(status));
        return new Shown(comment, List.of(context.change()), statusOf(context.change(), pull), false);
    }

    static Forge.CommitStatus statusOf(InfrastructureChange change, Forge.PullRequest pull) {
        return new Forge.CommitStatus(
                state(change), new PullRequestText(change).summary(), pull.url(), annotations(change.getStatus()));
    }

    /** The unified diff of a commit that waits for permission, and so is on no branch; otherwise empty. */
    static String diff(ChangeContext context) {
        ChangeStatus status = context.change().getStatus();
        Repository repository = context.repository();
        if (PermissionText.awaited(status)
                .filter(it -> repository.contains(it.commit, it.commit))
                .isEmpty()) {
            return "";
        }
        StringBuilder diff = new StringBuilder();
        repository.touched(status.branch.base, status.branch.changeCommit).forEach((path, mode) -> {
            if (diff.length() < MAX_DIFF) {
                diff.append("--- a/" + path + "\n+++ " + (mode == 0 ? "/dev/null" : "b/" + path) + "\n")
                        .append(repository.diffFile(path, status.branch.base, status.branch.changeCommit));
            }
        });
        return diff.toString();
    }

    /** @param enforced the status that the commit would have if no stack observed */
    void status(
            ChangeContext context, Forge forge, Forge.PullRequest pull, String commit, Forge.CommitStatus enforced) {
        status(context, forge, pull, commit, enforced, () -> false);
    }

    /** @param outdated see {@link CommitStatusWriter#set} */
    void status(
            ChangeContext context,
            Forge forge,
            Forge.PullRequest pull,
            String commit,
            Forge.CommitStatus enforced,
            BooleanSupplier outdated) {
        Forge.CommitStatus status = advice.of(context, commit, enforced);
        statuses.set(pull.url(), commit, status, outdated, () -> forge.setStatus(commit, status));
    }

    /** The same for a commit of a merge queue. */
    void queuedStatus(ChangeContext context, Forge forge, String commit, Forge.CommitStatus enforced) {
        forge.setStatus(commit, advice.of(context, commit, enforced));
    }

    /** Writes or replaces the comment that has the same first line, and returns its id. */
    long notice(Forge forge, long number, String text) {
        Optional<Forge.Comment> existing =
                forge.comment(number, Optional.empty(), text.substring(0, text.indexOf('\n') + 1));
        return existing.filter(comment -> comment.text().strip().equals(text.strip()))
                .map(Forge.Comment::id)
                .orElseGet(() -> forge.writeComment(number, existing.map(Forge.Comment::id), text));
    }

    /** The command that helps now, if there is one. */
    static String advice(ChangeContext context) {
        InfrastructureChange change = context.change();
        ChangeStatus status = change.getStatus();
        boolean ordinary = ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest;
        // The list of resources already names the command for these sources.
        boolean named = status.progress != null
                && (PlanHeads.isOnSource(change) || ChangeOrigin.of(change) instanceof ChangeOrigin.Unapplied);
        if (status.phase == Phase.Failed
                && !named
                && (ordinary
                        || ChangeOrigin.of(change) instanceof ChangeOrigin.Unapplied
                        || (FailedChanges.canContinue(change)
                                && PullRequestAuthors.arePlanned(
                                        context.settings().stack().getSpec())))) {
            return "To plan again from the state as it is now, comment `/holdpoint plan`"
                    + (PlanHeads.isOnSource(change) || !ordinary ? "." : " on the original pull request.");
        }
        return (undoneChanges(status) + " " + rebaseWarning(context)).strip();
    }

    /** GitLab offers Rebase for an outdated branch, and a rebase is a push of edits. A group warns once. */
    private static String rebaseWarning(ChangeContext context) {
        InfrastructureChange change = context.change();
        boolean applies = change.getStatus().phase == Phase.AwaitingApproval
                && !PlanHeads.isMaintained(change)
                && context.settings().forgeProfile().updatesByRebase()
                && MergeRules.forgeMerges(context)
                && (!ChangeGroup.isMember(change)
                        || ChangeGroup.stacksOf(change).getFirst().equals(ChangeGroup.stack(change)));
        return applies
                ? "Reviewers, do not select **Rebase**: it voids all approvals and bars you from approving. If the branch must be up to date, Holdpoint updates it after the approval."
                : "";
    }

    /** Links the pull requests whose partial apply this plan undoes. A review is derived without the forge, so it has only their numbers. */
    private static String undoneChanges(ChangeStatus status) {
        String links = Stream.ofNullable(status.findings)
                .flatMap(List::stream)
                .filter(finding -> "partly-applied".equals(finding.rule)
                        && status.pullRequest != null
                        && status.pullRequest.url != null)
                .flatMap(finding -> PULL_REQUEST.matcher(finding.saw).results().limit(1))
                .map(number -> status.pullRequest.url.replaceFirst("[0-9]+$", number.group(1)))
                .distinct()
                .collect(Collectors.joining(" and "));
        return links.isEmpty() ? "" : "This plan undoes work of " + links + " that was applied but not merged.";
    }

    /** The findings that name a line of a file. */
    static List<Forge.Annotation> annotations(ChangeStatus status) {
        return Objects.requireNonNullElse(status.findings, List.<FindingStatus>of()).stream()
                .flatMap(finding -> FILE_AND_LINE
                        .matcher(Objects.requireNonNullElse(finding.address, ""))
                        .results()
                        .map(place -> new Forge.Annotation(
                                place.group(1),
                                Integer.parseInt(place.group(2)),
                                "refuse".equals(finding.severity),
                                finding.rule,
                                finding.saw + " "
                                        + String.join(
                                                " ", Objects.requireNonNullElse(finding.remedy, List.<String>of())))))
                .toList();
    }

    /** Anyone who can write to the repository can edit our comment, so it is compared with the forge's copy each time. */
    static long comment(ChangeContext context, Forge forge, long number, String note) {
        PullRequestText text = new PullRequestText(context.change());
        ChangeStatus status = context.change().getStatus();
        Optional<Forge.Comment> existing = Optional.ofNullable(status.pullRequest.comment)
                .flatMap(id -> forge.comment(number, Optional.of(id), text.marker()))
                .or(() -> forge.comment(number, Optional.empty(), text.marker()));
        Optional<PlanStatus> plan = plan(status);
        String path = context.id().folder() + "REVIEW.md";
        Optional<String> review = plan.filter(it -> context.repository().contains(it.head, it.head))
                .flatMap(it -> context.repository().file(it.head, path))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        if (review.isEmpty() && plan.isPresent() && Phases.stage(status.phase).isEnd()) {
            // No branch holds the preview any more, and the operator was restarted.
            review = existing.flatMap(comment -> PullRequestText.reviewIn(comment.text()));
        }
        String wanted = text.comment(
                note.isEmpty() ? advice(context) : note,
                review,
                plan.map(it -> forge.fileUrl(it.head, path)).orElse(""),
                diff(context),
                forge.commentLimit());
        return existing.filter(comment -> comment.text().strip().equals(wanted.strip()))
                .map(Forge.Comment::id)
                .orElseGet(() -> forge.writeComment(number, existing.map(Forge.Comment::id), wanted));
    }

    /** The status keeps the previous round's plan until the current round has one. */
    static Optional<PlanStatus> plan(ChangeStatus status) {
        return Optional.ofNullable(status.plan).filter(plan -> plan.round.equals(status.round));
    }

    static Optional<Forge.Label> label(ChangeStatus status) {
        if (status.phase == Phase.Refused) {
            return Optional.of(
                    Boolean.TRUE.equals(status.observed)
                            ? new Forge.Label(
                                    Forge.LABEL_PREFIX + "would-be-refused",
                                    "24292f",
                                    "Advice: Holdpoint would refuse this change")
                            : new Forge.Label(
                                    Forge.LABEL_PREFIX + "refused", "24292f", "Nobody can approve this change"));
        }
        return plan(status).map(plan -> {
            String tier = plan.tier.name().toLowerCase(Locale.ROOT);
            String color = switch (plan.tier) {
                case None, Low -> "2da44e";
                case Normal -> "0969da";
                case High -> "e16f24";
                case Critical -> "cf222e";
            };
            return new Forge.Label(Forge.LABEL_PREFIX + "tier-" + tier, color, "Risk tier of the plan: " + tier);
        });
    }

    /** Green only after the apply, so that a required status keeps the merge button off until then. See also {@link AdviceStatus}. */
    static Forge.CommitStatus.State state(InfrastructureChange change) {
        return switch (change.getStatus().phase) {
            case Pending, Open, Planning, AwaitingApproval, Approved, Applying, Reviewed, Drafted, Merged ->
                Forge.CommitStatus.State.PENDING;
            case Applied ->
                change.getSpec().appliesInPart() ? Forge.CommitStatus.State.PENDING : Forge.CommitStatus.State.SUCCESS;
            case Refused, Rejected, Failed, Withdrawn, Superseded, Expired -> Forge.CommitStatus.State.FAILURE;
        };
    }
}
