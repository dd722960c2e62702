package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.scan.ProviderRequirement;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists a stack's providers, and the hosts that they and the engine are downloaded from. */
final class ProviderChoice {
    private static final Pattern BOUNDED = Pattern.compile("(?:~>|=)? *v?([0-9]{1,9})(\\.[0-9.]+)?");

    /** These reach no network, file or program. Like all providers, they are downloaded only when used. */
    private static final List<String> UTILITIES = List.of("hashicorp/null", "hashicorp/random", "hashicorp/time");

    private ProviderChoice() {}

    /** The lock file also names the providers of modules that were not read. */
    static void choose(StackSpec stack, Tree tree, List<ProviderRequirement> requirements) {
        SortedMap<String, Optional<String>> ranges = new TreeMap<>();
        if (CommittedLock.of(tree, stack.path) instanceof CommittedLock.Read(var locked)) {
            locked.forEach(entry -> ranges.put(source(entry.address()), major(entry.version())));
        }
        Set<String> locked = Set.copyOf(ranges.keySet());
        for (ProviderRequirement required : requirements) {
            String source = source(required.source());
            if (!locked.contains(source)) {
                ranges.merge(source, major(required.constraint()), (first, next) -> first.or(() -> next));
            }
        }
        UTILITIES.forEach(source -> ranges.putIfAbsent(source, Optional.empty()));
        stack.providers = ranges.entrySet().stream()
                .map(one -> provider(one.getKey(), one.getValue()))
                .toList();
        stack.providerDownloads = downloads(stack, ranges.keySet());
    }

    /** Allows the major version in use and all later ones. The lock file and the configuration choose among them. */
    private static Optional<String> major(String constraint) {
        Matcher bounded = BOUNDED.matcher(constraint.strip());
        return bounded.matches() ? Optional.of(">= " + bounded.group(1) + ".0") : Optional.empty();
    }

    private static String source(String address) {
        return address.replaceFirst("^registry\\.(terraform\\.io|opentofu\\.org)/(?=.*/)", "");
    }

    private static ProviderSpec provider(String source, Optional<String> range) {
        ProviderSpec provider = new ProviderSpec();
        provider.source = source;
        provider.version = range.orElse(null);
        return provider;
    }

    private static ProviderDownloads downloads(StackSpec stack, Set<String> sources) {

        Set<String> hosts = new LinkedHashSet<>(List.of(registry(stack)));
        if (stack.engine.name == EngineName.Terraform) {
            hosts.add("releases.hashicorp.com");
        }
        hosts.addAll(List.of("github.com", "*.githubusercontent.com"));
        sources.stream()
                .map(RepoPaths::segments)
                .filter(parts -> parts.size() == 3)
                .forEach(parts -> hosts.add(parts.getFirst()));
        ProviderDownloads downloads = new ProviderDownloads();
        downloads.hosts = List.copyOf(hosts);
        return downloads;
    }

    /** The registry that the stack's engine asks by default. */
    static String registry(StackSpec stack) {
        return stack.engine.name == EngineName.Terraform ? "registry.terraform.io" : "registry.opentofu.org";
    }
}
