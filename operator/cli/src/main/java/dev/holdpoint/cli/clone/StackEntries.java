package dev.holdpoint.cli.clone;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.settings.RecordedStack;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** Picks the versions of stacks out of a ledger's entries. */
public final class StackEntries {
    private StackEntries() {}

    /** Empty for an entry of another kind. */
    public static Optional<RecordedStack> of(Proven proven) {
        return proven.fact() instanceof SettingsRecorded(var document)
                        && document.id().kind().equals(HasMetadata.getKind(InfrastructureStack.class))
                ? Optional.of(RecordedStack.read(document))
                : Optional.empty();
    }
}
