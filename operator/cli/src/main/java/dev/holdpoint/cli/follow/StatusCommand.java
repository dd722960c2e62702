package dev.holdpoint.cli.follow;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code status}: a change's phase, plan and findings. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = {
            "Shows a change's phase, plan and findings, its reviewers' feedback, and who acts next.",
            FollowOptions.EXITS
        })
public final class StatusCommand implements Callable<Integer> {
    @Mixin
    private FollowOptions options = new FollowOptions();

    @Parameters(paramLabel = "CHANGE", description = FollowOptions.CHANGE)
    private String change;

    @Override
    public Integer call() {
        return options.run(changes -> options.report(ChangeReport.of(changes.read(change))));
    }
}
