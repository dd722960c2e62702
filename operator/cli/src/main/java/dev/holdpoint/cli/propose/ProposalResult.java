package dev.holdpoint.cli.propose;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.ReportedWait;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.review.RuleBook;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.UncoveredStacks;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The answer of {@code propose}, which is also its JSON.
 *
 * @param change as NAMESPACE/NAME
 * @param supersedes the change that this one revises
 * @param leftOut edited or new files that are not in the change
 * @param review the pull request's URL, or without a forge the branch
 * @param approverCommand with which a person approves or allows the change
 * @param readyCommand with which the requester hands a planned draft to reviewers
 * @param warning names the stacks that use an edited file and are not planned
 */
record ProposalResult(
        String format,
        String change,
        String stack,
        String supersedes,
        List<String> files,
        List<String> leftOut,
        Phase phase,
        String summary,
        TierName tier,
        String nextActor,
        String message,
        String review,
        List<FindingStatus> findings,
        String approverCommand,
        String diff,
        String readyCommand,
        String warning,
        ReportedWait waiting) {

    static ProposalResult of(
            InfrastructureChange change, List<FindingStatus> findings, List<String> leftOut, Optional<String> diff) {
        ChangeSpec spec = change.getSpec();
        ChangeStatus status = Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new);
        ChangeProgress progress = ChangeProgress.of(change).withForgeProblem();
        return new ProposalResult(
                "holdpoint.dev/propose/v1",
                ChangeIds.of(change).toString(),
                spec.stacks.getFirst(),
                spec.supersedes,
                ChangeOrigin.of(spec).files().stream().map(file -> file.path).toList(),
                leftOut,
                ChangeState.phase(change),
                status.summary,
                status.tier,
                progress.actor().map(Actor::word).orElse(null),
                progress.message().isEmpty() ? null : progress.message(),
                status.pullRequest != null && status.pullRequest.url != null ? status.pullRequest.url : status.reviewAt,
                findings,
                ChangeState.approverCommand(change),
                diff.orElse(null),
                ChangeState.readyCommand(change),
                UncoveredStacks.of(List.of(change)).sentence().orElse(null),
                ReportedWait.of(change));
    }

    /** The lines that follow the wait. */
    Stream<String> lines() {
        // A refusal is the result, even if the attestor has yet to record it.
        boolean settled = phase == Phase.Refused && Actor.HOLDPOINT.word().equals(nextActor);
        Stream<String> status = Stream.of(
                summary == null
                        ? ""
                        : "Plan: " + summary
                                + (tier == null ? "" : ", tier " + tier.name().toLowerCase(Locale.ROOT)),
                ChangeState.statusLine(phase, message, waiting),
                warning == null ? "" : "Warning: " + warning,
                review == null ? "" : "Review: " + review,
                readyCommand == null ? "" : "If the plan is right, run: " + readyCommand);
        return Stream.of(
                        Stream.ofNullable(diff).flatMap(it -> ("\n" + it + "\n\n").lines()),
                        findings.stream()
                                .filter(it -> readyCommand != null
                                        && "ask".equals(it.severity)
                                        && !RuleBook.undoesWork(it.rule))
                                .map(it -> "Finding: " + it.rule + (it.address == null ? "" : " " + it.address) + ": "
                                        + it.saw),
                        undoneWork(),
                        Stream.concat(
                                        status,
                                        Stream.ofNullable(waiting)
                                                .filter(any -> readyCommand == null && !settled)
                                                .flatMap(ReportedWait::lines))
                                .filter(line -> !line.isEmpty()))
                .flatMap(Function.identity());
    }

    /** The error of a refused change has these findings. */
    private Stream<String> undoneWork() {
        List<FindingStatus> undone =
                findings.stream().filter(it -> RuleBook.undoesWork(it.rule)).toList();
        return undone.isEmpty() || phase == Phase.Refused
                ? Stream.empty()
                : Stream.concat(
                        Stream.of("Warning: this plan undoes changes made outside Holdpoint."),
                        ChangeState.withRemedies(undone.stream()));
    }
}
