package dev.holdpoint.cli.follow;

import dev.holdpoint.api.InfrastructureChange;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code status}: a change's phase, plan and findings. */
@Command(
        name = "status",
        description = {
            "Shows a change's phase, plan and findings, its reviewers' feedback, and who acts next.",
            FollowCommand.EXITS
        })
public final class StatusCommand extends FollowCommand {
    @Parameters(paramLabel = "CHANGE", description = CHANGE)
    private String change;

    @Option(names = "--diff", description = "also print the plan's diff, shortened if it is long")
    private boolean diff;

    @Option(
            names = "--resource",
            paramLabel = "ADDRESS",
            description = "also print the diff of this resource or module")
    private String resource;

    @Override
    int run(ChangeFollower changes) {
        InfrastructureChange found = changes.read(change);
        return report(
                changes.report(found),
                resource != null
                        ? Optional.of(changes.diffs().of(found, resource))
                        : diff ? changes.diffs().of(found) : Optional.empty());
    }
}
