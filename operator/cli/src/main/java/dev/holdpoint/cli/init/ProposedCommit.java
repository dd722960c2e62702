package dev.holdpoint.cli.init;

import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.Adoption;
import dev.holdpoint.cli.folder.InstallFolder;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commit that {@code --commit} names, whose root modules are not on the base branch yet.
 *
 * @param folders those in which it adds a file
 */
record ProposedCommit(Set<String> folders) {
    /** @param isWritten whether the folder has an installation's settings */
    static void check(InitOptions options, InstallFolder folder, boolean isWritten) {
        if (options.commit == null) {
            return;
        }
        if (!options.commit.matches("[0-9a-f]{40}")) {
            throw UserError.badInput(
                    "--commit takes all 40 digits of a commit; copy the command from Holdpoint's comment");
        }
        if (options.checkout != null) {
            throw UserError.badInput(
                    "--commit reads from the forge, so leave out --checkout; set HOLDPOINT_READER_TOKEN if Git has no HTTPS login");
        }
        if (!isWritten) {
            throw UserError.badInputLine(
                    "--commit adds stacks to the folder that init wrote, which has values.yaml and settings. "
                            + folder.root().toAbsolutePath().normalize()
                            + " is not that folder; change to it and run this again");
        }
    }

    /** Switches a clone of the base branch to the commit. */
    static ProposedCommit checkOut(
            TemporaryFolder folder, Path clone, RepositorySpec repository, Optional<String> login, String commit) {
        String action = "read the commit " + commit + " of";
        String at = clone.toString();
        BaseCheckout.git(folder, repository, login, action, "-C", at, "fetch", "--depth=1", "origin", commit);
        String added = BaseCheckout.git(
                folder,
                repository,
                login,
                action,
                "-C",
                at,
                "diff-tree",
                "-r",
                "-z",
                "--name-only",
                "--diff-filter=A",
                "HEAD",
                commit);
        BaseCheckout.git(folder, repository, login, action, "-C", at, "checkout", "--detach", commit);
        return new ProposedCommit(Stream.of(added.split("\0"))
                .filter(path -> !path.isEmpty())
                .map(path -> path.substring(0, Math.max(0, path.lastIndexOf('/'))))
                .collect(Collectors.toSet()));
    }

    /** The commit's author chose the providers and hosts in these files, so the signer sees them whole. */
    static void show(InitContext context, NewStacks stacks) {
        for (Adoption.DraftedStack draft : stacks.stacks()) {
            context.say("");
            draft.text().lines().filter(line -> !line.startsWith("#")).forEach(line -> context.say("  " + line));
        }
        context.warn(
                "These settings come from a commit that is not merged. Sign them only if you trust each provider and host: they are used before anyone approves a plan.");
    }
}
