package dev.holdpoint.cli.report;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.ledger.CloneOptions;
import dev.holdpoint.cli.settings.SettingsInput;
import dev.holdpoint.core.digest.Sha256;
import java.io.PrintWriter;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code report}: sums up a period from the ledger in a clone. */
@Command(
        name = "report",
        mixinStandardHelpOptions = true,
        description = {
            "Sums up a period: changes by tier, what was or would have been refused, waits for permission, and time to approval."
                    + " It reads the ledger, so it needs a clone, but no cluster.",
            "Exit 0; 2 for bad input; 4 if the ledger does not verify; 5 if it cannot be fetched."
        })
public final class ReportCommand implements Callable<Integer> {
    private final InstantSource clock;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "an age such as 12h or 7d, a date in UTC, or a time with a zone (default: 30 days before the end)")
    private String since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "in the same forms; a date is included (default: now)")
    private String until;

    @Option(names = "--stack", paramLabel = "NAME", description = "only the changes of this stack")
    private String stack;

    @Mixin
    private CloneOptions clone = new CloneOptions();

    @Option(names = "--offline", description = "do not fetch")
    private boolean offline;

    @Option(names = "--root", paramLabel = "FINGERPRINT", description = "the pinned fingerprint of the first roster")
    private String root;

    @Mixin
    private Results results = new Results();

    public ReportCommand() {
        this(InstantSource.system());
    }

    public ReportCommand(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public Integer call() {
        return UserError.reported(spec, () -> {
            ReportPeriod period =
                    ReportPeriod.of(Optional.ofNullable(since), Optional.ofNullable(until), clock.instant());
            Optional<Sha256> pinned = new SettingsInput(spec).digest("--root", root);
            if (!offline) {
                clone.fetchLedger("To report on what the clone has, add --offline.");
            }
            PeriodReport report = LedgerFigures.of(clone.ledger(pinned), period, Optional.ofNullable(stack));
            if (results.areJson()) {
                results.print(report);
            } else {
                PrintWriter out = spec.commandLine().getOut();
                ReportText.of(report).forEach(out::println);
                out.flush();
            }
            return Exit.DONE;
        });
    }
}
