package dev.holdpoint.cli.clone;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.review.text.Sentences;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Option;

/** Selects the user's clone, and reads the whole ledger from it. */
public final class CloneOptions {
    private static final String ORIGIN = "origin";

    @Option(names = "--repo", paramLabel = "DIR", description = "your clone (default: this folder)")
    private Path folder;

    @Option(names = "--remote", description = "the remote whose ledger branch is read (default: ${DEFAULT-VALUE})")
    private String remote = ORIGIN;

    /** The options that were given, each after a space, for a printed command. */
    public String flags() {
        return (isGiven() ? " --repo " + ShellWord.of(folder) : "") + remoteFlag();
    }

    /** The same for a command that runs in the clone. */
    public String remoteFlag() {
        return remote.equals(ORIGIN) ? "" : " --remote " + ShellWord.of(remote);
    }

    /** Whether the user named a folder. */
    public boolean isGiven() {
        return folder != null;
    }

    /** @param otherwise a sentence for the user, in case the remote does not answer */
    public void fetchLedger(String otherwise) {
        // A pattern, so that a missing branch is not an error of the fetch.
        GitWork.Result fetched = local().git()
                .fetch(remote, "+" + RefNames.LEDGER + "*:refs/remotes/" + remote + "/" + RefNames.LEDGER_BRANCH + "*");
        if (fetched.exit() != 0) {
            throw UserError.unavailable("cannot fetch the ledger from " + Sentences.visible(remote) + " ("
                    + Sentences.visible(fetched.said().lines().findFirst().orElse("")) + "). " + otherwise);
        }
    }

    /** Whether the clone has a commit, after fetching all branches if it lacked it. A squash leaves an applied commit out of the base branch. */
    public boolean obtain(String commit, boolean offline) {
        GitWork git = local().git();
        BooleanSupplier isHere = () -> git.succeeds("cat-file", "-e", commit + "^{commit}");
        if (!offline && !isHere.getAsBoolean()) {
            git.fetch(remote, "+refs/heads/*:refs/remotes/" + remote + "/*");
        }
        return isHere.getAsBoolean();
    }

    /**
     * The ledger as last fetched, verified as by {@code holdpoint verify}.
     *
     * @param root the first roster's fingerprint
     */
    public History ledger(Optional<Sha256> root) {
        Clone clone = local();
        String commit = clone.ledger(remote)
                .orElseThrow(
                        () -> UserError.badInput("the clone in " + clone.folder() + " has no branch holdpoint-ledger."
                                + " Use a clone of the repository for which Holdpoint is installed."));
        return FetchedLedger.verified(clone, commit, root).history();
    }

    /** The clone and its remote; empty if the folder is no clone with that remote. */
    public Optional<ChangeRemote> remote(UserSession user) {
        return Optional.of(new ChangeRemote(new Clone(folder(), user.environment()), remote))
                .filter(it -> it.git().succeeds("remote", "get-url", remote));
    }

    public Path folder() {
        return (folder == null ? Path.of(".") : folder).toAbsolutePath().normalize();
    }

    private Clone local() {
        Clone clone = new Clone(folder());
        if (!clone.git().succeeds("rev-parse", "--git-dir")) {
            throw UserError.badInput(clone.folder() + " is not a clone. Go to yours, or name it with --repo.");
        }
        return clone;
    }
}
