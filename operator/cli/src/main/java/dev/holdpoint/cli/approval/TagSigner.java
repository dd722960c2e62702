package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Signs and pushes a tag with the user's own git. Git signs with OpenPGP by default, and such a tag never counts, so SSH
 * signing is set explicitly and the tag is checked before it is pushed.
 *
 * @param key empty if Git gets it from {@code gpg.ssh.defaultKeyCommand}
 * @param roster empty if the user named both the person and the key
 */
record TagSigner(ChangeRemote remote, String person, Optional<String> key, Optional<Roster> roster) {
    /** The exit code of {@code git push} when the server answered and refused. */
    private static final int REJECTED = 1;

    /**
     * A tag to be signed.
     *
     * @param refs all get the same tag, which is signed under the first name
     * @param check says why the signed tag would not count
     */
    record Unsigned(List<String> refs, String commit, String message, Function<SignedTag, Optional<String>> check) {}

    /** Publishes one tag. */
    String publish(List<String> refs, String commit, String message, Function<SignedTag, Optional<String>> check) {
        return publish(List.of(new Unsigned(refs, commit, message, check)));
    }

    /**
     * Pushes all tags or none. Leaves no tag in the clone unless it was pushed, because the user's next {@code git push --tags} would publish it.
     *
     * @return the names of the tags
     * @throws Stalled if the server refuses the tag
     * @throws Unavailable if the server cannot be reached
     */
    String publish(List<Unsigned> tags) {
        List<String> refs = new ArrayList<>();
        try {
            for (Unsigned tag : tags) {
                create(tag);
                refs.addAll(tag.refs());
            }
        } catch (RuntimeException e) {
            git(List.of("tag", "-d"), names(refs));
            throw e;
        }
        push(refs, names(refs));
        return String.join(", ", names(refs));
    }

    /** A target for a tag of no round. It has no files and no parents, so it starts no CI and costs the roles no fetch of a history. */
    String emptyCommit(String message) {
        GitWork git = remote.git();
        return git.value(
                "-c",
                "user.name=Holdpoint",
                "-c",
                "user.email=pause@holdpoint.invalid",
                "commit-tree",
                "--no-gpg-sign",
                "-m",
                message,
                git.value("mktree"));
    }

    /** Deletes a tag that the ledger has. A forge may forbid the deletion, and the tag then stays without effect. */
    void remove(String ref) {
        remote.git().attempt("update-ref", "-d", ref);
        remote.git().attempt("push", "-q", remote.name(), ":" + ref);
    }

    private static List<String> names(List<String> refs) {
        return refs.stream().map(ref -> ref.substring(RefNames.TAGS.length())).toList();
    }

    private void create(Unsigned tag) {
        List<String> refs = tag.refs();
        List<String> names = names(refs);
        GitWork.Result signed = sign(names.getFirst(), tag.commit(), tag.message());
        if (signed.exit() != 0) {
            throw UserError.badInput(
                    "git could not sign: " + signed.said() + "\nName your SSH key with --key; nothing was pushed");
        }
        Optional<String> objection = objection(refs.getFirst(), tag.check());
        if (objection.isPresent()) {
            remote.git().run("tag", "-d", names.getFirst());
            // Git 2.39 prints ssh-keygen's error and makes the tag all the same, without a signature.
            throw UserError.refused("git made a tag that would not count (" + objection.get()
                    + "), and it is deleted again. " + signed.said() + "\nnothing was pushed");
        }
        refs.stream().skip(1).forEach(other -> remote.git().run("update-ref", other, refs.getFirst()));
    }

    private GitWork.Result sign(String name, String commit, String message) {
        List<String> settings = new ArrayList<>(List.of("-c", "gpg.format=ssh"));
        key.ifPresent(it -> settings.addAll(List.of("-c", "user.signingkey=" + it)));
        // Git requires a tagger, which the verifier ignores.
        if (!remote.git().succeeds("var", "GIT_COMMITTER_IDENT")) {
            settings.addAll(List.of("-c", "user.name=" + person, "-c", "user.email=" + person + "@holdpoint.invalid"));
        }
        // In a file, because a command line of Windows is too short for the statement of many plans.
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            Path file = Files.writeString(folder.path().resolve("message"), message);
            return git(settings, List.of("tag", "-f", "-s", "--cleanup=verbatim", "-F", file.toString(), name, commit));
        } catch (IOException e) {
            throw new Stalled("cannot write a temporary file for git; check the free space: " + e.getMessage(), e);
        }
    }

    private Optional<String> objection(String ref, Function<SignedTag, Optional<String>> check) {
        try {
            return remote.local()
                    .tag(ref)
                    .map(raw -> check.apply(new SignedTag(ref, raw)))
                    .orElse(Optional.of("it is no annotated tag"));
        } catch (Clone.Odd e) {
            return Optional.of(e.getMessage());
        }
    }

    private void push(List<String> refs, List<String> names) {
        String ref = refs.getFirst();
        String line = remote.git().value("rev-parse", ref) + "\t" + ref;
        GitWork.Result pushed =
                git(List.of("push", "-q", refs.size() == 1 ? "--no-atomic" : "--atomic", remote.name()), refs);
        if (pushed.exit() == 0) {
            return;
        }
        // The tag may have arrived although the answer was lost.
        GitWork.Result there = remote.git().attempt("ls-remote", remote.name(), ref);
        if (there.output().lines().anyMatch(line::equals)) {
            return;
        }
        String why = "git could not push your signature: " + pushed.said() + "\n"
                + (git(List.of("tag", "-d"), names).exit() == 0
                        ? "Its tag is deleted again."
                        : "Its tag could not be deleted; run `git tag -d " + String.join(" ", names) + "`.")
                + (there.exit() == 0
                        ? ""
                        : " It may have arrived all the same; check with `git ls-remote " + ShellWord.of(remote.name())
                                + " " + ref + "`.");
        throw pushed.exit() == REJECTED ? new Stalled(why) : new Unavailable(why);
    }

    private GitWork.Result git(List<String> first, List<String> rest) {
        return remote.git().attempt(Stream.concat(first.stream(), rest.stream()).toArray(String[]::new));
    }
}
