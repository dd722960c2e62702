package dev.holdpoint.cli.admin;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.settings.EditSigners;
import dev.holdpoint.cli.settings.MissingSignatures;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.SettingsDraft;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.cli.settings.SettingsSigner;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.edit.DocumentSignatures;
import dev.holdpoint.settings.proposal.SignerText;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code settings sign}: adds one person's signature to every document of a file or a folder. */
@Command(
        name = "sign",
        description = "Signs every document in the file or folder and writes the signatures into the files."
                + " Exit 0; 2 for bad input; 6 without ssh-keygen.")
public final class SettingsSignCommand extends CliCommand {
    @Option(
            names = "-f",
            required = true,
            paramLabel = "FILE",
            description = "YAML with one or more documents, or a folder of such files")
    private Path file;

    @Option(
            names = "--key",
            paramLabel = "PATH",
            description = "your key, as ssh-keygen -f takes it; by default the one in ~/.ssh that may sign settings")
    private Path key;

    @Option(
            names = "--as",
            paramLabel = "PERSON",
            description = "your name; compared with the roster, when the file has one")
    private String person;

    private final String program;

    public SettingsSignCommand() {
        this("ssh-keygen");
    }

    SettingsSignCommand(String program) {
        this(program, System.getenv());
    }

    public SettingsSignCommand(String program, Map<String, String> environment) {
        super(UserSession.ofProcess().with(environment));
        this.program = program;
    }

    @Override
    protected int run() {
        List<SettingsBuffer> files = SettingsBuffer.readAll(file);
        Optional<ApproverRoster> roster = SettingsReader.roster(file, objects(files));
        Optional<Roster> named = roster.filter(any -> person != null).map(object -> SettingsReader.read(file, object));
        Optional<Roster> ofFolder =
                roster.filter(any -> Files.isDirectory(file)).map(object -> SettingsReader.read(file, object));
        Path own = key == null ? ownKey(files) : key;
        show(objects(files), own);
        new SettingsSigner(own, program)
                .signAndSave(files, signer -> {
                    named.ifPresent(it -> demandTheirs(it, signer));
                    // A later roster is signed under the previous one, which may have other keys.
                    ofFolder.filter(it -> it.version() == 1).ifPresent(it -> demandListed(it, signer));
                })
                .forEach(it -> terminal.say(it.text()));
        ofFolder.map(it -> MissingSignatures.of(objects(files), it)).ifPresent(missing -> {
            terminal.say(missing.isEmpty() ? "No signature is missing under this roster." : "Still missing:");
            missing.forEach(line -> terminal.say("  " + line));
        });
        return Exit.DONE;
    }

    /** On standard error, where a passphrase is asked for next. */
    private void show(List<HasMetadata> objects, Path own) {
        Optional<UserKey> known = UserKey.read(own).ok();
        List<HasMetadata> unsigned = objects.stream()
                .filter(object -> known.filter(
                                it -> DocumentSignatures.signedBy(new CanonicalSettings().document(object), it.key()))
                        .isEmpty())
                .toList();
        SignerText.ofDocuments(unsigned).forEach(line -> terminal.note(Sentences.visible(line)));
    }

    private Path ownKey(List<SettingsBuffer> files) {
        SettingsBuffer anchor = files.stream()
                .filter(one -> SettingsReader.roster(one.file(), one.objects()).isPresent())
                .findFirst()
                .orElse(files.getFirst());
        List<SettingsDraft> drafts = anchor.documents().stream()
                .map(document -> SettingsDraft.of(anchor.file(), document, List.of(), false))
                .toList();
        return EditSigners.find(Optional.empty(), anchor.file(), drafts)
                .orElseThrow(() -> UserError.badInput(
                        "there is no roster in or beside " + file + " in which to find your key; name it with --key"))
                .ownKey(user.environment())
                .map(UserKey::file)
                .orElseThrow(() ->
                        UserError.badInput("no key in ~/.ssh belongs to a settings signer; name yours with --key"));
    }

    private static List<HasMetadata> objects(List<SettingsBuffer> files) {
        return files.stream().flatMap(one -> one.objects().stream()).toList();
    }

    private void demandTheirs(Roster roster, SshPublicKey signer) {
        if (roster.nameOf(signer).filter(person::equals).isEmpty()) {
            throw UserError.badInput(
                    "the key " + signer.fingerprint() + " is not " + person + "'s on the roster in " + file);
        }
    }

    private void demandListed(Roster roster, SshPublicKey signer) {
        if (roster.nameOf(signer).isEmpty()) {
            throw UserError.badInput("the key " + signer.fingerprint() + " is not on the roster in " + file
                    + ", so its signatures would not count; pass another with --key");
        }
    }
}
