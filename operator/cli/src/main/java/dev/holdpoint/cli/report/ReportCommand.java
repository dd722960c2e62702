package dev.holdpoint.cli.report;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.clone.CloneOptions;
import dev.holdpoint.cli.ledger.LedgerOptions;
import dev.holdpoint.core.digest.Sha256;
import java.time.InstantSource;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code report}: sums up a period from the ledger in a clone. */
@Command(
        name = "report",
        description = {
            "Sums up a period: changes by tier, what was or would have been refused, waits for permission, and time to approval."
                    + " It reads the ledger, so it needs a clone, but no cluster.",
            "Exit 0; 2 for bad input; 4 if the ledger does not verify; 5 if it cannot be fetched."
        })
public final class ReportCommand extends CliCommand {
    private final InstantSource clock;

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

    @Mixin
    private LedgerOptions ledger = new LedgerOptions();

    @Mixin
    private Results results = new Results();

    public ReportCommand() {
        this(InstantSource.system());
    }

    public ReportCommand(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    protected int run() {
        ReportPeriod period = ReportPeriod.of(Optional.ofNullable(since), Optional.ofNullable(until), clock.instant());
        Optional<Sha256> pinned = ledger.pin();
        if (!ledger.isOffline()) {
            clone.fetchLedger("To report on what the clone has, add --offline.");
        }
        PeriodReport report = LedgerFigures.of(clone.ledger(pinned), period, Optional.ofNullable(stack));
        results.print(terminal, report, any -> terminal.print(ReportText.of(report)));
        return Exit.DONE;
    }
}
