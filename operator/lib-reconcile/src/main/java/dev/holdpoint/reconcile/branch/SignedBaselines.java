package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.settings.RecordedStack;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Dates a signed baseline by the ledger, for a stack whose applied commit is lost. Git can then no longer show that a later apply
 * replaced that baseline, which would bring back a removed capability or use of a secret.
 */
final class SignedBaselines {
    private SignedBaselines() {}

    /** Whether the field got its value after the stack's last apply, and after any takeover. */
    static boolean isNew(ChangeContext context, List<Proven> ledger, Function<StackSpec, String> field) {
        String value = null;
        boolean fresh = false;
        for (Proven entry : ledger) {
            if (entry.fact() instanceof SettingsRecorded(var document)
                    && document.id().kind().equals("InfrastructureStack")
                    && document.id().name().equals(context.stack())) {
                String signed = field.apply(RecordedStack.read(document).spec());
                fresh |= !Objects.equals(signed, value);
                value = signed;
            } else if (entry.fact() instanceof LedgerGap
                    || MissingApplies.apply(context.history(), entry, context.stack())
                            .isPresent()) {
                fresh = false;
            }
        }
        return fresh;
    }
}
