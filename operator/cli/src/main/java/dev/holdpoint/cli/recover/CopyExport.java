package dev.holdpoint.cli.recover;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.StandardOutput;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.settings.Takeovers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Prints a stack's newest intact copy to standard output, even one that is older than the ledger. */
final class CopyExport {
    private CopyExport() {}

    static void print(String stack, ChangeRepository repository, RecoverySource source, UserTerminal terminal) {
        History history = source.ledger(repository).history();
        List<RepositorySpec> versions = Takeovers.versions(history);
        StackInLedger ledger = StackInLedger.all(history).getOrDefault(stack, StackInLedger.UNKNOWN);
        CopyChooser.Intact copy = source.copies(repository, history, List.of(versions.getLast()), versions)
                .newest(stack, ledger, new ArrayList<>())
                .orElseThrow(() -> UserError.refused("the bucket has no intact copy of " + stack));
        if (copy.identity().serial() < ledger.serial()) {
            terminal.note("warning: this is serial " + copy.identity().serial() + ", and the ledger has serial "
                    + ledger.serial());
        }
        try {
            copy.state().writeTo(System.out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        StandardOutput.requireWritten(System.out);
    }
}
