package dev.holdpoint.cli.adopt;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.ports.Stalled;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts that Git knows about a checkout.
 *
 * @param head empty if the folder is not the root of a checkout with a commit
 * @param ignored files and folders, from the root
 * @param notes for the person who will sign the baseline
 */
public record CheckoutStatus(Optional<String> head, Set<String> ignored, List<String> notes) {
    private static final String NO_BASELINE =
            " The stacks have no capabilities.baseline, so a person must allow each first plan.";

    /** Uses only commands that start no hook, filter or file system monitor of the repository. */
    public static CheckoutStatus of(Path root) {
        if (!Files.exists(root.resolve(".git"))) {
            return without(Set.of(), root + " is not the root of a Git checkout; paths in the stacks start there.");
        }
        GitWork git = new GitWork(root);
        try {
            GitWork.Result ignored = git.attempt(
                    "-c",
                    "core.fsmonitor=false",
                    "ls-files",
                    "-z",
                    "--others",
                    "--ignored",
                    "--exclude-standard",
                    "--directory");
            if (ignored.exit() != 0) {
                return without(
                        Set.of(),
                        "Git cannot read the checkout: "
                                + ignored.errors().lines().findFirst().orElse("") + ".");
            }
            Set<String> paths = Stream.of(ignored.output().split("\0", -1))
                    .filter(path -> !path.isEmpty())
                    .map(path -> path.replaceFirst("/$", ""))
                    .collect(Collectors.toSet());
            String head = git.attempt("rev-parse", "--verify", "--quiet", "HEAD")
                    .output()
                    .strip();
            if (!head.matches("[0-9a-f]{40}")) {
                return without(paths, "The checkout has no SHA-1 commit.");
            }
            String branch = git.attempt("symbolic-ref", "--short", "--quiet", "HEAD")
                    .output()
                    .strip();
            return new CheckoutStatus(
                    Optional.of(head),
                    paths,
                    List.of(
                            "The baseline is " + head.substring(0, 12)
                                    + (branch.isEmpty() ? "" : " (" + branch + ")")
                                    + ". Its programs and network reads will run without asking, so it must be a reviewed commit of the base branch."));
        } catch (Stalled e) {
            return without(Set.of(), "Git is not installed.");
        }
    }

    /** The local states and variable files of the checkout that contains a folder; empty if there is none. */
    public static Optional<UntrackedFiles> workingCopy(Path folder) {
        GitWork.Result top = new GitWork(folder).attempt("rev-parse", "--show-toplevel");
        if (top.exit() != 0) {
            return Optional.empty();
        }
        Path root = Path.of(top.output().replaceFirst("\n$", ""));
        GitWork.Result listed = new GitWork(root)
                .attempt(
                        "-c",
                        "core.fsmonitor=false",
                        "ls-files",
                        "-z",
                        "--others",
                        "--exclude=.terraform",
                        "--exclude=.terragrunt-cache",
                        "--exclude=node_modules",
                        "--",
                        "*.tfvars",
                        "*.tfvars.json",
                        "*.tfstate");
        if (listed.exit() != 0) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    "Git cannot list the files of " + root + ": "
                            + listed.errors().strip());
        }
        return Optional.of(new UntrackedFiles(
                root,
                Stream.of(listed.output().split("\0", -1))
                        .filter(path -> Files.isRegularFile(root.resolve(path)))
                        .collect(Collectors.toCollection(TreeSet::new))));
    }

    private static CheckoutStatus without(Set<String> ignored, String why) {
        return new CheckoutStatus(Optional.empty(), ignored, List.of(why + NO_BASELINE));
    }
}
