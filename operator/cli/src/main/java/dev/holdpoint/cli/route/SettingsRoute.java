package dev.holdpoint.cli.route;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** Where a command edits settings, and how they come into force: by pull request, or with the installer's credential. */
public interface SettingsRoute {
    /** The settings that edits start from. */
    SettingsSet current();

    /** One of those, by a name that the user gave. */
    default <T extends HasMetadata> T named(Class<T> kind, String name) {
        List<String> names = current().all(kind).stream()
                .map(it -> it.getMetadata().getName())
                .toList();
        return current()
                .find(kind, name)
                .orElseThrow(() -> UserError.badInputLine(
                        "there is no " + HasMetadata.getKind(kind) + " " + name + "; the installation has " + names));
    }

    /** Whether one of the {@link #current} settings is in force. */
    boolean isInForce(HasMetadata object);

    /** Whether an order has used up a lift of a {@link #current} guard. */
    boolean hasUsed(DeletionGuard guard, GuardLift lift);

    /** The file of a document. A guard of version 0 gets a new one. */
    DocumentEditor editor(HasMetadata object);

    /** How a person edits that document, as a phrase that starts with "with" or "in". */
    String howToEdit(DocumentEditor editor);

    /** Whether others are signing an edit with this title already. It then says where. */
    boolean isUnderWay(String title);

    /** Stores the edits, and returns true once they are in force. Otherwise it says what people must do. */
    boolean deliver(String title, List<DocumentEditor> editors);

    /**
     * Returns only if the signer agrees that these subjects lose protection.
     *
     * @param digestGiven whether the signer has passed the digest of the list, which a route may take as agreement
     */
    void confirmLoss(List<String> subjects, String digest, boolean digestGiven);

    /**
     * The lines that tell the user how to go on after others have signed.
     *
     * @param command repeats the current one
     * @param nextStep follows once the edit is in force
     */
    List<String> howToFinish(String command, String nextStep);

    /** Whether an edit that weakens the protection of production comes into force only 24 hours later. */
    boolean delaysWeakening();
}
