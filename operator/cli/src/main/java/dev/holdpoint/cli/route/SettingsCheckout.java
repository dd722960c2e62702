package dev.holdpoint.cli.route;

import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.settings.SettingsTree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.CommitStyle;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.settings.proposal.SettingsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A temporary copy of one commit's settings. The user's files and index stay as they are. */
final class SettingsCheckout implements AutoCloseable {
    final SettingsFiles files;
    final SettingsTree tree;

    private final TemporaryFolder temporary = TemporaryFolder.create();
    private final LedgerSettings ledger;
    private final String parent;

    SettingsCheckout(LedgerSettings ledger, String parent) {
        this.ledger = ledger;
        this.parent = parent;
        List<TreeEntry> entries = ledger.remote().local().tree(parent, ledger.folder());
        files = SettingsFiles.read(ledger.folder(), entries);
        Set<String> valid = files.documents().values().stream()
                .map(SettingsFiles.Located::path)
                .collect(Collectors.toSet());
        tree = new SettingsTree(
                temporary.path().resolve(ledger.folder()),
                entries.stream()
                        .filter(it -> valid.contains(it.rawPath()))
                        .map(this::write)
                        .toList(),
                ledger.inForce().people());
    }

    private Path write(TreeEntry entry) {
        Path file = temporary.path().resolve(entry.rawPath());
        try {
            Files.createDirectories(file.getParent());
            return Files.write(file, entry.content());
        } catch (IOException e) {
            throw new Stalled("cannot write a temporary file; check the free space: " + e.getMessage(), e);
        }
    }

    /** A file's path in the repository. */
    String pathOf(Path file) {
        return LocalPaths.withSlashes(temporary.path().relativize(file));
    }

    /** The folder with the edits so far. */
    SettingsFiles edited() {
        return ledger.files(writeTree());
    }

    private String writeTree() {
        Path index = temporary.path().resolve("index");
        GitWork git = new GitWork(ledger.remote().local().folder(), Map.of("GIT_INDEX_FILE", index.toString()));
        git.run("read-tree", parent);
        for (Path file : tree.touched()) {
            git.run(
                    "update-index",
                    "--add",
                    "--cacheinfo",
                    "100644," + git.value("hash-object", "-w", "--no-filters", file.toString()) + "," + pathOf(file));
        }
        return git.value("write-tree");
    }

    /** Commits the edits in the user's name, and signed if their other commits are. */
    String commit(String subject) {
        GitWork git = ledger.remote().git();
        boolean signs = git.attempt("config", "--type=bool", "commit.gpgSign")
                .output()
                .strip()
                .equals("true");
        GitWork.Result made = git.attempt(
                "commit-tree",
                signs ? "-S" : "--no-gpg-sign",
                "-p",
                parent,
                "-m",
                CommitStyle.of(ledger.repository()).prefix().map(it -> it + " ").orElse("") + subject,
                writeTree());
        if (made.exit() != 0) {
            throw UserError.badInput("git cannot commit, so nothing was pushed: " + made.said());
        }
        return made.output().strip();
    }

    @Override
    public void close() {
        temporary.close();
    }
}
