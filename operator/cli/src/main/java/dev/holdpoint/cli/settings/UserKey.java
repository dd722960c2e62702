package dev.holdpoint.cli.settings;

import dev.holdpoint.cli.InputFiles;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.approval.SshPublicKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One of the user's own SSH keys.
 *
 * @param file as {@code ssh-keygen -f} takes it: the private key, or the public key if an agent has the private one
 */
public record UserKey(Path file, SshPublicKey key) {
    private static final List<String> USUAL =
            List.of("id_ed25519_sk", "id_ecdsa_sk", "id_ed25519", "id_ecdsa", "id_rsa");

    /** Reads the public half, and never asks for a passphrase. */
    public static Parsed<UserKey> read(Path file) {
        Path beside = Path.of(file + ".pub");
        try {
            String text = InputFiles.text(file).strip();
            if (text.startsWith("-----BEGIN")) {
                if (SshPrivateKey.parse(text) instanceof Parsed.Ok<SshPrivateKey>(var plain)) {
                    return new Parsed.Ok<>(new UserKey(file, plain.key()));
                }
                if (!Files.exists(beside)) {
                    return new Parsed.Bad<>(
                            "there is no file " + beside + "; `ssh-keygen -y -f " + file + "` prints its content");
                }
                text = InputFiles.text(beside).strip();
            }
            return switch (SshPublicKey.parseLine(text)) {
                case Parsed.Ok<SshPublicKey>(var key) -> new Parsed.Ok<>(new UserKey(file, key));
                case Parsed.Bad<SshPublicKey>(var reason) -> new Parsed.Bad<>(file + ": " + reason);
            };
        } catch (UserError e) {
            return new Parsed.Bad<>(e.getMessage());
        }
    }

    /** The usable keys that have OpenSSH's default names, hardware keys first. */
    public static List<UserKey> usual(Map<String, String> environment) {
        return named(folder(environment), USUAL.stream());
    }

    /** All usable keys in {@code ~/.ssh}, the usual ones first. The caller picks one that the roster lists. */
    public static List<UserKey> all(Map<String, String> environment) {
        Path folder = folder(environment);
        Stream<String> others = Stream.ofNullable(folder.toFile().list())
                .flatMap(Stream::of)
                .filter(name -> name.endsWith(".pub"))
                .map(name -> name.substring(0, name.length() - ".pub".length()))
                .sorted();
        return named(folder, Stream.concat(USUAL.stream(), others).distinct());
    }

    private static Path folder(Map<String, String> environment) {
        return Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")), ".ssh");
    }

    private static List<UserKey> named(Path folder, Stream<String> names) {
        return names.map(name ->
                        Files.exists(folder.resolve(name)) ? folder.resolve(name) : folder.resolve(name + ".pub"))
                .flatMap(file -> read(file) instanceof Parsed.Ok<UserKey>(var key) ? Stream.of(key) : Stream.empty())
                .toList();
    }
}
