package dev.holdpoint.settings;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.flow.StagingChain;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import java.util.List;
import java.util.Optional;

/**
 * Follows {@code spec.staging} through the signed stacks of a ledger.
 *
 * @param entries up to the moment in question
 */
public record StagingSettings(List<Proven> entries) {

    /** The last recorded version of a stack. */
    public Optional<StackSpec> stack(String name) {
        for (Proven entry : entries.reversed()) {
            if (entry.fact() instanceof SettingsRecorded(var document)
                    && document.id().kind().equals("InfrastructureStack")
                    && document.id().name().equals(name)) {
                return Optional.of(RecordedStack.read(document).spec());
            }
        }
        return Optional.empty();
    }

    /** The stacks that go before one with these settings. */
    public StagingChain chain(String name, StackSpec spec) {
        return StagingChain.of(
                name,
                it -> (it.equals(name) ? Optional.of(spec) : stack(it))
                        .map(found -> found.staging)
                        .map(staging -> staging.stack));
    }

    /** Why the stack's {@code spec.staging} can never be satisfied. */
    public Optional<String> problem(String name, StackSpec spec) {
        if (spec.staging == null) {
            return Optional.empty();
        }
        String place = "spec.staging.stack of the stack " + name;
        StagingChain chain = chain(name, spec);
        if (chain.cyclic()) {
            return Optional.of(place + " leads to a cycle: " + name + " after " + String.join(" after ", chain.stacks())
                    + "; remove spec.staging from the stack that goes first");
        }
        return stack(spec.staging.stack)
                        .filter(staging -> staging.repository.equals(spec.repository))
                        .isPresent()
                ? Optional.empty()
                : Optional.of(place + " is " + spec.staging.stack + ", but the repository " + spec.repository
                        + " has no signed stack of that name; install it, or correct the name");
    }

    /** Whether another stack names this one as its staging stack. */
    public boolean isStaging(String name) {
        return RecordedStack.besides(name, entries).stream()
                .map(other -> other.spec().staging)
                .anyMatch(staging -> staging != null && staging.stack.equals(name));
    }
}
