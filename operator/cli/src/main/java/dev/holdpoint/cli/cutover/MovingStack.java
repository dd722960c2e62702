package dev.holdpoint.cli.cutover;

import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.review.text.Sentences;
import java.util.List;
import java.util.stream.Collectors;

/** A stack of a cutover, with the backend that it observes or last observed. */
record MovingStack(ClusterStack cluster, StateBackend backend, StackHistory history) {
    String name() {
        return cluster.name();
    }

    boolean writesBack() {
        return cluster.stack().getSpec().backend != null;
    }

    String address() {
        return Sentences.visible(backend.address());
    }

    static String names(List<MovingStack> stacks) {
        return stacks.stream().map(MovingStack::name).collect(Collectors.joining(", "));
    }

    /** A sentence's subject and verb, such as "The stacks a, b observe". */
    static String subject(List<MovingStack> stacks, String verb) {
        return stacks.size() == 1
                ? "The stack " + names(stacks) + " " + verb + "s"
                : "The stacks " + names(stacks) + " " + verb;
    }
}
