package dev.holdpoint.settings.edit;

import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SshPublicKey;
import java.util.List;
import java.util.Optional;

/** One person's key, which may be in an agent or on a device. */
public interface DocumentSigner {
    /** Empty if only a signature tells it. */
    Optional<SshPublicKey> publicKey();

    /** One armored signature in {@link SettingsDocument#NAMESPACE} for each text. It gets all at once, to ask for a passphrase once. */
    List<String> sign(List<byte[]> texts);
}
