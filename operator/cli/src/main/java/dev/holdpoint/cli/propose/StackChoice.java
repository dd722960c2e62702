package dev.holdpoint.cli.propose;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.check.StackCheckout;
import dev.holdpoint.core.change.EditScope;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.review.scan.StackScope;
import dev.holdpoint.review.text.Sentences;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the repository of a checkout, and the stack that its edits belong to. */
final class StackChoice {
    private StackChoice() {}

    /** A repository, and the name of the checkout's remote for it. */
    record Origin(ChangeRepository repository, String remote) {
        String base() {
            return remote + "/" + repository.getSpec().baseBranch;
        }
    }

    /** Compares only the paths of URLs, because a server's SSH and HTTPS host names can differ. */
    static Origin origin(List<ChangeRepository> repositories, Map<String, String> remotes) {
        return remotes.entrySet().stream()
                .sorted(Comparator.comparing(remote -> !remote.getKey().equals("origin")))
                .flatMap(remote -> repositories.stream()
                        .filter(repository -> path(repository.getSpec().url).equals(path(remote.getValue())))
                        .map(repository -> new Origin(repository, remote.getKey())))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        Exit.BAD_INPUT,
                        "no remote of this checkout is a repository that Holdpoint serves; it has "
                                + Sentences.visible(repositories.stream()
                                        .map(it -> it.getSpec().url)
                                        .toList()
                                        .toString())));
    }

    private static String path(String url) {
        return url.replaceFirst("^([a-z+]+://[^/]*|[^/]*:)", "")
                .replaceAll("^/+|(\\.git)?/*$", "")
                .toLowerCase(Locale.ROOT);
    }

    static EditScope scope(InfrastructureStack stack) {
        return StackScope.signed(stack.getSpec());
    }

    /** The edited files that a change to this stack can contain. */
    static List<String> editable(
            InfrastructureStack stack, List<InfrastructureStack> all, Path root, Collection<String> edited) {
        EditScope scope = new StackCheckout(root, stack.getSpec()).scope(edited);
        return edited.stream()
                .filter(path -> RepoPath.problem(path).isEmpty() && scope.contains(new RepoPath(path)))
                .filter(path -> all.stream()
                        .noneMatch(other -> scope.belongsTo(scope(other).stackPath(), path)))
                .toList();
    }

    static InfrastructureStack named(List<InfrastructureStack> stacks, String name) {
        return stacks.stream()
                .filter(stack -> stack.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new UserError(
                        Exit.BAD_INPUT,
                        "this repository has no stack " + Sentences.visible(name) + "; it has " + names(stacks)));
    }

    /** The operator plans the other stacks that use a shared file along with the one that the change names. An observing one would leave those out that Holdpoint applies. */
    static InfrastructureStack of(List<InfrastructureStack> stacks, Path root, Set<String> edited) {
        Map<InfrastructureStack, List<String>> affected = new LinkedHashMap<>();
        for (InfrastructureStack stack : stacks) {
            List<String> own = editable(stack, stacks, root, edited);
            if (!own.isEmpty() && new StackCheckout(root, stack.getSpec()).usesAny(own)) {
                affected.put(stack, own);
            }
        }
        if (affected.isEmpty()) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    "no stack uses and may edit these files: "
                            + Sentences.visible(
                                    String.join(", ", edited.stream().limit(5).toList()))
                            + ". A shared folder must be in the stack's sharedPaths.");
        }
        Set<String> all = affected.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        return affected.keySet().stream()
                .filter(stack -> affected.get(stack).size() == all.size())
                .min(Comparator.comparing(stack -> stack.getSpec().observes()))
                .orElseThrow(() -> new UserError(
                        Exit.BAD_INPUT,
                        "the edits belong to several stacks: " + names(affected.keySet())
                                + ". Propose them one at a time, with --stack."));
    }

    private static String names(Collection<InfrastructureStack> stacks) {
        return stacks.stream().map(stack -> stack.getMetadata().getName()).collect(Collectors.joining(", "));
    }
}
