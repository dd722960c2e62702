package dev.holdpoint.review.derive;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.ports.Stalled;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The providers that a stack's signed settings allow. Those that come in images are pinned by the settings alone.
 * Downloaded ones are pinned per round, within the range that the settings give.
 */
public final class StackLock {
    /** The engines serve the same namespaces under two hosts; a source that names one of them means the engine's own. */
    private static final Pattern OWN_HOST = Pattern.compile("^registry\\.(terraform\\.io|opentofu\\.org)/(?=[^/]+/)");

    private StackLock() {}

    /**
     * The lock entries of the providers that are not downloaded.
     *
     * @param stack its name, for the message
     * @throws Stalled if an entry lacks its hash or has a part of another form: settings that pin nothing are none
     */
    public static ProviderLock of(String stack, StackSpec spec) {
        List<ProviderLock.Entry> entries = new ArrayList<>();
        for (ProviderSpec provider : Objects.requireNonNullElse(spec.providers, List.<ProviderSpec>of())) {
            if (isDownloaded(spec, provider)) {
                checkDownloaded(stack, spec, provider);
            } else {
                entries.add(entry(stack, spec, provider));
            }
        }
        try {
            return new ProviderLock(entries);
        } catch (IllegalArgumentException e) {
            throw new Stalled(
                    "stack " + stack + ": " + e.getMessage() + " in `providers`; keep one and sign it again", e);
        }
    }

    private static void checkDownloaded(String stack, StackSpec spec, ProviderSpec provider) {
        String problem = "";
        if (!ProviderLock.Entry.isAddress(address(spec.engine.name, provider.source))) {
            problem = "`source` must be NAMESPACE/TYPE or HOST/NAMESPACE/TYPE";
        } else if (provider.version != null && !VersionRange.isValid(provider.version)) {
            problem = "`" + provider.version + "` is not a version constraint such as `~> 6.0`";
        } else if (provider.h1 != null && (provider.version == null || !VersionRange.isExact(provider.version))) {
            problem = "`h1` needs one exact `version`";
        } else if (listed(spec, provider.source).count() > 1) {
            problem = "it is listed twice";
        }
        if (!problem.isEmpty()) {
            throw new Stalled("stack " + stack + ", provider " + provider.source + ": " + problem
                    + "; correct it and sign the stack again");
        }
    }

    private static boolean isDownloaded(StackSpec spec, ProviderSpec provider) {
        return spec.providerDownloads != null && provider.image == null;
    }

    private static Stream<ProviderSpec> listed(StackSpec spec, String address) {
        return Objects.requireNonNullElse(spec.providers, List.<ProviderSpec>of()).stream()
                .filter(provider -> source(provider.source).equals(source(address)));
    }

    /** The stack's entry for a provider, if that provider is downloaded. */
    public static Optional<ProviderSpec> downloaded(StackSpec spec, String address) {
        return listed(spec, address).filter(it -> isDownloaded(spec, it)).findFirst();
    }

    /** An address in lower case, without the host if that is one of the engines' own registries. */
    public static String source(String address) {
        return OWN_HOST.matcher(Objects.requireNonNullElse(address, "").toLowerCase(Locale.ROOT))
                .replaceFirst("");
    }

    /** A provider's entry in a committed lock file. One that the other engine wrote counts if there is no other. */
    static Optional<CommittedLock.Entry> committed(List<CommittedLock.Entry> entries, String address) {
        return entries.stream()
                .filter(entry -> source(entry.address()).equals(source(address)))
                .min(Comparator.comparing(entry -> !entry.address().equals(address)));
    }

    private static ProviderLock.Entry entry(String stack, StackSpec spec, ProviderSpec provider) {
        try {
            return new ProviderLock.Entry(address(spec.engine.name, provider.source), provider.version, provider.h1);
        } catch (IllegalArgumentException e) {
            throw new Stalled(
                    "stack " + stack + ": the provider " + provider.source + " is not pinned: " + e.getMessage()
                            + (provider.image == null
                                    ? "; set `providerDownloads` to have it downloaded"
                                    : "; write what `providers lock -fs-mirror` prints for the runners' platform")
                            + ", and sign the stack again",
                    e);
        }
    }

    /** The full address by which an engine knows a source. */
    public static String address(EngineName engine, String source) {
        String own = source(source);
        if (own.chars().filter(c -> c == '/').count() != 1) {
            return own;
        }
        return switch (engine) {
            case OpenTofu -> "registry.opentofu.org/" + own;
            case Terraform -> "registry.terraform.io/" + own;
        };
    }

    /**
     * Holds a lock that came from elsewhere (a plan object, another role) against the stack's settings.
     *
     * @return what is wrong with it; empty when the settings allow every entry. The hash of a downloaded package is
     *     not compared here: each role does that with its own download, before it starts a run
     */
    public static Optional<String> problem(String stack, StackSpec spec, String lockFile) {
        return switch (ProviderLock.read(lockFile)) {
            case ProviderLock.Reading.Unreadable(var why) -> Optional.of(why);
            case ProviderLock.Reading.Sound(var lock) ->
                new ProviderLock(lock.entries().stream()
                                .filter(entry -> !allowsDownload(spec, entry))
                                .toList())
                        .beyond(of(stack, spec))
                        .map(entry -> "the dependency lock has the provider " + entry.address() + " " + entry.version()
                                + " in a form that the settings of the stack do not name");
        };
    }

    private static boolean allowsDownload(StackSpec spec, ProviderLock.Entry entry) {
        return downloaded(spec, entry.address())
                .filter(it -> it.version == null || VersionRange.allowsProvider(it.version, entry.version()))
                .filter(it -> it.h1 == null || it.h1.equals(entry.h1()))
                .isPresent();
    }
}
