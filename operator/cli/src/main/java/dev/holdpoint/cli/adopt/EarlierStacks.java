package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.ports.state.StateBackend;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/** The stacks that an earlier run wrote. They keep their names and engines, even where this release would choose others. */
public record EarlierStacks(SortedMap<String, StackSpec> byName) {
    /** Where the stack's state was when it was adopted; empty if the stack does not say. */
    public static Optional<String> address(StackSpec spec) {
        return StateBackend.of(spec)
                .map(StateBackend::address)
                .or(() -> Optional.ofNullable(spec.existingState))
                .filter(address -> address.contains(" "));
    }

    Optional<String> pathOf(String name) {
        return Optional.ofNullable(byName.get(name)).map(EarlierStacks::path);
    }

    private static String path(StackSpec spec) {
        return Objects.requireNonNullElse(spec.path, "");
    }

    /** Whether this stack runs OpenTofu. For a new stack, whether all earlier ones do. */
    boolean useOpenTofu(String name) {
        Collection<StackSpec> deciding = byName.containsKey(name) ? List.of(byName.get(name)) : byName.values();
        return !deciding.isEmpty()
                && deciding.stream().allMatch(it -> it.engine == null || it.engine.name != EngineName.Terraform);
    }

    /**
     * Gives each earlier stack's name to the one deployment that it stands for.
     *
     * @return a note for each stack that fits several
     */
    List<String> rename(SortedMap<String, Deployment> named) {
        List<String> notes = new ArrayList<>();
        byName.forEach((name, spec) -> {
            List<String> fitting = named.keySet().stream()
                    .filter(it -> !named.containsKey(name) && !byName.containsKey(it) && fits(spec, named.get(it)))
                    .toList();
            if (fitting.size() == 1) {
                named.put(name, named.remove(fitting.getFirst()));
            } else if (fitting.size() > 1) {
                notes.add(
                        "The earlier stack " + name + " may be any of " + String.join(", ", fitting)
                                + ". Set its existingState to the address of its state, so that the others can be told from it.");
            }
        });
        return notes;
    }

    private static boolean fits(StackSpec spec, Deployment one) {
        List<String> files = Objects.requireNonNullElse(spec.varFiles, List.<String>of()).stream()
                .flatMap(file -> RepoPaths.resolve(path(spec), file).stream())
                .toList();
        return path(spec).equals(one.path)
                && files.equals(one.varFiles)
                && (spec.workspace == null
                        ? one.workspace.orElse("default").equals("default")
                        : one.workspace.or(() -> one.environment).equals(Optional.of(spec.workspace)))
                && address(spec)
                        .map(it -> one.addressParts.stream().allMatch(it::contains))
                        .orElse(true);
    }
}
