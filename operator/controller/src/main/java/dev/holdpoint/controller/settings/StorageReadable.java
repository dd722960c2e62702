package dev.holdpoint.controller.settings;

import dev.holdpoint.ports.AdmissionHealth;
import dev.holdpoint.reconcile.ChangeConditions;
import java.util.Optional;

/**
 * Computes each stack's {@code CustodyReadable} condition: whether anyone else can read the Secrets with states, plans
 * or keys. Admission policies do not see reads, so they cannot prevent that.
 */
final class StorageReadable {
    private static final String TYPE = "CustodyReadable";

    private StorageReadable() {}

    static ChangeConditions.Said of(AdmissionHealth admissionHealth) {
        Optional<String> readers = admissionHealth.readers();
        if (readers.isEmpty()) {
            return new ChangeConditions.Said(
                    TYPE, "Unknown", "NotLookedAt", "the canary has not said yet who can read Secrets");
        }
        return readers.get().isEmpty()
                ? new ChangeConditions.Said(TYPE, "False", "NobodyElse", "")
                : new ChangeConditions.Said(TYPE, "True", "ReadersBesideHoldpoint", readers.get());
    }
}
