package dev.holdpoint.core.scan;

import static dev.holdpoint.core.scan.SymbolicValue.opaque;

import dev.holdpoint.core.scan.hcl.Block;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The outputs of modules that are not in the tree. They may depend on all that their call passes. Two such modules may take
 * each other's outputs, which is no cycle to the engine; every output then depends on all unread calls.
 */
final class UnreadModules {
    /** The value of any output of a call. */
    interface Outputs {
        SymbolicValue of(SymbolicEvaluator evaluator, Block call, ModuleCall from);
    }

    private UnreadModules() {}

    /** @param evaluators makes a new evaluator for a trial */
    static Outputs outputs(LoadedTree tree, Function<Outputs, SymbolicEvaluator> evaluators) {
        try {
            allCalls(tree, evaluators.apply(UnreadModules::arguments));
            return UnreadModules::arguments;
        } catch (Undecidable e) {
            // This throws again unless the cause is a path through an unread module.
            SymbolicValue all = allCalls(tree, evaluators.apply((evaluator, call, from) -> opaque("unread")));
            return (evaluator, call, from) -> all;
        }
    }

    private static SymbolicValue allCalls(LoadedTree tree, SymbolicEvaluator evaluator) {
        Map<String, SymbolicValue> calls = new HashMap<>();
        for (ModuleCall module : tree.calls()) {
            module.body().blocks("module").stream()
                    .filter(call -> tree.called(module, call.label(0)).isEmpty())
                    .forEach(call -> calls.put(module.path() + call.label(0), arguments(evaluator, call, module)));
        }
        return SymbolicValue.object(calls);
    }

    private static SymbolicValue arguments(SymbolicEvaluator evaluator, Block call, ModuleCall from) {
        return evaluator.block("module", call.body(), evaluator.inside(call, from));
    }
}
