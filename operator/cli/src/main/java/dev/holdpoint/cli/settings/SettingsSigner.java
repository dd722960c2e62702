package dev.holdpoint.cli.settings;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.FileAccess;
import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignatureCheck;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.SshSignature;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.Calendars;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SignatureInsertion;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Adds one person's signature to every document of some files, with {@code ssh-keygen -Y sign}, so encrypted keys, agents and FIDO2
 * devices work as they do there. One call signs all documents, so it asks for a passphrase once.
 */
public final class SettingsSigner {
    private final Path key;
    private final String program;
    private final CanonicalSettings texts = new CanonicalSettings();

    /** @param index of the document in its file */
    private record Entry(Path file, int index, SettingsDocument document) {}

    public SettingsSigner(Path key) {
        this(key, "ssh-keygen");
    }

    SettingsSigner(Path key, String program) {
        this.key = key;
        this.program = program;
    }

    /**
     * Changes no file unless all documents could be signed.
     *
     * @param accept throws if this key must not sign
     * @return one line for each document
     */
    public List<String> sign(List<Path> files, Consumer<SshPublicKey> accept) {
        Map<Path, String> read = new HashMap<>();
        List<Entry> entries = new ArrayList<>();
        for (Path file : files) {
            read.put(file, SettingsReader.text(file));
            entries.addAll(entries(file));
        }
        // A hardware key needs a touch for each signature, so documents that it signed before are left out.
        Optional<SshPublicKey> known =
                UserKey.read(key) instanceof Parsed.Ok<UserKey>(var own) ? Optional.of(own.key()) : Optional.empty();
        known.ifPresent(accept);
        Map<Entry, String> signatures = signatures(entries.stream()
                .filter(entry ->
                        known.filter(it -> signedBy(entry.document(), it)).isEmpty())
                .toList());
        Map<Path, String> edited = new LinkedHashMap<>();
        List<String> lines = new ArrayList<>();
        for (Entry entry : entries) {
            SettingsDocument document = entry.document();
            String armored = signatures.get(entry);
            SshPublicKey signer = armored == null ? known.orElseThrow() : proven(armored, document);
            accept.accept(signer);
            if (signedBy(document, signer)) {
                lines.add(document.id() + " was signed by " + signer.fingerprint() + " before");
                continue;
            }
            edited.put(
                    entry.file(),
                    SignatureInsertion.insert(
                                    edited.getOrDefault(entry.file(), read.get(entry.file())), entry.index(), armored)
                            .orElseThrow(() -> UserError.badInput(entry.file() + ": the layout of " + document.id()
                                    + " cannot be edited line by line; write its spec as indented lines, or add this item to"
                                    + " spec.signatures yourself:\n" + armored)));
            lines.add("signed " + document.id() + ", fingerprint " + document.fingerprint() + ", with "
                    + signer.fingerprint());
        }
        edited.forEach(this::write);
        return lines;
    }

    private List<Entry> entries(Path file) {
        List<Entry> entries = new ArrayList<>();
        for (HasMetadata object : SettingsReader.objects(file)) {
            if (object instanceof ChangePolicy policy) {
                Calendars.problem(policy.getSpec())
                        .or(() -> new CelRules().problem(policy.getSpec()))
                        .ifPresent(why -> {
                            throw UserError.badInput(file + ": ChangePolicy "
                                    + policy.getMetadata().getName() + ": " + why);
                        });
            }
            entries.add(new Entry(file, entries.size(), texts.document(object)));
        }
        return entries;
    }

    public static boolean signedBy(SettingsDocument document, SshPublicKey signer) {
        return document.signatures().stream().anyMatch(armored -> {
            String whole = armored.endsWith("\n") ? armored : armored + "\n";
            return SshSignature.check(whole, document.canonical(), SettingsDocument.NAMESPACE)
                            instanceof SignatureCheck.Good good
                    && good.key().equals(signer);
        });
    }

    private SshPublicKey proven(String armored, SettingsDocument document) {
        return switch (SshSignature.check(armored, document.canonical(), SettingsDocument.NAMESPACE)) {
            case SignatureCheck.Good(var signer, var presence) -> signer;
            case SignatureCheck.Bad(var reason) ->
                throw UserError.badInput("what ssh-keygen made with " + key + " would not count: " + reason);
        };
    }

    private Map<Entry, String> signatures(List<Entry> entries) {
        if (entries.isEmpty()) {
            return Map.of();
        }
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            List<String> command = new ArrayList<>(
                    List.of(program, "-q", "-Y", "sign", "-n", SettingsDocument.NAMESPACE, "-f", key.toString()));
            for (int i = 0; i < entries.size(); i++) {
                command.add(Files.write(
                                folder.path().resolve(i + ".json"),
                                entries.get(i).document().canonical())
                        .toString());
            }
            if (run(command) != 0) {
                throw UserError.badInput("ssh-keygen could not sign with " + key);
            }
            Map<Entry, String> signatures = new HashMap<>();
            for (int i = 0; i < entries.size(); i++) {
                signatures.put(entries.get(i), Files.readString(folder.path().resolve(i + ".json.sig")));
            }
            return signatures;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot hand the text to ssh-keygen", e);
        }
    }

    /** Its questions (passphrase, touch) and errors go straight to the terminal. */
    private int run(List<String> command) {
        try {
            return new ProgramCall(command).runAttached();
        } catch (IOException e) {
            throw new Stalled(
                    program + " cannot be started; install OpenSSH, or put it on the PATH: " + e.getMessage(), e);
        }
    }

    /** All or nothing: a file that is half written would lose settings. */
    void write(Path file, String text) {
        try {
            Path target = file.toRealPath();
            Path next = Files.createTempFile(target.getParent(), ".holdpoint", ".yaml");
            Files.writeString(next, text);
            FileAccess.copyMode(target, next);
            Files.move(next, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw UserError.badInput("cannot write " + file + ", which is as it was: "
                    + e.getClass().getSimpleName() + " " + e.getMessage());
        }
    }
}
