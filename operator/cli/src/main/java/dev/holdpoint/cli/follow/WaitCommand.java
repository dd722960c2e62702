package dev.holdpoint.cli.follow;

import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code wait}: {@code status}, once the change is applied or cannot go on. */
@Command(
        name = "wait",
        description = {
            "Waits until a change is applied and merged, or until its requester or an administrator must act.",
            FollowCommand.EXITS
        })
public final class WaitCommand extends FollowCommand {
    @Parameters(paramLabel = "CHANGE", description = CHANGE)
    private String change;

    @Option(
            names = "--until",
            paramLabel = "planned|applied",
            description = "planned also stops when the change waits for approval (default: ${DEFAULT-VALUE})")
    private ChangeFollower.Until until = ChangeFollower.Until.applied;

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "default: ${DEFAULT-VALUE}")
    private int timeout = 3600;

    @Override
    int run(ChangeFollower changes) {
        return report(changes.await(change, until, Duration.ofSeconds(timeout)));
    }
}
