package dev.holdpoint.controller.check;

import dev.holdpoint.api.CheckOutcome;
import dev.holdpoint.api.CheckResult;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.review.derive.StackLock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Asks each registry of a stack for one provider's versions. Runs never do that themselves: the provider cache downloads for them. */
final class RegistryCheck {
    private static final int MAX_ASKED = 5;

    private RegistryCheck() {}

    static List<CheckResult> of(StackSpec stack, ProviderCache cache) {
        Map<String, List<String>> byHost = new LinkedHashMap<>();
        Objects.requireNonNullElse(stack.providers, List.<ProviderSpec>of()).stream()
                .filter(provider -> StackLock.downloaded(stack, provider.source).isPresent())
                .map(provider -> StackLock.address(stack.engine.name, provider.source))
                .forEach(address -> byHost.computeIfAbsent(
                                address.substring(0, address.indexOf('/')), any -> new ArrayList<>())
                        .add(address));
        return byHost.isEmpty()
                ? List.of(
                        StackCheck.passed("registry: none is needed, because the stack lists no provider to download"))
                : byHost.values().stream()
                        .map(addresses -> askAny(stack, cache, addresses))
                        .toList();
    }

    /** A stack may list providers that it does not use, and a private registry need not have those. */
    private static CheckResult askAny(StackSpec stack, ProviderCache cache, List<String> addresses) {
        List<CheckResult> failures = new ArrayList<>();
        for (String address : addresses.subList(0, Math.min(MAX_ASKED, addresses.size()))) {
            CheckResult result = ask(stack, cache, address);
            if (result.outcome == CheckOutcome.Passed) {
                return result;
            }
            failures.add(result);
        }
        return failures.getFirst();
    }

    private static CheckResult ask(StackSpec stack, ProviderCache cache, String address) {
        String remedy =
                "check the stack's providers and providerDownloads, and the operator's own network (docs/stacks/providers-and-engines.md)";
        try {
            int versions = cache.versions(stack.providerDownloads, address).size();
            return versions == 0
                    ? StackCheck.failed(
                            "registry: no version of " + address + " is published for " + ProviderCache.PLATFORM,
                            remedy)
                    : StackCheck.passed("registry: the provider cache finds " + versions
                            + (versions == 1 ? " version of " : " versions of ") + address);
        } catch (Unavailable | Stalled e) {
            return StackCheck.failed(
                    "registry: the provider cache cannot list " + address + ": " + e.getMessage(), remedy);
        }
    }
}
