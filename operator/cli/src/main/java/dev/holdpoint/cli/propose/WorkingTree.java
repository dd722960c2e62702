package dev.holdpoint.cli.propose;

import dev.holdpoint.api.EditOperation;
import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.review.text.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The edits of a Git checkout, committed or not, since it left the base branch. */
final class WorkingTree {
    /** A new file of another kind may be a credential that was saved in the checkout, so it counts only after {@code git add}. */
    private static final java.util.regex.Pattern CONFIGURATION = java.util.regex.Pattern.compile(
            ".*\\.(tf|tofu|tf\\.json|tofu\\.json|tftpl|cdk-template\\.json)|(.*/)?terragrunt\\.hcl");

    /** Ends the key of a branch's changes that a later proposal has followed. */
    private static final String EARLIER = ".earlier";

    private final Path root;
    private final GitWork git;

    private WorkingTree(Path root) {
        this.root = root;
        this.git = new GitWork(root);
    }

    static WorkingTree around(Path folder) {
        GitWork.Result top = new GitWork(folder).attempt("rev-parse", "--show-toplevel");
        if (top.exit() != 0) {
            throw UserError.badInput(folder.toAbsolutePath().normalize()
                    + " is not in a Git checkout; run this in a clone of the repository, or name one with -C");
        }
        return new WorkingTree(Path.of(top.output().strip()));
    }

    Path root() {
        return root;
    }

    /** Updates the remote's copy of a branch without asking for a password. Returns Git's reason if that fails. */
    Optional<String> fetch(String remote, String branch) {
        GitWork.Result result = new GitWork(root, Map.of("GIT_TERMINAL_PROMPT", "0"))
                .fetch(remote, "+" + RefNames.HEADS + branch + ":refs/remotes/" + remote + "/" + branch);
        return result.exit() == 0
                ? Optional.empty()
                : Optional.of(result.errors().lines().findFirst().orElse("exit " + result.exit()));
    }

    /** The fetch URLs by the remotes' names. */
    Map<String, String> remotes() {
        Map<String, String> urls = new TreeMap<>();
        git.run("remote").lines().forEach(name -> urls.put(name, git.value("remote", "get-url", "--", name)));
        return urls;
    }

    /**
     * @param operations by path
     * @param untracked new files that are left out
     * @param outdated edited files that the base branch has changed since, as it was last fetched
     */
    record Edits(SortedMap<String, EditOperation> operations, List<String> untracked, Set<String> outdated) {}

    /** @param base a revision, such as {@code origin/main} */
    Edits since(String base) {
        GitWork.Result tip = git.attempt("rev-parse", "--verify", "--quiet", "--end-of-options", base + "^{commit}");
        GitWork.Result fork =
                tip.exit() == 0 ? git.attempt("merge-base", "HEAD", tip.output().strip()) : tip;
        if (fork.exit() != 0) {
            throw UserError.badInput("the checkout has no commit in common with " + base
                    + "; run `git fetch`, or name the base branch with --base");
        }
        String from = fork.output().strip();
        SortedMap<String, EditOperation> operations = new TreeMap<>();
        List<String> words = words(git.run("diff", "--name-status", "--no-renames", "-z", from, "--"));
        for (int i = 0; i < words.size(); i += 2) {
            operations.put(
                    words.get(i + 1),
                    switch (words.get(i)) {
                        case "A" -> EditOperation.Create;
                        case "D" -> EditOperation.Delete;
                        default -> EditOperation.Replace;
                    });
        }
        List<String> unmerged = words(git.run("diff", "--name-only", "--diff-filter=U", "-z"));
        if (!unmerged.isEmpty()) {
            throw UserError.badInput(
                    Sentences.visible(unmerged.getFirst()) + " has a merge conflict; resolve it first");
        }
        List<String> untracked = new ArrayList<>();
        for (String path : words(git.run("ls-files", "--others", "--exclude-standard", "-z"))) {
            // Downloaded modules are not the user's edits.
            if (("/" + path).matches(".*/\\.(terraform|terragrunt-cache)/.*")) {
                continue;
            }
            if (CONFIGURATION.matcher(path).matches()) {
                operations.merge(path, EditOperation.Create, (deleted, created) -> EditOperation.Replace);
            } else {
                untracked.add(path);
            }
        }
        Set<String> outdated = new TreeSet<>(words(git.run(
                "diff", "--name-only", "--no-renames", "-z", from, tip.output().strip(), "--")));
        outdated.retainAll(operations.keySet());
        // The edits of an applied change stay in the checkout until the next pull.
        Set<String> merged = outdated.stream()
                .filter(path -> isSameIn(tip.output().strip(), path))
                .collect(Collectors.toSet());
        operations.keySet().removeAll(merged);
        outdated.removeAll(merged);
        return new Edits(operations, untracked, outdated);
    }

