package dev.holdpoint.cli.route;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.cli.clone.TreeWriter;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.SettingsTree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.settings.TextEncoding;
import dev.holdpoint.settings.proposal.SettingsFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** One commit's settings, in memory. The user's files and index stay as they are. */
final class SettingsCheckout {
    final SettingsFiles files;
    final SettingsTree tree;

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
                Path.of(ledger.folder()),
                entries.stream()
                        .filter(it -> valid.contains(it.rawPath()))
                        .map(it -> SettingsBuffer.of(
                                Path.of(it.rawPath()),
                                TextEncoding.decode(it.content()).orThrow()))
                        .toList(),
                ledger.inForce().people());
    }

    /** The folder with the edits so far. */
    SettingsFiles edited() {
        return ledger.files(writeTree());
    }

    private String writeTree() {
        return new TreeWriter(ledger.remote().git())
                .write(
                        Optional.of(parent),
                        tree.touched().stream().collect(Collectors.toMap(SettingsBuffer::file, SettingsBuffer::text)));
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
}
