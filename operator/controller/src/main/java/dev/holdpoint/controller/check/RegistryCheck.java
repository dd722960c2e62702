package dev.holdpoint.controller.check;

import dev.holdpoint.api.CheckResult;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.StackCheck;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.derive.StackLock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Asks each registry of a stack for one provider's versions. Runs never do that themselves: the provider cache downloads for them. */
final class RegistryCheck {
    private RegistryCheck() {}

    static List<CheckResult> of(StackSpec stack, ProviderCache cache) {
        Map<String, String> byHost = new LinkedHashMap<>();
        Objects.requireNonNullElse(stack.providers, List.<ProviderSpec>of()).stream()
                .filter(provider -> StackLock.downloaded(stack, provider.source).isPresent())
                .map(provider -> StackLock.address(stack.engine.name, provider.source))
                .forEach(address -> byHost.putIfAbsent(address.substring(0, address.indexOf('/')), address));
        return byHost.isEmpty()
                ? List.of(
                        StackCheck.passed("registry: none is needed, because the stack lists no provider to download"))
                : byHost.values().stream()
                        .map(address -> ask(stack, cache, address))
                        .toList();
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