    /** The last commit of a branch that the checkout has; empty if that branch was never fetched. */
    Optional<String> forkFrom(String branch) {
        return git.find("merge-base", "--end-of-options", "HEAD", branch);
    }

    /** Whether a commit follows another, with these files unchanged. */
    boolean isUnchanged(String from, String to, List<String> paths) {
        return contains(to, from)
                && Collections.disjoint(
                        paths, words(git.run("diff", "--name-only", "--no-renames", "-z", from, to, "--")));
    }

    /** A file of a revision; empty if it has none. */
    Optional<byte[]> contentAt(String revision, String path) {
        GitWork.Result blob =
                git.attempt("rev-parse", "--verify", "--quiet", "--end-of-options", revision + ":" + path);
        return blob.exit() == 0
                ? Optional.of(git.bytes("cat-file", "-p", blob.output().strip()))
                : Optional.empty();
    }

    boolean isSameIn(String commit, String path) {
        GitWork.Result stored = git.attempt("rev-parse", "--verify", "--quiet", commit + ":" + path);
        return stored.exit() == 0
                ? Files.isRegularFile(root.resolve(path), LinkOption.NOFOLLOW_LINKS)
                        && stored.output().strip().equals(git.value("hash-object", "--", path))
                : Files.notExists(root.resolve(path), LinkOption.NOFOLLOW_LINKS);
    }

    /** The file as Git would commit it, so that line endings follow the repository's attributes. */
    byte[] content(String path, long limit) {
        Path file = root.resolve(path);
        try {
            if (!Files.isRegularFile(file, java.nio.file.LinkOption.NOFOLLOW_LINKS)) {
                throw UserError.badInput(
                        Sentences.visible(path) + " is a link or a submodule, which a change cannot edit");
            }
            if (Files.size(file) > limit) {
                throw Proposal.tooLarge();
            }
        } catch (IOException e) {
            throw UserError.badInput("cannot read " + file + ": " + e.getMessage());
        }
        return git.bytes("cat-file", "blob", git.value("hash-object", "-w", "--", path));
    }

    /** The same; empty if there is no such regular file. */
    Optional<byte[]> find(String path) {
        return Files.isRegularFile(root.resolve(path), LinkOption.NOFOLLOW_LINKS)
                ? Optional.of(content(path, Long.MAX_VALUE))
                : Optional.empty();
    }

    /** False also if the checkout lacks one of the two. */
    boolean contains(String revision, String commit) {
        return git.succeeds("merge-base", "--is-ancestor", "--end-of-options", commit, revision);
    }

    /** Git's merge of three texts; empty if they conflict or are binary. */
    Optional<byte[]> mergeText(byte[] ancestor, byte[] ours, byte[] theirs) {
        try (TemporaryFolder folder = TemporaryFolder.create()) {
            Path result = Files.write(folder.path().resolve("ours"), ours);
            return git.succeeds(
                            "merge-file",
                            "-q",
                            result.toString(),
                            Files.write(folder.path().resolve("ancestor"), ancestor)
                                    .toString(),
                            Files.write(folder.path().resolve("theirs"), theirs).toString())
                    ? Optional.of(Files.readAllBytes(result))
                    : Optional.empty();
        } catch (IOException e) {
            throw UserError.unavailable("cannot use the temporary folder: " + e.getMessage());
        }
    }

    /** The change that was last proposed for this stack from the current branch. */
    Optional<String> proposed(String stack) {
        return Optional.of(git.attempt("config", "--local", "--get", key(stack))
                        .output()
                        .strip())
                .filter(name -> !name.isEmpty());
    }

    void remember(String stack, String change) {
        proposed(stack)
                .filter(earlier -> !earlier.equals(change))
                .ifPresent(earlier -> git.run("config", "--local", "--add", section() + EARLIER, earlier));
        git.run("config", "--local", key(stack), change);
    }

    /** The changes that were proposed from the current branch, for any stack, and are not forgotten. */
    List<String> allProposed() {
        String section = section();
        return words(git.attempt("config", "--local", "-z", "--get-regexp", "^holdpoint[.]")
                        .output())
                .stream()
                .filter(entry -> entry.startsWith(section))
                .map(entry -> entry.substring(entry.indexOf('\n') + 1))
                .distinct()
                .toList();
    }

    /** A stack's last change stays, because the next proposal may revise it. */
    void forget(String change) {
        git.attempt("config", "--local", "--unset-all", section() + EARLIER, "^" + change.replace(".", "[.]") + "$");
    }

    private String key(String stack) {
        return section() + stack + ".change";
    }

    private String section() {
        return "holdpoint." + git.value("rev-parse", "--abbrev-ref", "HEAD") + ":";
    }

    private static List<String> words(String separated) {
        return Stream.of(separated.split("\0", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
