package dev.holdpoint.cli.follow;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.ports.change.ChangeIds;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ready}: hands a draft to reviewers. */
@Command(
        name = "ready",
        description = {
            "Hands your draft to reviewers. It is planned again only if its plan is out of date, and the diff is printed if it differs from the draft's.",
            "Exit 0 when the change is open; 4 when it is refused or has ended; 6 when an administrator must act."
        })
public final class ReadyCommand extends FollowCommand {
    @Parameters(paramLabel = "CHANGE", description = CHANGE)
    private String change;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "how long to wait for the review (default: ${DEFAULT-VALUE})")
    private int wait = 600;

    @Override
    int run(ChangeFollower changes) {
        InfrastructureChange draft = changes.read(change);
        Optional<String> known = changes.diffs().of(draft);
        changes.markReady(draft);
        ChangeReport report =
                changes.await(ChangeIds.of(draft).toString(), ChangeFollower.Until.planned, Duration.ofSeconds(wait));
        Optional<String> diff = changes.diffs().of(changes.read(report.change()));
        int exit = report(report, diff.filter(any -> !diff.equals(known)));
        return exit == Exit.HUMANS || exit == Exit.UNAVAILABLE ? Exit.DONE : exit;
    }
}
