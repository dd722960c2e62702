package dev.holdpoint.cli.follow;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FeedbackStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.PlanFindings;
import dev.holdpoint.cli.ReportedWait;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeStep;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.CloudFormationNotice;
import dev.holdpoint.review.text.NextCommand;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.review.text.UncoveredStacks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The status of a change for its requester: the JSON of {@code status} and {@code wait}, and of the MCP tools. */
public record ChangeReport(
        String format,

        @JsonProperty(required = true) @JsonPropertyDescription("NAMESPACE/NAME")
        String change,

        String title,
        String stack,
        String requester,
        String createdAt,
        String supersedes,
        @JsonProperty(required = true) ChangeStanding state,
        @JsonProperty(required = true) Phase phase,
        Integer round,

        @JsonPropertyDescription("Planned effects, as +create ~update -delete.")
        String summary,

        String tier,

        @JsonPropertyDescription("Counted and required, as in 1/2.")
        String approvals,

        String nextActor,
        String message,

        @JsonPropertyDescription("The pull request's URL, or without a forge the branch.")
        String review,

        List<ReportedFinding> findings,

        @JsonPropertyDescription("If the edits affect several stacks: the change of each, with its own findings.")
        List<String> members,

        @JsonPropertyDescription(
                "The command with which a person approves or allows the change. An agent never runs it.")
        String approverCommand,

        @JsonPropertyDescription(
                "True if the change is approved, and waits for the forge's checks or reviews. The message names them.")
        Boolean waitsForBranchRules,

        @JsonPropertyDescription("Reviews and comments by people on the roster, oldest first.")
        List<QuotedFeedback> feedback,

        @JsonPropertyDescription("The number of older entries that are left out for size. The pull request has them.")
        Integer feedbackOmitted,

        @JsonPropertyDescription(
                "How to revise a rejected change, or what a person can do about a run that does not start or end.")
        String advice,

        @JsonPropertyDescription("Seconds that each finished step of this round took, in their order.")
        Map<String, Double> stepSeconds,

        @JsonPropertyDescription(
                "True if the stack only observes: the review is advice, and the team merges and applies.")
        Boolean observed,

        @JsonPropertyDescription("True until a draft is marked ready.")
        Boolean draft,

        @JsonPropertyDescription("What the change waits for, and the next command.")
        ReportedWait waiting) {

    /** @param severity refuse, ask or note */
    public record ReportedFinding(
            String rule, String severity, String address, String saw, List<String> remedy, String nextActor) {}

    public static ChangeReport of(InfrastructureChange change) {
        return of(change, PlanFindings.own(change));
    }

    public static ChangeReport of(InfrastructureChange change, List<FindingStatus> findings) {
        ChangeStatus status = Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new);
        ChangeProgress progress = ChangeProgress.of(change).withForgeProblem();
        List<FeedbackStatus> written = ChangeFeedback.of(change);
        List<QuotedFeedback> feedback = QuotedFeedback.of(written);
        return new ChangeReport(
                "holdpoint.dev/status/v1",
                ChangeIds.of(change).toString(),
                change.getSpec().title,
                change.getSpec().stacks.getFirst(),
                change.getSpec().askedBy(),
                change.getMetadata().getCreationTimestamp(),
                change.getSpec().supersedes,
                ChangeStanding.of(change),
                ChangeState.phase(change),
                status.round,
                status.summary,
                status.tier == null ? null : status.tier.name().toLowerCase(Locale.ROOT),
                status.approvals,
                progress.actor().map(Actor::word).orElse(null),
                progress.message().isEmpty() ? null : progress.message(),
                status.pullRequest != null && status.pullRequest.url != null ? status.pullRequest.url : status.reviewAt,
                Stream.concat(findings.stream(), all(status.permission == null ? null : status.permission.capabilities))
                        .map(it -> new ReportedFinding(
                                it.rule,
                                it.severity,
                                it.address,
                                it.saw,
                                all(it.remedy).toList(),
                                it.nextActor))
                        .toList(),
                all(status.members)
                        .map(member -> member.change)
                        .filter(Objects::nonNull)
                        .toList(),
                ChangeState.approverCommand(change),
                ChangeState.waitsForBranchRules(change) ? Boolean.TRUE : null,
                feedback,
                written.size() > feedback.size() ? written.size() - feedback.size() : null,
                Stream.of(
                                UncoveredStacks.of(List.of(change)).sentence().map(it -> it + "."),
                                CloudFormationNotice.of(status),
                                ChangeFeedback.advice(change)
                                        .or(() -> NextCommand.remedy(change)
                                                .filter(any -> status.obstacle != null)
                                                .map(it -> it.advice() + " " + it.command())))
                        .flatMap(Optional::stream)
                        .reduce((first, next) -> first + " " + next)
                        .orElse(null),
                stepSeconds(status),
                status.observed,
                change.getSpec().stillDraft() ? Boolean.TRUE : null,
                ReportedWait.of(change));
    }

    private static Map<String, Double> stepSeconds(ChangeStatus status) {
        Map<String, Double> seconds = new LinkedHashMap<>();
        ChangeStep.durations(status).forEach((step, took) -> seconds.put(step.word(), took.toMillis() / 1000.0));
        return seconds.isEmpty() ? null : seconds;
    }

    /** Whether nothing more happens to the change. */
    public boolean hasEnded() {
        return state == ChangeStanding.applied || state == ChangeStanding.closed || phase == Phase.Failed;
    }

    private static String time(double seconds) {
        return seconds < 100
                ? String.format(Locale.ROOT, "%.1f s", seconds)
                : seconds < 6000 ? Math.round(seconds / 60) + " min" : Math.round(seconds / 3600) + " h";
    }

    private static <T> Stream<T> all(List<T> list) {
        return list == null ? Stream.empty() : list.stream();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("Change: " + change + " for the stack " + stack + ": " + title);
        if (summary != null) {
            lines.add("Plan: " + summary + (tier == null ? "" : ", tier " + tier)
                    + (approvals == null ? "" : ", approvals " + approvals));
        }
        lines.add(ChangeState.statusLine(phase, message, waiting));
        if (nextActor != null) {
            lines.add("Next: " + nextActor);
        }
        if (review != null) {
            lines.add("Review: " + review);
        }
        if (stepSeconds != null) {
            lines.add("Time: "
                    + stepSeconds.entrySet().stream()
                            .map(step -> step.getKey() + " " + time(step.getValue()))
                            .collect(Collectors.joining(", ")));
        }
        members.forEach(member -> lines.add("Member: " + member));
        Set<String> said = new HashSet<>();
        for (ReportedFinding finding : findings) {
            lines.add("  " + finding.severity() + " " + finding.rule()
                    + (finding.address() == null ? "" : " " + finding.address()) + ": " + finding.saw());
            if (phase != Phase.Applied && phase != Phase.Merged) {
                finding.remedy().stream().filter(said::add).forEach(step -> lines.add("    " + step));
            }
        }
        if (!feedback.isEmpty()) {
            lines.add("Feedback, quoted from the pull request"
                    + (feedbackOmitted == null ? "" : " (" + feedbackOmitted + " older left out)") + ":");
            feedback.forEach(entry -> lines.addAll(entry.lines()));
        }
        Stream.ofNullable(advice).forEach(lines::add);
        // The advice on an obstacle ends with the next command.
        Stream.ofNullable(waiting)
                .flatMap(ReportedWait::lines)
                .filter(line -> advice == null || !advice.contains(line.strip()))
                .forEach(lines::add);
        return lines.stream().map(Sentences::visible).toList();
    }
}
