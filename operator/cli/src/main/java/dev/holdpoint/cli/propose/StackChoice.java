package dev.holdpoint.cli.propose;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.checkout.StackCheckout;
import dev.holdpoint.core.change.EditScope;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.RootFolders;
import dev.holdpoint.review.scan.StackScope;
import dev.holdpoint.review.text.Sentences;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
                .orElseThrow(() ->
                        UserError.badInput("no remote of this checkout is a repository that Holdpoint serves; it has "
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

    /** The edited files that a change to these stacks can contain. */
    static List<String> editable(
            List<InfrastructureStack> chosen, List<InfrastructureStack> all, Path root, Collection<String> edited) {
        return chosen.stream()
                .flatMap(stack -> editable(stack, all, root, edited).stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<String> editable(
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
                .orElseThrow(() -> UserError.badInput(
                        "this repository has no stack " + Sentences.visible(name) + "; it has " + names(stacks)));
    }

    /**
     * The stack that the change names, and then the others whose root modules it edits. The operator adds those that only use a shared
     * file. An observing stack would leave those out that Holdpoint applies.
     *
     * @param together whether the change can be planned for several stacks
     */
    static List<InfrastructureStack> of(
            List<InfrastructureStack> stacks, Path root, Set<String> edited, boolean together) {
        Map<InfrastructureStack, List<String>> affected = new LinkedHashMap<>();
        for (InfrastructureStack stack : stacks) {
            List<String> own = editable(stack, stacks, root, edited);
            if (!own.isEmpty() && new StackCheckout(root, stack.getSpec()).usesAny(own)) {
                affected.put(stack, own);
            }
        }
        if (affected.isEmpty()) {
            throw UserError.badInput("no stack uses and may edit these files: "
                    + Sentences.visible(
                            String.join(", ", edited.stream().limit(5).toList()))
                    + ". "
                    + newRootAdvice(stacks, root, edited)
                            .orElse("A shared folder must be in the stack's sharedPaths."));
        }
        Set<String> all = affected.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        return affected.keySet().stream()
                .filter(stack -> affected.get(stack).size() == all.size())
                .min(Comparator.comparing(stack -> stack.getSpec().observes()))
                .map(List::of)
                .or(() -> affected.keySet().stream()
                        .filter(any -> together)
                        .map(stack -> withRootsOf(stack, stacks, edited))
                        .filter(chosen -> editable(chosen, stacks, root, edited).containsAll(all))
                        .findFirst())
                .orElseThrow(() -> UserError.badInput("the edits belong to several stacks: " + names(affected.keySet())
                        + ". Propose them one at a time, with --stack."));
    }

    /** A stack, and then those that can be planned with it and have one of these files in their root module. */
    static List<InfrastructureStack> withRootsOf(
            InfrastructureStack named, List<InfrastructureStack> stacks, Collection<String> files) {
        return Stream.concat(
                        Stream.of(named),
                        stacks.stream()
                                .filter(other -> StackScope.canPlanTogether(named.getSpec(), other.getSpec())
                                        && StackScope.editsOtherRoot(named.getSpec(), other.getSpec(), files)))
                .toList();
    }

    /** Empty unless one of these files seems to be in a root module that has no stack. */
    static Optional<String> newRootAdvice(List<InfrastructureStack> stacks, Path root, Collection<String> files) {
        return files.stream()
                .filter(file -> file.matches(".*(\\.(tf|tofu)(\\.json)?|/terragrunt\\.hcl)")
                        && Files.exists(root.resolve(file)))
                .filter(file -> stacks.stream()
                        .noneMatch(stack -> new StackCheckout(root, stack.getSpec()).usesAny(List.of(file))))
                .map(file -> file.substring(0, Math.max(0, file.lastIndexOf('/'))))
                .filter(folder -> !folder.isEmpty()
                        && !RootFolders.isInModulesFolder(folder)
                        && !RootFolders.isExampleOrTest(folder))
                .findFirst()
                .map(
                        folder -> "The root module " + Sentences.visible(folder)
                                + " has no stack yet. A person adds one with `holdpoint stack add`: open a pull request with these files, and Holdpoint comments with the whole command.");
    }

    static String names(Collection<InfrastructureStack> stacks) {
        return stacks.stream().map(stack -> stack.getMetadata().getName()).collect(Collectors.joining(", "));
    }
}
