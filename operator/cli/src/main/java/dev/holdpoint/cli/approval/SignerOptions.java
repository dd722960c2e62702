package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SshPublicKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options of the commands that sign a tag. Finds the person and the key by matching the user's keys with the roster. */
final class SignerOptions {
    private static final Pattern PERSON = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?");

    @Option(
            names = "--as",
            paramLabel = "PERSON",
            description = "your name on the roster (default: the owner of your key)")
    private String person;

    @Option(
            names = "--key",
            paramLabel = "PATH",
            description = "your SSH key (default: user.signingkey or a key in ~/.ssh, whichever the roster lists)")
    private Path key;

    @Option(names = "--repo", paramLabel = "DIR", description = "your clone (default: this folder)")
    private Path folder;

    @Option(names = "--remote", description = "the remote (default: ${DEFAULT-VALUE})")
    private String remote = "origin";

    /** @param setting the key as {@code user.signingkey} takes it */
    private record Candidate(String setting, SshPublicKey key) {
        static Candidate of(UserKey own) {
            return new Candidate(own.file().toAbsolutePath().toString(), own.key());
        }
    }

    /** The options that were given, for a command that the user runs next. */
    String flags() {
        return (person == null ? "" : " --as " + person)
                + (key == null ? "" : " --key " + ShellWord.of(key))
                + (folder == null ? "" : " --repo " + ShellWord.of(folder))
                + (remote.equals("origin") ? "" : " --remote " + ShellWord.of(remote));
    }

    TagSigner signer(UserSession user) {
        if (person != null && !PERSON.matcher(person).matches()) {
            throw UserError.badInput(
                    "--as " + person + " is no name on a roster; expected lower-case letters, digits and -");
        }
        Clone clone = new Clone(folder == null ? Path.of(".") : folder);
        if (!clone.git().succeeds("remote", "get-url", remote)) {
            throw UserError.badInput(clone.folder().toAbsolutePath().normalize() + " is no clone with a remote named "
                    + remote + "; go to yours, or name it by --repo");
        }
        ChangeRemote origin = new ChangeRemote(clone, remote);
        Optional<String> configured = key == null ? gitKey(clone) : Optional.of(named().setting());
        if (person != null
                && (configured.isPresent()
                        || !config(clone, "gpg.ssh.defaultKeyCommand").isEmpty())) {
            return new TagSigner(origin, person, configured, Optional.empty());
        }
        Roster roster = origin.roster()
                .orElseThrow(
                        () -> UserError.badInput(
                                "the branch holdpoint-ledger at " + remote
                                        + " has no roster in which to find your key. Check that this is the right clone, or pass --as and --key"));
        List<Candidate> preferred =
                configured.flatMap(SignerOptions::read).stream().toList();
        List<Candidate> others = key == null
                ? UserKey.all(user.environment()).stream().map(Candidate::of).toList()
                : List.of();
        return match(origin, roster, preferred)
                .or(() -> match(origin, roster, others))
                .orElseThrow(() -> UserError.badInput(
                        (key == null ? "neither user.signingkey nor a key in ~/.ssh is" : "the key " + key + " is not")
                                + (person == null ? "" : " " + person + "'s")
                                + " on the roster. Name your key with --key, or have it added to the roster"));
    }

    private Optional<TagSigner> match(ChangeRemote origin, Roster roster, List<Candidate> keys) {
        List<TagSigner> found = keys.stream()
                .flatMap(own -> roster.nameOf(own.key()).stream()
                        .filter(name -> person == null || name.equals(person))
                        .map(name -> new TagSigner(origin, name, Optional.of(own.setting()), Optional.of(roster))))
                .toList();
        List<String> people = found.stream().map(TagSigner::person).distinct().toList();
        if (people.size() > 1) {
            throw UserError.badInput(
                    "~/.ssh has keys of " + String.join(" and ", people) + "; say who you are with --as");
        }
        return found.stream().findFirst();
    }

    private Candidate named() {
        return Candidate.of(UserKey.read(key).orThrow(why -> UserError.badInput("--key: " + why)));
    }

    /** Empty if {@code user.signingkey} is not set, or is the ID of an OpenPGP key. */
    private static Optional<String> gitKey(Clone clone) {
        String setting = config(clone, "user.signingkey");
        return isLiteral(setting)
                ? Optional.of(setting)
                : LocalPaths.parse(setting)
                        .map(file -> clone.folder().resolve(file).toAbsolutePath())
                        .filter(Files::isRegularFile)
                        .map(Path::toString);
    }

    private static Optional<Candidate> read(String setting) {
        return isLiteral(setting)
                ? SshPublicKey.parseLine(setting.replaceFirst("^key::", ""))
                        .ok()
                        .map(it -> new Candidate(setting, it))
                : UserKey.read(Path.of(setting)).ok().map(Candidate::of);
    }

    private static boolean isLiteral(String setting) {
        return setting.startsWith("ssh-") || setting.startsWith("key::");
    }

    private static String config(Clone clone, String name) {
        return clone.git()
                .attempt("config", "--type=path", "--get", name)
                .output()
                .strip();
    }
}
