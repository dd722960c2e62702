package dev.holdpoint.cli.clone;

import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.settings.audit.DecisionAudit;
import dev.holdpoint.settings.audit.LedgerProof;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Fetches a repository's ledger with the user's own Git login, and verifies it as {@code holdpoint verify} does. */
public final class FetchedLedger {
    private FetchedLedger() {}

    /**
     * @param url where this user reaches the repository
     * @param root the first roster's fingerprint
     * @return empty if the repository has no ledger
     * @throws UserError if it cannot be fetched, or does not verify
     */
    public static Optional<LedgerProof.Result.Sound> of(String url, RepositorySpec repository, Sha256 root) {
        return fetch(url, repository, RefNames.LEDGER, (clone, commit) -> verified(clone, commit, Optional.of(root)));
    }

    /** Reads the head of a branch, given by its full name, in a temporary clone; empty if there is no such branch. */
    public static <T> Optional<T> fetch(
            String url, RepositorySpec repository, String branch, BiFunction<Clone, String, T> read) {
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            Map<String, String> environment = new HashMap<>();
            if (repository.caBundle != null) {
                environment.put(
                        "GIT_SSL_CAINFO",
                        Files.writeString(folder.path().resolve("ca.pem"), repository.caBundle)
                                .toString());
            }
            GitWork git = new GitWork(folder.path(), environment);
            git.run("init", "--quiet", "--bare");
            // A pattern, so that a missing branch is not an error of the fetch.
            String refs = branch + "*";
            GitWork.Result fetched = git.fetch(url, refs + ":" + refs);
            if (fetched.exit() != 0) {
                throw UserError.unavailable("cannot fetch the ledger of " + repository.url + " with your Git login ("
                        + fetched.said().lines().findFirst().orElse("")
                        + "). If you reach the repository by another URL, pass --git-url.");
            }
            Clone clone = new Clone(folder.path());
            return clone.commit(branch).map(commit -> read.apply(clone, commit));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a temporary file", e);
        }
    }

    /**
     * The ledger at a commit of a clone.
     *
     * @throws UserError if it does not verify
     */
    public static LedgerProof.Result.Sound verified(Clone clone, String commit, Optional<Sha256> root) {
        try {
            return switch (new LedgerInClone(clone, commit).prove(new LedgerProof(root), Optional.empty())) {
                case LedgerProof.Result.Broken(var file, var why) -> throw broken(file, why);
                case LedgerProof.Result.Sound sound -> audited(sound);
            };
        } catch (Clone.Odd e) {
            throw broken(e.file(), e.getMessage());
        }
    }

    private static LedgerProof.Result.Sound audited(LedgerProof.Result.Sound sound) {
        List<DecisionAudit.Objection> objections = DecisionAudit.of(sound.history(), sound.settings());
        if (!objections.isEmpty()) {
            throw broken(
                    "entry " + objections.getFirst().entry(),
                    objections.getFirst().why());
        }
        return sound;
    }

    private static UserError broken(String where, String why) {
        return UserError.refused("the ledger does not verify at " + where + ": " + why
                + ". Check that the folder or fingerprint belongs to this"
                + " repository, and compare the branch holdpoint-ledger with an older clone.");
    }
}
