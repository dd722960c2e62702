package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.review.scan.StaticScan;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that a repository cannot tell.
 *
 * @param pullRequests whether ordinary pull requests start changes, and their reviews count
 * @param engine as {@code terraform@1.9.8}; empty to take it from the repository
 * @param baseline the commit of the checkout
 * @param modules empty to fetch nothing
 * @param observe whether the stacks only plan, against the state in their present backend
 * @param unitEnvironment values for the variables that Terragrunt units read with {@code get_env}
 * @param earlier the stacks that the installation has, by name
 */
public record AdoptOptions(
        String repository,
        List<String> policies,
        List<String> requesters,
        boolean pullRequests,
        Optional<String> engine,
        Optional<String> baseline,
        Optional<OutsideModules> modules,
        LocalValues localValues,
        boolean observe,
        Map<String, String> unitEnvironment,
        Map<String, StackSpec> earlier) {
    /** Without earlier stacks, apart from those in the output folder. */
    public AdoptOptions(
            String repository,
            List<String> policies,
            List<String> requesters,
            boolean pullRequests,
            Optional<String> engine,
            Optional<String> baseline,
            Optional<OutsideModules> modules,
            LocalValues localValues,
            boolean observe,
            Map<String, String> unitEnvironment) {
        this(
                repository,
                policies,
                requesters,
                pullRequests,
                engine,
                baseline,
                modules,
                localValues,
                observe,
                unitEnvironment,
                Map.of());
    }
    /** Downloads modules. */
    public interface OutsideModules {
        /** The tree with the modules that it calls from outside the repository. Throws {@code Stalled} or {@code Unavailable} if a download fails. */
        Tree.Reading complete(Tree own, StackSpec stack);
    }

    /** Downloads modules with the tokens of the environment. */
    public static OutsideModules downloads() {
        LocalModuleDownloads downloads = new LocalModuleDownloads(System.getenv());
        return (own, stack) -> StaticScan.whole(own, stack, listed -> List.of(), downloads.of(stack));
    }
}
