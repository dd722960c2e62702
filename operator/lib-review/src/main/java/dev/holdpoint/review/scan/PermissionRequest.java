package dev.holdpoint.review.scan;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.ScanFinding;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All that a person must allow before a commit is planned.
 *
 * @param providers the sources of the new providers
 * @param findings those about new providers first, then the other capabilities
 */
public record PermissionRequest(List<String> providers, List<ScanFinding> findings) {
    public static final PermissionRequest NONE = new PermissionRequest(List.of(), List.of());

    /**
     * Compares a configuration with its baseline.
     *
     * @param recorded whether the ledger has a permission for a provider; one that the baseline uses without it is new too
     * @param offline whether the trees may lack their modules from outside the repository
     */
    public static PermissionRequest between(
            Optional<Tree> baseline, Tree after, StackSpec stack, Predicate<String> recorded, boolean offline) {
        Set<String> providers = NewProviders.usedBy(stack, after);
        if (!providers.isEmpty() && baseline.isPresent()) {
            providers.removeIf(recorded.and(NewProviders.usedBy(stack, baseline.get())::contains));
        }
        return new PermissionRequest(List.copyOf(providers), NewProviders.findings(providers, after, stack))
                .and(StaticScan.capabilities(baseline, after, stack, offline));
    }

    public PermissionRequest and(Collection<ScanFinding> more) {
        return new PermissionRequest(
                providers,
                Stream.concat(findings.stream(), more.stream()).distinct().toList());
    }
}
