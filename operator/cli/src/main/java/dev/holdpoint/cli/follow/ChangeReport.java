package dev.holdpoint.cli.follow;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.review.text.ApproverCommand;
import dev.holdpoint.review.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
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
        String approverCommand) {

    /** @param severity refuse, ask or note */
    public record ReportedFinding(
            String rule, String severity, String address, String saw, List<String> remedy, String nextActor) {}

    public static ChangeReport of(InfrastructureChange change) {
        ChangeStatus status = Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new);
        boolean forge = status.pullRequest != null && "platform".equals(status.pullRequest.nextActor);
        return new ChangeReport(
                "holdpoint.dev/status/v1",
                change.getMetadata().getNamespace() + "/" + change.getMetadata().getName(),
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
                forge ? status.pullRequest.nextActor : status.nextActor,
                forge ? status.pullRequest.problem : status.message,
                status.pullRequest != null && status.pullRequest.url != null ? status.pullRequest.url : status.reviewAt,
                Stream.concat(
                                all(status.findings),
                                all(status.permission == null ? null : status.permission.capabilities))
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
                ApproverCommand.of(change).orElse(null));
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
        lines.add("Status: " + phase + (message == null ? "" : ". " + message));
        if (nextActor != null) {
            lines.add("Next: " + nextActor);
        }
        if (review != null) {
            lines.add("Review: " + review);
        }
        members.forEach(member -> lines.add("Member: " + member));
        for (ReportedFinding finding : findings) {
            lines.add("  " + finding.severity() + " " + finding.rule()
                    + (finding.address() == null ? "" : " " + finding.address()) + ": " + finding.saw());
            finding.remedy().forEach(step -> lines.add("    " + step));
        }
        if (approverCommand != null) {
            lines.addAll(ApproverCommand.lines(approverCommand));
        }
        return lines.stream().map(Sentences::visible).toList();
    }
}
