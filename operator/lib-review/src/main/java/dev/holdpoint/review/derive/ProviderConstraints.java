package dev.holdpoint.review.derive;

import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.CommittedLock;
import dev.holdpoint.core.scan.ProviderRequirement;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.review.derive.ProviderResolver.Unresolvable;
import dev.holdpoint.review.scan.StaticScan;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The constraints that the stack, the modules and the lock file put on downloaded providers. Needs no registry. */
public record ProviderConstraints(String name, StackSpec stack) {
    /** A version constraint, and who sets it. */
    record Constraint(String text, String origin) {
        @Override
        public String toString() {
            return "`" + text + "` (" + origin + ")";
        }
    }

    /** Refuses a configuration that {@link ProviderResolver} would refuse whatever is published. */
    public Optional<ScanFinding> refusal(Tree tree) {
        try {
            List<CommittedLock.Entry> committed = committed(tree);
            needed(tree, Optional.empty()).forEach((address, constraints) -> {
                StackLock.committed(committed, address).ifPresent(locked -> checked(locked, constraints));
                List<String> texts = constraints.stream().map(Constraint::text).toList();
                if (Stream.concat(Stream.of("0.0.0"), VersionRange.bounds(texts))
                        .noneMatch(version ->
                                texts.stream().allMatch(text -> VersionRange.allowsProvider(text, version)))) {
                    throw new Unresolvable(noneFits(address, constraints), "", 0);
                }
            });
            return Optional.empty();
        } catch (Unresolvable e) {
            Diagnostic problem = e.diagnostic();
            return Optional.of(new ScanFinding(
                    ProviderNotes.CHANGED,
                    problem.file().isEmpty() ? "(all)" : problem.file(),
                    problem.line(),
                    0,
                    e.getMessage() + ".",
                    "Correct it, or ask a platform engineer to change the stack's `providers`.",
                    ScanFinding.Weight.REFUSE));
        }
    }

    static String noneFits(String address, List<Constraint> constraints) {
        return "No version of " + StackLock.source(address) + " fits "
                + constraints.stream().map(Constraint::toString).collect(Collectors.joining(" and "));
    }

    List<CommittedLock.Entry> committed(Tree tree) {
        return switch (CommittedLock.of(tree, root())) {
            case CommittedLock.Read(var all) -> all;
            case CommittedLock.Invalid(var line, var why) ->
                throw new Unresolvable("The lock file is invalid: " + why, lockPath(), line);
        };
    }

    String lockPath() {
        return CommittedLock.path(root());
    }

    private String root() {
        return Objects.requireNonNullElse(stack.path, "");
    }

    /** Providers that the stack does not list are left out: the scan has refused those already. */
    SortedMap<String, List<Constraint>> needed(Tree tree, Optional<byte[]> state) {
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

    String checked(CommittedLock.Entry locked, List<Constraint> constraints) {
        for (Constraint constraint : constraints) {
            if (!VersionRange.allowsProvider(constraint.text(), locked.version())) {
                throw new Unresolvable(
                        "The lock file selects " + StackLock.source(locked.address()) + " " + locked.version()
                                + ", which is outside " + constraint + "; lock a version that fits",
                        lockPath(),
                        locked.line());
            }
        }
        return locked.version();
    }
}
