package dev.holdpoint.cli.admin;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.cli.settings.EditSigners;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.SettingsDraft;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.cli.settings.SettingsSigner;
import dev.holdpoint.cli.settings.SigningKeyOption;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.settings.edit.DocumentSignatures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code settings edit}: turns an edit of a settings file into its next signed version. */
@Command(
        name = "edit",
        description = {
            "Opens a settings file in your editor, raises the version of each changed document, removes its old"
                    + " signatures, signs it, and says who must still sign.",
            "Exit 0, also when signatures are missing; 2 for bad input; 6 without ssh-keygen."
        })
public final class SettingsEditCommand extends CliCommand {
    @Option(names = "-f", required = true, paramLabel = "FILE", description = "YAML, one or more documents")
    private Path file;

    @Mixin
    private SigningKeyOption key = new SigningKeyOption();

    @Option(
            names = "--roster",
            paramLabel = "FILE",
            description = "the roster in force; by default the one in the file's folder or the folder above")
    private Path roster;

    @Option(names = "--no-edit", description = "open no editor, because the file is edited already")
    private boolean noEdit;

    @Option(
            names = "--keep-version",
            description = "do not raise the version, because it was never applied to the cluster")
    private boolean keepVersion;

    public SettingsEditCommand() {}

    SettingsEditCommand(Map<String, String> environment) {
        super(UserSession.ofProcess().with(environment));
    }

    @Override
    protected int run() {
        String opened = SettingsReader.text(file);
        if (!noEdit) {
            openEditor();
            if (SettingsReader.text(file).equals(opened)) {
                terminal.say(
                        "Nothing changed, so nothing was signed. For a file that you edited earlier, add --no-edit.");
                return Exit.DONE;
            }
        }
        List<SettingsDocument> before = SettingsDraft.documents(opened);
        SettingsBuffer buffer = read();
        List<SettingsDraft> drafts = buffer.documents().stream()
                .map(document -> SettingsDraft.of(file, document, before, !keepVersion))
                .toList();
        List<Integer> edited = edited(drafts, before);
        Optional<EditSigners> signers = EditSigners.find(Optional.ofNullable(roster), file, drafts);
        Optional<Path> ownKey = ownKey(signers);
        edited.stream().filter(i -> drafts.get(i).needsRevision()).forEach(i -> revise(buffer, i, drafts.get(i)));
        try {
            if (edited.isEmpty()) {
                terminal.say("No document changed, so nothing was signed.");
            } else if (ownKey.isPresent()) {
                new SettingsSigner(ownKey.get())
                        .sign(
                                List.of(buffer),
                                (any, index) -> edited.contains(index),
                                used -> demandSigner(signers, used))
                        .forEach(it -> terminal.say(it.text()));
            } else {
                terminal.say("You have not signed: no key in ~/.ssh is known to be a settings signer's.");
            }
        } finally {
            // Also after a wrong key or passphrase, so that `settings sign` finds the raised versions.
            SettingsBuffer.save(List.of(buffer));
        }
        report(buffer, signers);
        return Exit.DONE;
    }

    /**
     * The indexes of the documents that the person edited. Somebody else may have altered another document of the file, and
     * signing that one would approve it unseen.
     *
     * @param before empty if the file was not valid, in which case only a single document is known to be the edited one
     */
    private List<Integer> edited(List<SettingsDraft> drafts, List<SettingsDocument> before) {
        List<Integer> edited = new ArrayList<>();
        for (int i = 0; i < drafts.size(); i++) {
            SettingsDocument document = drafts.get(i).document();
            boolean changed = before.isEmpty()
                    ? drafts.size() == 1
                    : before.stream().noneMatch(old -> old.fingerprint().equals(document.fingerprint()));
            if (noEdit || changed) {
                edited.add(i);
            } else if (DocumentSignatures.valid(document).isEmpty()) {
                terminal.say(
                        document.id()
                                + " has no valid signature and was left as it is. To sign it, read it and run this command with --no-edit.");
            }
        }
        return edited;
    }

    /** As Git does it: the variable is a command line, so it may have arguments, and the file name stays one word. */
    private void openEditor() {
        Programs programs = Programs.ofProcess();
        String editor = Stream.of("VISUAL", "EDITOR")
                .map(name -> user.environment().getOrDefault(name, ""))
                .filter(value -> !value.isBlank())
                .findFirst()
                .orElse(programs.defaultEditor());
        try {
            int exit = new ProgramCall(
                            programs.commandLine(editor, file.toAbsolutePath().toString()))
                    .runAttached();
            if (exit != 0) {
                throw UserError.badInput("the editor `" + editor + "` ended with exit code " + exit
                        + ", so nothing was signed; set EDITOR, or edit the file first and add --no-edit");
            }
        } catch (IOException e) {
            throw UserError.badInput("cannot start the editor `" + editor + "`: " + e.getMessage());
        }
    }

    private SettingsBuffer read() {
        try {
            SettingsBuffer buffer = SettingsBuffer.read(file);
            SettingsReader.roster(file, buffer.objects()).ifPresent(object -> SettingsReader.read(file, object));
            return buffer;
        } catch (UserError e) {
            throw UserError.badInput(
                    e.getMessage() + "\nThe file has your edits and is not signed. Correct it with this command.");
        }
    }

    private Optional<Path> ownKey(Optional<EditSigners> signers) {
        return key.file()
                .or(() -> signers.flatMap(known -> known.ownKey(user.environment()))
                        .map(UserKey::file));
    }

    private void demandSigner(Optional<EditSigners> signers, SshPublicKey used) {
        signers.filter(known -> known.basis() != EditSigners.Basis.EDITED && !known.accepts(used))
                .ifPresent(known -> {
                    throw UserError.badInput("the key " + used.fingerprint() + " belongs to no settings signer of "
                            + known.document().id() + "; sign with another: " + signCommand());
                });
    }

    private void revise(SettingsBuffer buffer, int index, SettingsDraft draft) {
        buffer.replace(Map.of(index, draft.revised()));
        SettingsDocument.Id id = draft.document().id();
        terminal.say(id.kind() + " " + id.name() + " is now version " + draft.version()
                + (draft.staleSignatures() == 0 ? "" : "; old signatures removed: " + draft.staleSignatures()));
    }

    private void report(SettingsBuffer buffer, Optional<EditSigners> signers) {
        if (signers.isEmpty()) {
            terminal.say("The roster in force was not found. To see who must still sign, name its file with --roster.");
            return;
        }
        if (signers.get().basis() == EditSigners.Basis.FIRST) {
            terminal.say("This is a first roster: its fingerprint must be the installation's rosterPin.");
        }
        if (signers.get().basis() == EditSigners.Basis.EDITED) {
            terminal.say(
                    "The roster's own signatures count under its previous version. To check them, give that with --roster.");
            return;
        }
        List<String> missing = buffer.documents().stream()
                .flatMap(document ->
                        signers.get().missing(document).stream().map(why -> "  " + document.id() + ": " + why))
                .toList();
        if (LocalPaths.withSlashes(file.toAbsolutePath()).contains("/.holdpoint/settings")) {
            terminal.say("Commit the file, and open a pull request. Holdpoint's comment there says who must sign.");
        } else if (missing.isEmpty()) {
            terminal.say("No signature is missing. Apply it: kubectl apply --server-side -f " + ShellWord.of(file));
        } else {
            terminal.say("Still missing:");
            missing.forEach(terminal::say);
            terminal.say("Each signer runs: " + signCommand());
        }
    }

    private String signCommand() {
        return "holdpoint settings sign -f " + ShellWord.of(file);
    }
}
