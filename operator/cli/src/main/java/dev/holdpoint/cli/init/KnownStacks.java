package dev.holdpoint.cli.init;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.adopt.EarlierStacks;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Tells whether an installation has a drafted stack already, under any name. */
final class KnownStacks {
    private final List<InfrastructureStack> existing;
    private final IdentityHashMap<StackSpec, String> states = new IdentityHashMap<>();

    KnownStacks(List<InfrastructureStack> existing) {
        this.existing = existing;
    }

    boolean hasName(String name) {
        return existing.stream().anyMatch(it -> it.getMetadata().getName().equals(name));
    }

    /** @param state the address of a draft's state, which the draft itself may not keep */
    void noteState(StackSpec draft, Optional<String> state) {
        state.filter(address -> address.contains(" ")).ifPresent(address -> states.put(draft, address));
    }

    /** Stacks that differ only in their backend file are told apart by their states. */
    boolean has(StackSpec draft) {
        Optional<String> state = EarlierStacks.address(draft).or(() -> Optional.ofNullable(states.get(draft)));
        return existing.stream()
                .map(InfrastructureStack::getSpec)
                .filter(spec -> identity(spec).equals(identity(draft)))
                .map(EarlierStacks::address)
                .anyMatch(other -> other.isEmpty() || state.isEmpty() || other.equals(state));
    }

    private static List<Object> identity(StackSpec spec) {
        return Arrays.asList(spec.repository, Objects.requireNonNullElse(spec.path, ""), spec.workspace, spec.varFiles);
    }
}
