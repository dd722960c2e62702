package dev.holdpoint.review.scan;

import dev.holdpoint.api.Permission;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.ProviderPermission;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.scan.ProviderRequirement;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.ScanPolicy;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The providers that a stack with {@code capabilities.newProviders: Ask} does not list, and that a person may allow. */
public final class NewProviders {
    private static final String RULE = "capability-provider-source";
    private static final Pattern SOURCE =
            Pattern.compile("(?:([a-z0-9.:-]+)/)?[a-z0-9][a-z0-9_-]{0,63}/[a-z0-9][a-z0-9_-]{0,63}");

    /** Keeps all of a change's new providers in view in the request for permission. */
    private static final int MAX_UNLISTED = 16;

    private NewProviders() {}

    public static boolean areAsked(StackSpec stack) {
        return stack.capabilities != null
                && stack.capabilities.newProviders == Permission.Ask
                && stack.providerDownloads != null;
    }

    /** The sources of those that a configuration uses. The scan refuses any other unlisted provider. */
    public static NavigableSet<String> usedBy(StackSpec stack, Tree tree) {
        return areAsked(stack)
                ? unlisted(stack, StaticScan.providers(tree, stack).stream().map(ProviderRequirement::source))
                        .limit(MAX_UNLISTED)
                        .collect(Collectors.toCollection(TreeSet::new))
                : new TreeSet<>();
    }

    /** The stack with those listed that a configuration uses. */
    public static StackSpec forTree(StackSpec stack, Tree tree) {
        return listing(stack, usedBy(stack, tree).stream());
    }

    /** The stack with those listed that a round's lock pins. */
    public static StackSpec forLock(StackSpec stack, ProviderLock lock) {
        return listing(stack, lock.entries().stream().map(ProviderLock.Entry::address));
    }

    /** The stack with those listed that the ledger has a permission for. A state can need them after the configuration has dropped them. */
    public static StackSpec forLedger(StackSpec stack, String name, List<Proven> ledger) {
        return listing(stack, ProviderPermission.recorded(ledger, name));
    }

    /** The findings that ask a person to allow these sources, each at its first use. */
    public static List<ScanFinding> findings(Collection<String> sources, Tree tree, StackSpec stack) {
        List<ScanFinding> uses = sources.isEmpty()
                ? List.of()
                : StaticScan.withListedProviders(tree, stack, true).refused();
        return sources.stream()
                .map(source -> {
                    Optional<ScanFinding> use = uses.stream()
                            .filter(it -> it.saw().toLowerCase(Locale.ROOT).contains(source + "\""))
                            .findFirst();
                    return new ScanFinding(
                            RULE,
                            use.map(ScanFinding::file).orElse("(all)"),
                            use.map(ScanFinding::line).orElse(0),
                            0,
                            "the provider \"" + source + "\" is new.",
                            "Check who publishes it: it runs with the stack's credentials. After the apply, changes may use any release of it.",
                            ScanFinding.Weight.ASK);
                })
                .toList();
    }

    private static StackSpec listing(StackSpec stack, Stream<String> sources) {
        List<String> more = areAsked(stack) ? unlisted(stack, sources).toList() : List.of();
        return more.isEmpty() ? stack : StackCopies.withProviders(stack, more);
    }

    private static Stream<String> unlisted(StackSpec stack, Stream<String> sources) {
        Set<String> listed = Objects.requireNonNullElse(stack.providers, List.<ProviderSpec>of()).stream()
                .map(provider -> ScanPolicy.source(provider.source))
                .collect(Collectors.toSet());
        return sources.map(ScanPolicy::source)
                .filter(source -> !listed.contains(source) && isOnSignedRegistry(stack, source))
                .distinct()
                .sorted();
    }

    /** A wildcard in {@code hosts} is for package downloads and names no registry. */
    private static boolean isOnSignedRegistry(StackSpec stack, String source) {
        Matcher parts = SOURCE.matcher(source);
        return parts.matches()
                && (parts.group(1) == null
                        || Objects.requireNonNullElse(stack.providerDownloads.hosts, List.<String>of()).stream()
                                .anyMatch(parts.group(1)::equalsIgnoreCase));
    }
}
