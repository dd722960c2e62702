package dev.holdpoint.review.derive;

import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.scan.ProviderRequirement;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.RunApi.Diagnostic;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.scan.StaticScan;
import java.io.Serial;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Chooses the version of each downloaded provider and pins it to the hash of the package that this role verified. */
public final class ProviderResolver {
    private static final String RELOCK = "update it with `tofu init -upgrade` or `terraform init -upgrade`";

    private final String name;
    private final StackSpec stack;
    private final ProviderCache cache;
    private final String lockPath;

    /** @param stack signed settings that have {@code providerDownloads} */
    public ProviderResolver(String name, StackSpec stack, ProviderCache cache) {
        this.name = name;
        this.stack = stack;
        this.cache = cache;
        this.lockPath = CommittedLock.path(root());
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

    /** A version constraint, and who sets it. */
    private record Constraint(String text, String origin) {
        @Override
        public String toString() {
            return "`" + text + "` (" + origin + ")";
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
        List<CommittedLock.Entry> committed = switch (CommittedLock.of(tree, root())) {
            case CommittedLock.Read(var all) -> all;
            case CommittedLock.Invalid(var line, var why) ->
                throw new Unresolvable("The lock file is invalid: " + why, lockPath, line);
        };
        for (Map.Entry<String, List<Constraint>> needed : needed(tree, state).entrySet()) {
            String address = needed.getKey();
            Optional<CommittedLock.Entry> locked = StackLock.committed(committed, address);
            String version = locked.map(it -> checked(it, needed.getValue()))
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

    private String root() {
        return Objects.requireNonNullElse(stack.path, "");
    }

    /** Providers that the stack does not list are left out: the scan has refused those already. */
    private SortedMap<String, List<Constraint>> needed(Tree tree, Optional<byte[]> state) {
        SortedMap<String, List<Constraint>> needed = new TreeMap<>();
        for (ProviderRequirement required : StaticScan.providers(tree, stack)) {
            boolean hasHost = required.source().split("/", -1).length > 2;
            String address = hasHost ? required.source() : StackLock.address(stack.engine.name, required.source());
            if (StackLock.downloaded(stack, address).isPresent()) {
                List<Constraint> constraints = needed.computeIfAbsent(address, this::ofStack);
                if (!required.constraint().isEmpty()) {
                    constraints.add(constraint(required));
                }
            }
        }
        String stored = new String(state.orElse(new byte[0]), StandardCharsets.ISO_8859_1);
        for (ProviderSpec listed : Objects.requireNonNullElse(stack.providers, List.<ProviderSpec>of())) {
            String source = StackLock.source(listed.source);
            // A state names the provider of each resource as provider[\"HOST/NAMESPACE/TYPE\"].
            if (StackLock.downloaded(stack, source).isPresent()
                    && needed.keySet().stream().map(StackLock::source).noneMatch(source::equals)
                    && stored.contains(source + "\\\"]")) {
                needed.computeIfAbsent(StackLock.address(stack.engine.name, source), this::ofStack);
            }
        }
        return needed;
    }

    private List<Constraint> ofStack(String address) {
        List<Constraint> constraints = new ArrayList<>();
        StackLock.downloaded(stack, address)
                .map(listed -> listed.version)
                .ifPresent(range -> constraints.add(new Constraint(range, "stack " + name)));
        return constraints;
    }

    private static Constraint constraint(ProviderRequirement required) {
        String module = required.folder().isEmpty() ? "root module" : "module " + required.folder();
        if (!VersionRange.isValid(required.constraint())) {
            throw new Unresolvable(
                    "The version constraint of " + required.source() + " (" + module
                            + ") is invalid; write one such as `~> 6.0` or `>= 1.2, < 2.0`",
                    "",
                    0);
        }
        return new Constraint(required.constraint(), module);
    }

    private String checked(CommittedLock.Entry locked, List<Constraint> constraints) {
        for (Constraint constraint : constraints) {
            if (!VersionRange.allowsProvider(constraint.text(), locked.version())) {
                throw new Unresolvable(
                        "The lock file selects " + StackLock.source(locked.address()) + " " + locked.version()
                                + ", which is outside " + constraint + "; lock a version that fits",
                        lockPath,
                        locked.line());
            }
        }
        return locked.version();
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
                                : "No version of " + StackLock.source(address) + " fits "
                                        + constraints.stream()
                                                .map(Constraint::toString)
                                                .collect(Collectors.joining(" and ")),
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
        String signed = StackLock.downloaded(stack, address).orElseThrow().h1;
        if (signed != null && !signed.equals(hashes.h1())) {
            throw new Stalled("the published package of " + provider + " has the hash " + hashes.h1()
                    + ", but the stack names " + signed + "; if the package is right, correct `h1` and sign the stack"
                    + " again");
        }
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
        return about(address + " " + version, () -> cache.fetch(stack.providerDownloads, address, version));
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
