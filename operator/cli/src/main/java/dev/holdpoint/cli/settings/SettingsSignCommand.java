package dev.holdpoint.cli.settings;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.proposal.FieldDifference;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code settings sign}: adds one person's signature to every document of a file or a folder. */
@Command(
        name = "sign",
        mixinStandardHelpOptions = true,
        description = "Signs every document in the file or folder and writes the signatures into the files."
                + " Exit 0; 2 for bad input; 6 without ssh-keygen.")
public final class SettingsSignCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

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
    private final Map<String, String> environment;

    public SettingsSignCommand() {
        this("ssh-keygen");
    }

    SettingsSignCommand(String program) {
        this(program, System.getenv());
    }

    public SettingsSignCommand(String program, Map<String, String> environment) {
        this.program = program;
        this.environment = environment;
    }

    @Override
    public Integer call() {
        SettingsInput input = new SettingsInput(spec);
        List<Path> files = SettingsFolder.files(input, file);
        Optional<ApproverRoster> roster = input.roster(file, objects(input, files));
        PrintWriter out = spec.commandLine().getOut();
        Optional<Roster> named = roster.filter(any -> person != null).map(object -> input.read(file, object));
        Optional<Roster> ofFolder =
                roster.filter(any -> Files.isDirectory(file)).map(object -> input.read(file, object));
        Path own = key == null ? ownKey(input, files) : key;
        show(objects(input, files), own);
        new SettingsSigner(input, own, program)
                .sign(files, signer -> {
                    named.ifPresent(it -> demandTheirs(input, it, signer));
                    // A later roster is signed under the previous one, which may have other keys.
                    ofFolder.filter(it -> it.version() == 1).ifPresent(it -> demandListed(input, it, signer));
                })
                .forEach(out::println);
        ofFolder.map(it -> MissingSignatures.of(objects(input, files), it)).ifPresent(missing -> {
            out.println(missing.isEmpty() ? "No signature is missing under this roster." : "Still missing:");
            missing.forEach(line -> out.println("  " + line));
        });
        out.flush();
        return Exit.DONE;
    }

    /** On standard error, where a passphrase is asked for next. */
    private void show(List<HasMetadata> objects, Path own) {
        PrintWriter err = spec.commandLine().getErr();
        Optional<UserKey> known = UserKey.read(own).ok();
        for (HasMetadata object : objects) {
            SettingsDocument document = new CanonicalSettings().document(object);
            if (known.filter(it -> SettingsSigner.signedBy(document, it.key())).isEmpty()) {
                err.println(Sentences.visible("To sign: " + document.id()));
                FieldDifference.of(Optional.empty(), object)
                        .forEach(line -> err.println(Sentences.visible(" " + line.substring(1))));
            }
        }
        err.flush();
    }

    private Path ownKey(SettingsInput input, List<Path> files) {
        Path anchor = files.stream()
                .filter(one -> input.roster(one, input.objects(one)).isPresent())
                .findFirst()
                .orElse(files.getFirst());
        List<SettingsDraft> drafts = SettingsDraft.documents(input.text(anchor)).stream()
                .map(document -> SettingsDraft.of(anchor, document, List.of(), false))
                .toList();
        return EditSigners.find(input, Optional.empty(), anchor, drafts)
                .orElseThrow(() -> input.wrong(
                        "there is no roster in or beside " + file + " in which to find your key; name it with --key"))
                .ownKey(environment)
                .map(UserKey::file)
                .orElseThrow(() -> input.wrong("no key in ~/.ssh belongs to a settings signer; name yours with --key"));
    }

    private static List<HasMetadata> objects(SettingsInput input, List<Path> files) {
        return files.stream().flatMap(one -> input.objects(one).stream()).toList();
    }

    private void demandTheirs(SettingsInput input, Roster roster, SshPublicKey signer) {
        if (roster.person(person).filter(named -> has(named, signer)).isEmpty()) {
            throw input.wrong("the key " + signer.fingerprint() + " is not " + person + "'s on the roster in " + file);
        }
    }

    private void demandListed(SettingsInput input, Roster roster, SshPublicKey signer) {
        if (roster.content().people().stream().noneMatch(one -> has(one, signer))) {
            throw input.wrong("the key " + signer.fingerprint() + " is not on the roster in " + file
                    + ", so its signatures would not count; pass another with --key");
        }
    }

    private static boolean has(Person person, SshPublicKey key) {
        return person.keys().stream().anyMatch(held -> held.key().equals(key));
    }
}
