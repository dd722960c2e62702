package dev.holdpoint.cli.init;

import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.core.change.RefNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A shallow clone of the base branch. The user's own checkout may have edits that nobody reviewed. */
final class BaseCheckout {
    private BaseCheckout() {}

    /** @param login {@code USER:TOKEN}; empty to use the user's own Git credentials */
    static Path cloneInto(TemporaryFolder folder, RepositorySpec repository, Optional<String> login) {
        // The stack of a root module at the top of the repository is named after this folder.
        String name = repository.url.replaceFirst("(\\.git)?/?$", "").replaceFirst(".*/", "");
        Path target = folder.path().resolve("clone").resolve(name.matches("\\w[-\\w.]*") ? name : ForgeSite.REPOSITORY);

        git(
                folder,
                repository,
                login,
                "clone the branch " + repository.baseBranch + " of",
                "clone",
                "--quiet",
                "--depth=1",
                "--no-tags",
                "--branch=" + repository.baseBranch,
                "--",
                repository.url,
                target.toString());
        return target;
    }

    /** Whether an installation has written its ledger to the repository. */
    static boolean hasLedger(RepositorySpec repository, Optional<String> login) {
        String ref = RefNames.LEDGER;
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            return git(folder, repository, login, "read", "ls-remote", "--heads", repository.url, ref)
                    .lines()
                    .anyMatch(line -> line.endsWith("\t" + ref));
        }
    }

    static String git(
            TemporaryFolder folder,
            RepositorySpec repository,
            Optional<String> login,
            String action,
            String... command) {
        Map<String, String> environment = new HashMap<>(Map.of("GIT_LFS_SKIP_SMUDGE", "1", "GIT_TERMINAL_PROMPT", "0"));
        List<String> words = new ArrayList<>(List.of(
                "-c",
                "core.autocrlf=false",
                "-c",
                "core.hooksPath=/dev/null",
                "-c",
                "http.lowSpeedLimit=1",
                "-c",
                "http.lowSpeedTime=60"));
        if (repository.caBundle != null) {
            environment.put("GIT_SSL_CAINFO", write(folder.path().resolve("ca.pem"), repository.caBundle));
        }
        login.ifPresent(it -> {
            // Other users can read a process's arguments, but not its environment.
            environment.putAll(Map.of(
                    "GIT_CONFIG_COUNT",
                    "1",
                    "GIT_CONFIG_KEY_0",
                    "http." + repository.url + ".extraHeader",
                    "GIT_CONFIG_VALUE_0",
                    "Authorization: Basic " + Base64.getEncoder().encodeToString(it.getBytes(StandardCharsets.UTF_8)),
                    "GIT_ASKPASS",
                    ""));
            words.addAll(List.of("-c", "credential.helper=", "-c", "http.followRedirects=false"));
        });
        words.addAll(List.of(command));
        GitWork.Result result = new GitWork(folder.path(), environment).attempt(words.toArray(String[]::new));
        if (result.exit() != 0) {
            String said = result.said().lines().reduce((first, last) -> last).orElse("");
            throw UserError.badInputLine(
                    "cannot " + action + " " + repository.url + " (" + said + "); check that it exists and that "
                            + (login.isPresent()
                                    ? "the reader's token can read it"
                                    : "your Git login can read it, or pass --repo and set HOLDPOINT_READER_TOKEN, or pass --checkout DIR"));
        }
        return result.output();
    }

    private static String write(Path file, String text) {
        try {
            return Files.writeString(file, text).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
