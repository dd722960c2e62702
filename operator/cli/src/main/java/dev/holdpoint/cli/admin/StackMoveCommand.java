package dev.holdpoint.cli.admin;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.route.DraftCommand;
import dev.holdpoint.cli.route.PullRequestRoute;
import dev.holdpoint.cli.route.RouteOptions;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.MovedRoot;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stack move}: drafts that edit of the settings. */
@Command(
        name = "move",
        abbreviateSynopsis = true,
        description = {
            "Opens a pull request that gives a stack another folder, with the same state and guards. Rename the folder in an ordinary pull request, which is planned once this is in force.",
            RouteOptions.EXIT
        })
public final class StackMoveCommand extends DraftCommand {
    @Parameters(index = "0", paramLabel = "STACK", description = "name of the stack")
    private String name;

    @Parameters(index = "1", paramLabel = "FOLDER", description = "the new folder, from the repository's root")
    private String folder;

    public StackMoveCommand() {}

    public StackMoveCommand(UserSession user) {
        super(user);
    }

    @Override
    protected String draft(PullRequestRoute route) {
        InfrastructureStack stack = next(route, InfrastructureStack.class, name);
        StackSpec spec = stack.getSpec();
        String from = Objects.requireNonNullElse(spec.path, "");
        String to = folder.replace('\\', '/').replaceAll("^\\.(/|$)|/+$", "");
        if (!to.isEmpty() && !RepoPath.problem(to).isEmpty()) {
            throw UserError.badInputLine(
                    folder + ": " + RepoPath.problem(to) + "; give a folder from the repository's root");
        }
        if (!from.equals(to)) {
            // After a move whose rename was never merged, the files are still in the folder before it.
            boolean there = spec.movedFrom == null
                    || MovedRoot.hasRoot(
                            route.ledger().remote().local().tree(route.ledger().base(), from), from);
            spec.movedFrom = there ? from : spec.movedFrom;
            spec.path = to;
            spec.varFiles = mapped(
                    spec.varFiles,
                    file -> file.startsWith("../")
                            ? LocalPaths.withSlashes(
                                    Path.of(to).relativize(Path.of(from, file).normalize()))
                            : file);
            if (spec.capabilities != null) {
                spec.capabilities.inputs = mapped(
                        spec.capabilities.inputs,
                        path -> !from.isEmpty() && RepoPath.isWithin(path, from)
                                ? (to + path.substring(from.length())).replaceFirst("^/", "")
                                : path);
            }
        }
        route.editor(stack);
        return "Move the stack " + name + " to " + folder;
    }

    private static List<String> mapped(List<String> paths, UnaryOperator<String> move) {
        return paths == null ? null : paths.stream().map(move).toList();
    }
}
