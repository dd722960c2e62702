package dev.holdpoint.cli.route;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.cli.clone.LastApply;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.InputPaths;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.settings.proposal.SettingsEdit;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Shows the code that a new baseline or reviewed commit lets run without anybody's permission. */
record TrustedCode(LedgerSettings ledger, UserTerminal terminal) {
    void show(SettingsEdit edit) {
        if (edit.before().orElse(null) instanceof InfrastructureStack old
                && (edit.changes("path") || edit.changes("movedFrom"))) {
            Stream.of(
                            lastApplied(edit.name()),
                            Optional.ofNullable(edit.is("capabilities/baseline").textValue()),
                            Optional.of(ledger.base()))
                    .flatMap(it -> it.flatMap(ledger.remote().local()::commit).stream())
                    .flatMap(commit -> gained(commit, old.getSpec(), ((InfrastructureStack) edit.after()).getSpec()))
                    .distinct()
                    .forEach(text -> text.lines().forEach(terminal::say));
        }
        for (String field : List.of("capabilities/baseline", "reviewedCommit")) {
            if (edit.after() instanceof InfrastructureStack stack
                    && edit.changes(field)
                    && edit.is(field).isTextual()) {
                show(edit, stack.getSpec(), edit.is(field).asText());
            }
        }
    }

    private void show(SettingsEdit edit, StackSpec stack, String commit) {
        Clone clone = ledger.remote().local();
        GitWork git = clone.git();
        if (!git.succeeds("merge-base", "--is-ancestor", commit, ledger.base())) {
            throw UserError.badInputLine("the stack " + edit.name() + " would trust the commit " + commit
                    + ", which this clone does not have on " + ledger.repository().baseBranch
                    + "; name a merged commit");
        }
        String known = lastApplied(edit.name())
                .or(() -> Optional.ofNullable(edit.was("capabilities/baseline").textValue()))
                .flatMap(clone::commit)
                .orElseGet(() -> git.value("hash-object", "-t", "tree", "--stdin"));
        InputPaths inputs =
                StaticScan.inputs(path -> clone.tree(commit, path), stack).paths();
        List<String> files = Stream.of(git.run("-C", top(git), "diff-tree", "-r", "-z", "--name-only", known, commit)
                        .split("\0"))
                .filter(path -> !path.isEmpty() && inputs.contains(path))
                .toList();
        terminal.say("");
        terminal.say("The stack " + edit.name() + " will trust the commit " + commit
                + (files.isEmpty()
                        ? ", which has no new code for it."
                        : ". This code may then run in plans without permission:"));
        files.forEach(file -> git.run("diff-tree", "-p", "--text", known, commit, "--", ":(top,literal)" + file)
                .lines()
                .forEach(line -> terminal.say("  " + line.replace("\t", "    "))));
    }

    /** A trusted commit may have other code in the stack's new folder. */
    private Stream<String> gained(String commit, StackSpec old, StackSpec next) {
        Set<String> known = Set.copyOf(texts(commit, old).values());
        return texts(commit, next).entrySet().stream()
                .filter(it -> !known.contains(it.getValue()))
                .map(it -> "\nWith the new folder, this may run in plans without permission: " + it.getKey() + "\n"
                        + it.getValue().indent(2));
    }

    private Map<RepoPath, String> texts(String commit, StackSpec stack) {
        Map<RepoPath, String> texts = new TreeMap<>();
        if (StaticScan.inputs(path -> ledger.remote().local().tree(commit, path), stack)
                        .tree()
                instanceof Tree.Reading.Sound(var tree)) {
            tree.files().forEach((path, file) -> texts.put(path, new String(file, StandardCharsets.UTF_8)));
        }
        return texts;
    }

    private static String top(GitWork git) {
        return git.value("rev-parse", "--show-toplevel");
    }

    private Optional<String> lastApplied(String stack) {
        return LastApply.of(ledger.history(), stack).commit();
    }
}
