package dev.holdpoint.cli.follow;

import dev.holdpoint.cli.Exit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cancel}: withdraws a change. The command {@code withdraw} is for an approval. */
@Command(
        name = "cancel",
        description = {"Withdraws a change that you proposed.", "Exit 4 if its apply has started."})
public final class CancelCommand extends FollowCommand {
    @Parameters(paramLabel = "CHANGE", description = CHANGE)
    private String change;

    @Option(names = "--reason", paramLabel = "TEXT", description = "default: ${DEFAULT-VALUE}")
    private String reason = "No longer needed.";

    @Override
    int run(ChangeFollower changes) {
        ChangeReport report = changes.withdraw(change, reason);
        print(
                report,
                List.of(
                        report.state() == ChangeStanding.closed
                                ? report.change() + " is " + report.phase() + "."
                                : "Asked Holdpoint to withdraw " + report.change() + "."));
        return Exit.DONE;
    }
}
