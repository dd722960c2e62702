package dev.holdpoint.ports;

import dev.holdpoint.core.approval.SettingsDocument;
import java.util.Optional;

/** Looks up the settings that the ledger records as having come into force. */
public interface SettingsHistory {
    /** The last version of this kind and name that came into force; empty when none ever did. */
    Optional<SettingsDocument> last(String kind, String name);
}
