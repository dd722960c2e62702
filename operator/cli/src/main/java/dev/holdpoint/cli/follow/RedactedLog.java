package dev.holdpoint.cli.follow;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.ProgressStatus;
import dev.holdpoint.api.ResourceProgress;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.review.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The agent's view of a change's runs. It is made from the status alone, so it has only text that was redacted for publishing. */
public record RedactedLog(
        @JsonProperty(required = true) @JsonPropertyDescription("NAMESPACE/NAME")
        String change,

        @JsonProperty(required = true) @JsonPropertyDescription("True while a run is working or about to start.")
        boolean running,

        @JsonProperty(required = true)
        @JsonPropertyDescription("The plan's result or errors, each resource of the apply, and the status.")
        List<String> lines) {

    public static RedactedLog of(InfrastructureChange change) {
        ChangeStatus status = Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new);
        List<String> lines = new ArrayList<>(members(change));
        if (status.summary != null) {
            lines.add("Plan, round " + status.round + ": " + status.summary);
        }
        Objects.requireNonNullElse(status.findings, List.<FindingStatus>of()).stream()
                .filter(finding -> "configuration-wrong".equals(finding.rule))
                .forEach(finding -> lines.add(finding.saw));
        if (status.progress != null) {
            status.progress.resources.forEach(resource -> lines.add(line(resource)));
            lines.add(counts(status.progress));
        }
        lines.add(ChangeState.statusLine(change));
        return new RedactedLog(
                ChangeIds.of(change).toString(),
                isRunning(change),
                lines.stream().map(Sentences::visible).toList());
    }

    /** An apply that has taken too long asks for an administrator, and still runs. */
    static boolean isRunning(InfrastructureChange change) {
        Phase phase = ChangeState.phase(change);
        return phase == Phase.Applying
                || (phase != Phase.Applied
                        && members(change).isEmpty()
                        && ChangeStanding.of(change) == ChangeStanding.working);
    }

    private static List<String> members(InfrastructureChange change) {
        return change.getStatus() == null || change.getStatus().members == null
                ? List.of()
                : change.getStatus().members.stream()
                        .filter(member -> member.change != null)
                        .map(member -> "One stack's runs are in the change " + member.change)
                        .toList();
    }

    private static String line(ResourceProgress resource) {
        String state = switch (resource.state) {
            case Pending -> "pending";
            case InProgress -> "in progress";
            case Done -> "done";
            case Failed -> "failed";
            case Incomplete -> "started and not finished";
            case NotStarted -> "not started";
        };
        return resource.address + ": " + Sentences.word(resource.action.name()) + " " + state
                + (resource.elapsedSeconds == null ? "" : " (" + resource.elapsedSeconds + " s)")
                + (resource.error == null ? "" : ": " + resource.error);
    }

    private static String counts(ProgressStatus progress) {
        int all = progress.done
                + progress.failed
                + progress.incomplete
                + progress.inProgress
                + progress.pending
                + progress.notStarted;
        return "Apply: " + progress.done + " of " + all + " resources done, " + progress.failed + " failed"
                + (all > progress.resources.size() ? "; " + progress.resources.size() + " are listed" : "");
    }
}
