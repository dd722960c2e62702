package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the expression behind a variable, a local or a module's output. Each analysis gives it a value of its own kind. */
final class Definitions {

    /**
     * @param module in which the expression is evaluated
     * @param call the module block whose {@code each} or {@code count} it may use
     */
    record Definition(Expr value, ModuleCall module, Optional<Block> call) {
        Definition(Expr value, ModuleCall module) {
            this(value, module, Optional.empty());
        }
    }

    private final LoadedTree tree;
    private final Map<String, Map<String, Expr>> locals = new HashMap<>();

    Definitions(LoadedTree tree) {
        this.tree = tree;
    }

    Optional<Definition> local(ModuleCall module, String name) {
        return Optional.ofNullable(locals.computeIfAbsent(
                                module.folder(),
                                folder -> module.body().blocks("locals").stream()
                                        .flatMap(block -> block.body().attributes().stream())
                                        .collect(Collectors.toMap(
                                                Attribute::name, Attribute::value, (first, second) -> first)))
                        .get(name))
                .map(value -> new Definition(value, module));
    }

    /** The value from the caller, the stack or a variable file, else the default. Empty for a secret of the stack. */
    Optional<Definition> variable(ModuleCall module, String name) {
        return module.caller().isEmpty()
                ? tree.given(name).map(value -> new Definition(value, module))
                : module.argument(name)
                        .map(value -> new Definition(value, module.caller().orElseThrow(), module.call()))
                        .or(() -> defaultOf(module, name));
    }

    Optional<Definition> defaultOf(ModuleCall module, String variable) {
        return module.written("variable", variable, "default").map(value -> new Definition(value, module));
    }

    Optional<Definition> output(ModuleCall called, String name) {
        return called.written("output", name, "value").map(value -> new Definition(value, called));
    }

    /** The output that {@code module.CALL.NAME} means. Empty if the call may have no instance, or several. */
    Optional<Definition> singleOutput(ModuleCall from, List<String> names) {
        return tree.called(from, names.get(1))
                .filter(called -> names.size() > 2
                        && called.call().filter(Definitions::isSingle).isPresent())
                .flatMap(called -> output(called, names.get(2)));
    }

    static boolean isSingle(Block block) {
        return Stream.of("count", "for_each", "lifecycle")
                .allMatch(name -> block.body().attribute(name).isEmpty()
                        && block.body().blocks(name).isEmpty());
    }
}
