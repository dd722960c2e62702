package dev.holdpoint.cli.settings;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Edits and signs one document of a settings file for a command, as {@code settings edit} does for a person.
 *
 * @param index of the document in the file, from 0
 * @param people the roster in force
 */
public record DocumentEditor(Path file, int index, ApproverRoster people, Optional<Sha256> rosterPin) {
    public DocumentEditor(Path file, int index, ApproverRoster people) {
        this(file, index, people, Optional.empty());
    }

    /** An editor whose revisions name this installation. */
    public DocumentEditor boundTo(Sha256 pin) {
        return new DocumentEditor(file, index, people, Optional.of(pin));
    }

    /** As the file has it now. */
    public HasMetadata object() {
        return SettingsReader.objects(file).get(index);
    }

    public Roster roster() {
        return SettingsReader.read(file, people);
    }

    /** The signatures that the document lacks; empty if it has enough. */
    public List<String> missing() {
        return signers().missing(new CanonicalSettings().document(object()));
    }

    public boolean isSignedBy(UserKey key) {
        return SettingsSigner.signedBy(new CanonicalSettings().document(object()), key.key());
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
        write(SettingsReader.text(file), key);
    }

    /** Writes this object's spec, with the user's signature in place of all others. */
    public void revise(HasMetadata next, UserKey key) {
        HasMetadata bound =
                rosterPin.map(pin -> new CanonicalSettings().boundTo(pin, next)).orElse(next);
        write(
                SpecRewrite.of(
                                SettingsReader.text(file),
                                index,
                                object(),
                                new CanonicalSettings().unsigned(bound, SettingsSet.version(next)))
                        .orElseThrow(this::notEditable),
                key);
    }

    /** Writes this object's spec and signatures as they are. */
    void replace(HasMetadata next) {
        String text =
                SpecRewrite.of(SettingsReader.text(file), index, object(), next).orElseThrow(this::notEditable);
        new SettingsSigner(file).write(file, text);
    }

    public String signCommand() {
        return "holdpoint settings sign -f " + ShellWord.of(file);
    }

    private UserError notEditable() {
        return UserError.badInput(file + " cannot be edited line by line; write its spec as indented lines");
    }

    /** Signs a copy, so that a wrong passphrase leaves the file as it was. */
    private void write(String text, UserKey key) {
        SettingsSigner signer = new SettingsSigner(key.file());
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            Path copy =
                    Files.writeString(folder.path().resolve(file.getFileName().toString()), text);
            new PartialSigner(signer).sign(copy, List.of(index), any -> {});
            signer.write(file, SettingsReader.text(copy));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a copy of " + file + " to sign", e);
        }
    }

    private EditSigners signers() {
        return new EditSigners(new CanonicalSettings().document(people), roster(), EditSigners.Basis.IN_FORCE);
    }
}
