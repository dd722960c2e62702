package dev.holdpoint.cli.settings;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsRevision;
import dev.holdpoint.settings.SignatureInsertion;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code settings edit}: turns an edit of a settings file into its next signed version. */
@Command(
        name = "edit",
        mixinStandardHelpOptions = true,
        description = {
            "Opens a settings file in your editor, raises the version of each changed document, removes its old"
                    + " signatures, signs it, and says who must still sign.",
            "Exit 0, also when signatures are missing; 2 for bad input; 6 without ssh-keygen."
        })
public final class SettingsEditCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "-f", required = true, paramLabel = "FILE", description = "YAML, one or more documents")
    private Path file;

    @Option(
            names = "--key",
            paramLabel = "PATH",
            description = "your key; by default the one in ~/.ssh that may sign settings")
    private Path key;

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

    private final Map<String, String> environment;

    public SettingsEditCommand() {
        this(System.getenv());
    }

    SettingsEditCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        return UserError.reported(spec, () -> {
            try {
                return edit(new SettingsInput(spec));
            } catch (CommandLine.ParameterException e) {
                // The usage text would bury a message about the file.
                throw new UserError(Exit.BAD_INPUT, e.getMessage());
            }
        });
    }

    private int edit(SettingsInput input) {
        String opened = input.text(file);
        if (!noEdit) {
            openEditor(input);
            if (input.text(file).equals(opened)) {
                say("Nothing changed, so nothing was signed. For a file that you edited earlier, add --no-edit.");
                return Exit.DONE;
            }
        }
        List<SettingsDocument> before = SettingsDraft.documents(opened);
        List<SettingsDraft> drafts = documents(input).stream()
                .map(document -> SettingsDraft.of(file, document, before, !keepVersion))
                .toList();
        List<Integer> edited = edited(drafts, before);
        Optional<EditSigners> signers = EditSigners.find(input, Optional.ofNullable(roster), file, drafts);
        Optional<Path> ownKey = ownKey(signers);
        // Without a key it only writes the file.
        SettingsSigner signer = new SettingsSigner(input, ownKey.orElse(file));
        revise(input, drafts, edited, signer);
        if (edited.isEmpty()) {
            say("No document changed, so nothing was signed.");
        } else if (ownKey.isPresent()) {
            new PartialSigner(input, signer)
                    .sign(file, edited, used -> demandSigner(input, signers, used))
                    .forEach(this::say);
        } else {
            say("You have not signed: no key in ~/.ssh is known to be a settings signer's.");
        }
        report(input, signers);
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
            } else if (SettingsDraft.validSignatures(document).isEmpty()) {
                say(
                        document.id()
                                + " has no valid signature and was left as it is. To sign it, read it and run this command with --no-edit.");
            }
        }
        return edited;
    }

    /** As Git does it: the variable is a command line, so it may have arguments, and the file name stays one word. */
    private void openEditor(SettingsInput input) {
        Programs programs = Programs.ofProcess();
        String editor = Stream.of("VISUAL", "EDITOR")
                .map(name -> environment.getOrDefault(name, ""))
                .filter(value -> !value.isBlank())
                .findFirst()
                .orElse(programs.defaultEditor());
        try {
            int exit = new ProcessBuilder(
                            programs.commandLine(editor, file.toAbsolutePath().toString()))
                    .inheritIO()
                    .start()
                    .waitFor();
            if (exit != 0) {
                throw input.wrong("the editor `" + editor + "` ended with exit code " + exit
                        + ", so nothing was signed; set EDITOR, or edit the file first and add --no-edit");
            }
        } catch (IOException e) {
            throw input.wrong("cannot start the editor `" + editor + "`: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw input.wrong("interrupted while the editor ran");
        }
    }

    private List<SettingsDocument> documents(SettingsInput input) {
        try {
            List<HasMetadata> objects = input.objects(file);
            input.roster(file, objects).ifPresent(object -> input.read(file, object));
            return objects.stream().map(new CanonicalSettings()::document).toList();
        } catch (CommandLine.ParameterException e) {
            throw input.wrong(
                    e.getMessage() + "\nThe file has your edits and is not signed. Correct it with this command.");
        }
    }

    private Optional<Path> ownKey(Optional<EditSigners> signers) {
        return Optional.ofNullable(key)
                .or(() -> signers.flatMap(known -> known.ownKey(environment)).map(UserKey::file));
    }

    private void demandSigner(SettingsInput input, Optional<EditSigners> signers, SshPublicKey used) {
        signers.filter(known -> known.basis() != EditSigners.Basis.EDITED && !known.accepts(used))
                .ifPresent(known -> {
                    throw input.wrong("the key " + used.fingerprint() + " belongs to no settings signer of "
                            + known.document().id() + "; sign with another: " + signCommand());
                });
    }

    private void revise(SettingsInput input, List<SettingsDraft> drafts, List<Integer> edited, SettingsSigner writer) {
        String text = input.text(file);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < drafts.size(); i++) {
            SettingsDraft draft = drafts.get(i);
            if (!edited.contains(i) || !draft.needsRevision()) {
                continue;
            }
            int index = i;
            Optional<String> revised = SettingsRevision.revise(text, index, draft.version());
            for (String valid : SettingsDraft.validSignatures(draft.document())) {
                revised = revised.flatMap(it -> SignatureInsertion.insert(it, index, valid));
            }
            SettingsDocument.Id id = draft.document().id();
            text = revised.orElseThrow(() -> input.wrong(file + ": the layout of " + id
                    + " cannot be edited line by line; write its spec as indented lines"));
            lines.add(id.kind() + " " + id.name() + " is now version " + draft.version()
                    + (draft.staleSignatures() == 0 ? "" : "; old signatures removed: " + draft.staleSignatures()));
        }
        if (!lines.isEmpty()) {
            writer.write(file, text);
            lines.forEach(this::say);
        }
    }

    private void report(SettingsInput input, Optional<EditSigners> signers) {
        if (signers.isEmpty()) {
            say("The roster in force was not found. To see who must still sign, name its file with --roster.");
            return;
        }
        if (signers.get().basis() == EditSigners.Basis.FIRST) {
            say("This is a first roster: its fingerprint must be the installation's rosterPin.");
        }
        if (signers.get().basis() == EditSigners.Basis.EDITED) {
            say(
                    "The roster's own signatures count under its previous version. To check them, give that with --roster.");
            return;
        }
        List<String> missing = documents(input).stream()
                .flatMap(document ->
                        signers.get().missing(document).stream().map(why -> "  " + document.id() + ": " + why))
                .toList();
        if (LocalPaths.withSlashes(file.toAbsolutePath()).contains("/.holdpoint/settings")) {
            say("Commit the file, and open a pull request. Holdpoint's comment there says who must sign.");
        } else if (missing.isEmpty()) {
            say("No signature is missing. Apply it: kubectl apply --server-side -f " + ShellWord.of(file));
        } else {
            say("Still missing:");
            missing.forEach(this::say);
            say("Each signer runs: " + signCommand());
        }
    }

    private String signCommand() {
        return "holdpoint settings sign -f " + ShellWord.of(file);
    }

    private void say(String line) {
        spec.commandLine().getOut().println(line);
        spec.commandLine().getOut().flush();
    }
}
