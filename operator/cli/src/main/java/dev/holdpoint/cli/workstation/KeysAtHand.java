package dev.holdpoint.cli.workstation;

import dev.holdpoint.cli.host.FileAccess;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.core.approval.SshPublicKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The SSH keys that a program can sign with without a passphrase: those in the ssh-agent, those in {@code ~/.ssh}, and
 * git's signing key. OpenSSH itself is asked, since an agent would use it too.
 *
 * @param places key → where it was found first
 * @param unseen what could not be looked at, and why
 */
public record KeysAtHand(Map<SshPublicKey, String> places, List<String> unseen) {
    /** Of {@code ssh-add -L}: the agent answers, and has none. */
    private static final int NO_KEYS = 1;

    /** No private key is longer; an archive that lies among them is not read. */
    private static final int MAX_FILE = 64 << 10;

    /** Looks; it signs nothing. */
    public static KeysAtHand of(Login login) {
        KeysAtHand found = new KeysAtHand(new LinkedHashMap<>(), new ArrayList<>());
        // The agent of Windows listens on a fixed pipe.
        if (login.variable("SSH_AUTH_SOCK").isPresent()
                || Programs.of(login.environment()).windows()) {
            login.run("ssh-add", "-L")
                    .filter(said -> said.exit() <= NO_KEYS)
                    .ifPresentOrElse(
                            said -> found.add(said.output(), "in the ssh-agent"),
                            () -> found.unseen.add("the ssh-agent: `ssh-add -L` gets no answer"));
        }
        for (Path file : found.files(login)) {
            login.run("ssh-keygen", "-y", "-P", "", "-f", file.toString())
                    .ifPresentOrElse(
                            said -> found.opened(said, file, login),
                            () -> found.unseen.add(login.shown(file) + ": `ssh-keygen` does not run"));
        }
        return found;
    }

    private void opened(ProgramCall.Result said, Path file, Login login) {
        if (said.exit() == 0) {
            add(said.output(), "in " + login.shown(file) + " without a passphrase");
        } else if (isReadByOthers(file)) {
            unseen.add(login.shown(file) + ": others may read it, so OpenSSH does not open it; an agent would copy it");
        }
    }

    /** What is no key that could vote, as a certificate or a short RSA key, is left out. */
    private void add(String lines, String place) {
        lines.lines()
                .flatMap(line -> SshPublicKey.parseLine(line).ok().stream())
                .forEach(key -> places.putIfAbsent(key, place));
    }

    private Set<Path> files(Login login) {
        Set<Path> files = new TreeSet<>();
        Path folder = login.home().resolve(".ssh");
        if (Files.isDirectory(folder)) {
            try (Stream<Path> all = Files.walk(folder, 2, FileVisitOption.FOLLOW_LINKS)) {
                all.forEach(files::add);
            } catch (IOException | UncheckedIOException e) {
                unseen.add(login.shown(folder) + ": " + e.getMessage());
            }
        }
        signingKey(login).ifPresent(files::add);
        files.removeIf(file -> !isPrivateKey(file));
        return files;
    }

    /** People name its public half, and OpenSSH looks beside that. */
    private static Optional<Path> signingKey(Login login) {
        return login.run("git", "config", "--type=path", "--get", "user.signingkey")
                .filter(said -> said.exit() == 0)
                .flatMap(said -> LocalPaths.parse(said.output().strip().replaceFirst("\\.pub$", "")));
    }

    private static boolean isPrivateKey(Path file) {
        try {
            return Files.isRegularFile(file)
                    && Files.size(file) <= MAX_FILE
                    && Files.readString(file, StandardCharsets.ISO_8859_1).contains("PRIVATE KEY-----");
        } catch (IOException e) {
            return false; // nor can an agent read it
        }
    }

    private static boolean isReadByOthers(Path file) {
        try {
            return FileAccess.isShared(file);
        } catch (IOException e) {
            return false;
        }
    }
}
