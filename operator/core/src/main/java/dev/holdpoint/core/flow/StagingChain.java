package dev.holdpoint.core.flow;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The stacks that go before a stack, nearest first.
 *
 * @param cyclic whether the last of them names a stack that came before
 */
public record StagingChain(List<String> stacks, boolean cyclic) {

    /** @param stagingOf the staging stack that a stack names */
    public static StagingChain of(String stack, Function<String, Optional<String>> stagingOf) {
        List<String> chain = new ArrayList<>();
        for (Optional<String> next = stagingOf.apply(stack); next.isPresent(); next = next.flatMap(stagingOf)) {
            boolean again = next.get().equals(stack) || chain.contains(next.get());
            chain.add(next.get());
            if (again) {
                return new StagingChain(List.copyOf(chain), true);
            }
        }
        return new StagingChain(List.copyOf(chain), false);
    }

    /** A staging stack has a lower rank than the stacks that name it. */
    public int rank() {
        return stacks.size();
    }
}
