package dev.holdpoint.review.derive;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.review.derive.ProviderConstraints.Constraint;
import java.io.Serial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Chooses the version of each downloaded provider and pins it to the hash of the package that this role verified. */
public final class ProviderResolver {
    private static final String RELOCK = "update it with `tofu init -upgrade` or `terraform init -upgrade`";

    private final String name;
    private final StackSpec stack;
    private final ProviderCache cache;
    private final ProviderConstraints wanted;
    private final String lockPath;
    private final Supplier<List<CommittedLock.Entry>> reviewed;

    /**
     * @param stack signed settings that have {@code providerDownloads}
     * @param reviewed entries of the stack's lock file from commits that no open change can edit
     */
    public ProviderResolver(
            String name, StackSpec stack, ProviderCache cache, Supplier<List<CommittedLock.Entry>> reviewed) {
        this.reviewed = reviewed;
        this.name = name;
        this.stack = stack;
        this.cache = cache;
        this.wanted = new ProviderConstraints(name, stack);
        this.lockPath = wanted.lockPath();
    }

    /** The configuration asks for a provider that it cannot have. The requester must act. */
    public static final class Unresolvable extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;

        private final String file;
        private final int line;

        Unresolvable(String why, String file, int line) {
            super(why);
            this.file = file;
            this.line = line;
        }

        /** As the engine would report it. */
        public Diagnostic diagnostic() {
            return new Diagnostic("error", getMessage(), file, line);
        }
    }

    /**
     * The lock that a plan run starts from.
     *
     * @param state resources that the change removes still need their provider
     * @throws Unresolvable if the configuration or its lock file is at fault
     */
    public ProviderLock resolve(Tree tree, Optional<byte[]> state) {
        List<ProviderLock.Entry> entries =
                new ArrayList<>(StackLock.of(name, stack).entries());
        List<CommittedLock.Entry> committed = wanted.committed(tree);
        for (Map.Entry<String, List<Constraint>> needed :
                wanted.needed(tree, state).entrySet()) {
            String address = needed.getKey();
            Optional<CommittedLock.Entry> locked = StackLock.committed(committed, address);
            String version = locked.map(it -> wanted.checked(it, needed.getValue()))
                    .orElseGet(() -> newest(address, needed.getValue()));
            entries.add(pinned(address, version, locked));
        }
        return new ProviderLock(entries);
    }

    /**
     * Downloads the providers of a lock that came with a plan, and compares their hashes with it.
     *
     * @throws Stalled if the settings do not allow an entry, or its hash is not the published package's
     */
    public void verify(ProviderLock lock) {
        StackLock.problem(name, stack, lock.text()).ifPresent(why -> {
            throw new Stalled(why);
        });
        for (ProviderLock.Entry entry : lock.entries()) {
            if (StackLock.downloaded(stack, entry.address()).isPresent()) {
                Optional<String> h1 = fetch(entry.address(), entry.version()).map(ProviderCache.Hashes::h1);
                if (!h1.equals(Optional.of(entry.h1()))) {
                    throw new Stalled("the plan pins " + entry.address() + " " + entry.version() + " to " + entry.h1()
                            + ", but the published package "
                            + h1.map("has "::concat).orElse("is gone")
                            + "; find out why, then withdraw the change and open it again");
                }
            }
        }
    }

    private String newest(String address, List<Constraint> constraints) {
        List<String> published = about(address, () -> cache.versions(stack.providerDownloads, address));
        List<String> texts = constraints.stream().map(Constraint::text).toList();
        return published.stream()
                .filter(version -> VersionRange.isSelectable(version, texts))
                .filter(version -> texts.stream().allMatch(text -> VersionRange.allowsProvider(text, version)))
                .max(VersionRange::compare)
                .orElseThrow(() -> new Unresolvable(
                        published.isEmpty() || constraints.isEmpty()
                                ? "No release of " + address + " is published for " + ProviderCache.PLATFORM
                                : ProviderConstraints.noneFits(address, constraints),
                        "",
                        0));
    }

    private ProviderLock.Entry pinned(String address, String version, Optional<CommittedLock.Entry> locked) {
        String provider = StackLock.source(address) + " " + version;
        int line = locked.map(CommittedLock.Entry::line).orElse(0);
        ProviderCache.Hashes hashes = fetch(address, version)
                .orElseThrow(() -> new Unresolvable(
                        provider + " is not published for " + ProviderCache.PLATFORM + "; select another version",
                        locked.isPresent() ? lockPath : "",
                        line));
        // The two default registries build the same version differently, so the other one's hashes say nothing.
        if (locked.filter(it -> it.address().equals(address) && contradicts(it.hashes(), hashes))
                .isPresent()) {
            throw new Unresolvable(
                    "No hash in the lock file matches the published package of " + provider + "; " + RELOCK
                            + ", or remove `hashes` if you changed the version by hand",
                    lockPath,
                    line);
        }
        return new ProviderLock.Entry(address, version, hashes.h1());
    }

    /** A registry's {@code zh} hashes cover all platforms. A list of {@code h1} hashes may lack ours. */
    private static boolean contradicts(List<String> locked, ProviderCache.Hashes published) {
        return locked.stream().anyMatch(hash -> hash.startsWith("zh:"))
                && !locked.contains(published.zh())
                && !locked.contains(published.h1());
    }

    private Optional<ProviderCache.Hashes> fetch(String address, String version) {
        String provider = address + " " + version;
        String signed = StackLock.downloaded(stack, address).orElseThrow().h1;
        if (signed == null) {
            return about(provider, () -> signedOrReviewed(address, version));
        }
        Optional<ProviderCache.Hashes> hashes =
                about(provider, () -> cache.fetchPinned(stack.providerDownloads, address, version));
        if (hashes.filter(it -> !it.h1().equals(signed)).isPresent()) {
            throw new Stalled("the published package of " + StackLock.source(provider) + " has the hash "
                    + hashes.get().h1() + ", but the stack names " + signed
                    + "; if the package is right, correct `h1` and sign the stack again");
        }
        return hashes;
    }

    /** A package that the stack already runs stays usable when its publisher's key is replaced or was never listed. */
    private Optional<ProviderCache.Hashes> signedOrReviewed(String address, String version) {
        try {
            return cache.fetch(stack.providerDownloads, address, version);
        } catch (Stalled refusal) {
            Optional<String> selected =
                    StackLock.committed(reviewed.get(), address).map(CommittedLock.Entry::address);
            List<String> trusted = reviewed.get().stream()
                    // A lock file may have the same provider under another registry's name, which no plan used.
                    .filter(it -> selected.equals(Optional.of(it.address()))
                            && it.version().equals(version))
                    .flatMap(it -> it.hashes().stream())
                    .toList();
            if (trusted.isEmpty()) {
                throw refusal;
            }
            return Optional.of(cache.fetchPinned(stack.providerDownloads, address, version)
                    .filter(it -> trusted.contains(it.zh()) || trusted.contains(it.h1()))
                    .orElseThrow(() -> refusal));
        }
    }

    /** Adds the provider's name to a failure of the cache. */
    private static <T> T about(String provider, Supplier<T> call) {
        try {
            return call.get();
        } catch (Stalled e) {
            throw new Stalled("provider " + StackLock.source(provider) + ": " + e.getMessage(), e);
        } catch (Unavailable e) {
            throw new Unavailable("provider " + StackLock.source(provider) + ": " + e.getMessage(), e);
        }
    }
}
