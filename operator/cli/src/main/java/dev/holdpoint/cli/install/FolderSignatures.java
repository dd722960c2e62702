package dev.holdpoint.cli.install;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the settings that the cluster would not put in force. Applying one of those would stop its stacks. */
final class FolderSignatures {
    private final CanonicalSettings texts = new CanonicalSettings();
    private final Sha256 pin;
    private final Map<String, HasMetadata> inForce;

    /** @param inForce the cluster's settings that are in force, by {@link SettingsSet#key}; empty for a new installation */
    FolderSignatures(Sha256 pin, Map<String, HasMetadata> inForce) {
        this.pin = pin;
        this.inForce = inForce;
    }

    /** Whether the folder's roster is the first one, so that its signatures can be checked without the cluster. */
    boolean isPinned(FolderSettings settings) {
        return texts.document(settings.roster().object()).fingerprint().equals(pin);
    }

    /** @throws UserError with every document that lacks a signature or a new version */
    void require(FolderSettings settings) {
        ApproverRoster object = (ApproverRoster) settings.roster().object();
        Roster roster = roster(object, settings.roster().file().toString());
        List<String> problems = new ArrayList<>();
        Set<Path> files = new LinkedHashSet<>();
        for (FolderSettings.Document document : settings.documents()) {
            SettingsDocument text = texts.document(document.object());
            Optional<HasMetadata> before = Optional.ofNullable(inForce.get(document.id()));
            Standing standing = document.object() instanceof ApproverRoster
                    ? before.map(old -> SignaturePolicy.nextRoster(
                                    text, roster, texts.document(old), roster((ApproverRoster) old, "the cluster")))
                            .orElseGet(() -> SignaturePolicy.firstRoster(text, roster, pin))
                    : SignaturePolicy.settings(text, before.map(texts::document), roster);
            if (standing instanceof Standing.NotInForce(var reasons)) {
                files.add(document.file());
                problems.add("  " + document.file() + " (" + document.id() + "): " + String.join("; ", reasons));
            }
        }
        if (!problems.isEmpty()) {
            throw UserError.refused(
                    "these settings would not be in force, so nothing was installed:\n" + String.join("\n", problems)
                            + "\nAfter an edit, `holdpoint settings edit` raises the version and signs. To add a signature:"
                            + files.stream()
                                    .map(file -> "\n  holdpoint settings sign -f " + ShellWord.of(file))
                                    .collect(Collectors.joining()));
        }
    }

    private Roster roster(ApproverRoster object, String where) {
        return texts.roster(object)
                .orThrow(reason -> UserError.badInput("the roster in " + where + " is not valid: " + reason));
    }
}
