package dev.holdpoint.cli;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.flow.WaitCause;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.NextCommand;
import java.util.Optional;
import java.util.stream.Stream;

/** What a change waits for, in the JSON of the CLI and of the MCP tools. */
public record ReportedWait(
        @JsonProperty(required = true)
        @JsonPropertyDescription("Such as Approvals, Line or Pause. Later releases may add reasons.")
        String reason,

        @JsonPropertyDescription("The change that goes first.")
        String blockedBy,

        @JsonPropertyDescription("Its pull request, or the extra pull request that must be merged.")
        String url,

        @JsonPropertyDescription("Who runs the command, and why.")
        String advice,

        String command) {

    /** Null once nobody has to act. */
    public static ReportedWait of(InfrastructureChange change) {
        WaitCause cause = ChangeProgress.of(change).cause();
        Optional<NextCommand> next = NextCommand.of(change);
        return cause.reason() == WaitReason.NOTHING
                ? null
                : new ReportedWait(
                        cause.reason().word(),
                        cause.blocker().orElse(null),
                        cause.url().orElse(null),
                        next.map(NextCommand::advice).orElse(null),
                        next.map(NextCommand::command).orElse(null));
    }

    /** The line that names the blocking change or the extra pull request. */
    public Optional<String> link() {
        return blockedBy == null
                ? Optional.ofNullable(url).map(it -> "Extra pull request: " + it)
                : Optional.of("Blocked by: " + blockedBy + (url == null ? "" : " " + url));
    }

    public Stream<String> lines() {
        return Stream.concat(
                link().stream(),
                Stream.ofNullable(command).flatMap(it -> new NextCommand(advice, it).lines().stream()));
    }
}
