package dev.holdpoint.cli.settings;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.edit.DocumentSignatures;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Edits and signs one document of a settings file in memory, as {@code settings edit} does for a person.
 *
 * @param index of the document in the file, from 0
 * @param people the roster in force
 */
public record DocumentEditor(SettingsBuffer buffer, int index, ApproverRoster people, Optional<Sha256> rosterPin) {
    public DocumentEditor(SettingsBuffer buffer, int index, ApproverRoster people) {
        this(buffer, index, people, Optional.empty());
    }

    /** An editor whose revisions name this installation. */
    public DocumentEditor boundTo(Sha256 pin) {
        return new DocumentEditor(buffer, index, people, Optional.of(pin));
    }

    public Path file() {
        return buffer.file();
    }

    /** A copy, with the edits so far. */
    public HasMetadata object() {
        return buffer.objects().get(index);
    }

    public Roster roster() {
        return SettingsReader.read(file(), people);
    }

    /** The signatures that the document lacks; empty if it has enough. */
    public List<String> missing() {
        return signers().missing(new CanonicalSettings().document(object()));
    }

    public boolean isSignedBy(UserKey key) {
        return DocumentSignatures.signedBy(new CanonicalSettings().document(object()), key.key());
    }

    /** The named key, or else the one in {@code ~/.ssh}, with which the user may sign settings. */
    public UserKey key(Optional<Path> named, Map<String, String> environment) {
        Optional<UserKey> found = named.isEmpty()
                ? signers().ownKey(environment)
                : Optional.of(UserKey.read(named.get()).orThrow(why -> UserError.badInput("--key: " + why)))
                        .filter(it -> signers().accepts(it.key()));
        return found.orElseThrow(() ->
                UserError.badInput(named.map(it -> "the key " + it + " may not").orElse("no key in ~/.ssh may")
                        + " sign settings. Name yours with --key, or ask "
                        + String.join(" or ", new TreeSet<>(roster().content().settingsSigners()))
                        + " to run this command"));
    }

    public void sign(UserKey key) {
        signAll(List.of(this), key);
    }

    /** Starts the signing program once, so the user types a passphrase once. */
    public static void signAll(List<DocumentEditor> editors, UserKey key) {
        new SettingsSigner(key.file())
                .sign(
                        editors.stream().map(DocumentEditor::buffer).distinct().toList(),
                        (file, at) -> editors.stream().anyMatch(it -> it.buffer.equals(file) && it.index == at),
                        any -> {});
    }

    /** Takes this object's spec, with the user's signature in place of all others. */
    public void revise(HasMetadata next, UserKey key) {
        draft(next);
        sign(key);
    }

    /** Takes this object's spec, without any signature. */
    public void draft(HasMetadata next) {
        HasMetadata bound =
                rosterPin.map(pin -> new CanonicalSettings().boundTo(pin, next)).orElse(next);
        replace(new CanonicalSettings().unsigned(bound, SettingsSet.version(next)));
    }

    /** Takes this object's spec and signatures as they are. */
    void replace(HasMetadata next) {
        buffer.replace(Map.of(index, new CanonicalSettings().document(next)));
    }

    public String signCommand() {
        return signCommand(List.of(this));
    }

    /** Names the file of these documents, or else the folder that contains all their files. */
    public static String signCommand(List<DocumentEditor> editors) {
        return "holdpoint settings sign -f "
                + ShellWord.of(editors.stream()
                        .map(DocumentEditor::file)
                        .reduce(DocumentEditor::commonPath)
                        .orElseThrow());
    }

    private static Path commonPath(Path one, Path other) {
        return other.startsWith(one) ? one : commonPath(one.toAbsolutePath().getParent(), other.toAbsolutePath());
    }

    private EditSigners signers() {
        return new EditSigners(new CanonicalSettings().document(people), roster(), EditSigners.Basis.IN_FORCE);
    }
}
