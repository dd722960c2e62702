package dev.holdpoint.cli.settings;

import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.settings.edit.DocumentSigner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Signs with {@code ssh-keygen -Y sign}, so encrypted keys, agents and FIDO2 devices work as they do there. */
record KeygenSigner(Path key, String program) implements DocumentSigner {
    @Override
    public Optional<SshPublicKey> publicKey() {
        return UserKey.read(key).ok().map(UserKey::key);
    }

    /** The program signs several texts with one passphrase only if they are files. */
    @Override
    public List<String> sign(List<byte[]> texts) {
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            List<String> command = new ArrayList<>(
                    List.of(program, "-q", "-Y", "sign", "-n", SettingsDocument.NAMESPACE, "-f", key.toString()));
            for (int i = 0; i < texts.size(); i++) {
                command.add(Files.write(folder.path().resolve(i + ".json"), texts.get(i))
                        .toString());
            }
            if (run(command) != 0) {
                throw UserError.badInput("ssh-keygen could not sign with " + key);
            }
            List<String> signatures = new ArrayList<>();
            for (int i = 0; i < texts.size(); i++) {
                signatures.add(Files.readString(folder.path().resolve(i + ".json.sig")));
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
}
