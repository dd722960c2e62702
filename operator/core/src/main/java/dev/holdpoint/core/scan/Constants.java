package dev.holdpoint.core.scan;

import static dev.holdpoint.core.scan.eval.UnitValue.Special.NULL;
import static dev.holdpoint.core.scan.eval.UnitValue.Special.UNKNOWN;

import dev.holdpoint.core.scan.eval.ConstantExpressions;
import dev.holdpoint.core.scan.eval.PureExpressions;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values that a configuration has before any run. Resources, data sources, files and sensitive values are unknown. */
public final class Constants {

    private final LoadedTree tree;
    private final UnitValue workspace;
    private final ConstantExpressions expressions = new ConstantExpressions();
    private final Map<String, UnitValue> known = new HashMap<>();

    /** A run fills another workspace's name into the text of the files, and code can evade that, so only the default is certain. */
    Constants(LoadedTree tree) {
        this(tree, tree.variables().workspace().equals("default") ? UnitValue.of("default") : UNKNOWN);
    }

    Constants(LoadedTree tree, UnitValue workspace) {
        this.tree = tree;
        this.workspace = workspace;
    }

    /** Evaluates expressions in one call of a module. A known value is the same in all instances of that call. */
    public final class Scope {
        private final ModuleCall module;
        private final Map<String, UnitValue> bound;

        private Scope(ModuleCall module, Map<String, UnitValue> bound) {
            this.module = module;
            this.bound = bound;
        }

        public Body body() {
            return module.body();
        }

        /** As addresses begin in this module, such as {@code module.a.}; empty for the root module. */
        String path() {
            return module.path();
        }

        public boolean isRoot() {
            return module.caller().isEmpty();
        }

        public UnitValue of(Expr expr) {
            return expressions.of(expr, bound, names -> names.size() < 2 ? UNKNOWN : reference(names, module));
        }

        /** Null if the block does not set it. */
        public UnitValue argument(Block block, String name) {
            return block.body().attribute(name).map(it -> of(it.value())).orElse(NULL);
        }

        /** The same scope with one more iterator. */
        Scope with(String iterator, UnitValue value) {
            Map<String, UnitValue> more = new HashMap<>(bound);
            more.put(iterator, ConstantExpressions.REWRITTEN.contains(iterator) ? UNKNOWN : value);
            return new Scope(module, more);
        }

        /** A scope for each element of a block's {@code for_each}; only this one if it has none or they are unknown. */
        public List<Scope> instances(Block block) {
            return argument(block, "for_each")
                    .elements()
                    .map(all -> all.entrySet().stream()
                            .map(it -> new Scope(
                                    module,
                                    Map.of(
                                            "each",
                                            new UnitValue.Obj(
                                                    Map.of("key", it.getKey(), "value", it.getValue()), false))))
                            .toList())
                    .orElse(List.of(this));
        }
    }

    Scope in(ModuleCall module) {
        return in(module, Set.of());
    }

    /** @param hidden the names of the iterators around the expressions */
    Scope in(ModuleCall module, Set<String> hidden) {
        return new Scope(module, hidden.stream().collect(Collectors.toMap(name -> name, name -> UNKNOWN)));
    }

    private UnitValue reference(List<String> names, ModuleCall module) {
        String name = names.get(1);
        int length = Math.min(names.size(), names.getFirst().equals("module") ? 3 : 2);
        String key = module.path() + " " + names.subList(0, length);
        // A value that depends on itself stays unknown.
        if (known.putIfAbsent(key, UNKNOWN) == null) {
            known.put(
                    key,
                    switch (names.getFirst()) {
                        case "local" -> of(tree.definitions().local(module, name));
                        case "var" -> variable(module, name);
                        case "module" ->
                            of(tree.definitions()
                                    .singleOutput(module, names)
                                    .filter(it -> isPlain(it.module(), "output", names.get(2))));
                        case "terraform", "tofu" -> name.equals("workspace") ? workspace : UNKNOWN;
                        default -> UNKNOWN;
                    });
        }
        return PureExpressions.below(known.get(key), names, length);
    }

    private UnitValue of(Optional<Definitions.Definition> definition) {
        return definition.map(it -> in(it.module()).of(it.value())).orElse(UNKNOWN);
    }

    private UnitValue variable(ModuleCall module, String name) {
        if (!isPlain(module, "variable", name)) {
            return UNKNOWN;
        }
        UnitValue given = of(tree.definitions().variable(module, name));
        UnitValue value = given != NULL
                ? given
                : switch (flag(module, "variable", name, "nullable").orElse("true")) {
                    case "true" -> NULL;
                    case "false" -> of(tree.definitions().defaultOf(module, name));
                    default -> UNKNOWN;
                };
        return module.written("variable", name, "type")
                .map(type -> expressions.converted(value, StackSource.type(type)))
                .orElse(value);
    }

    /** An ephemeral variable may get another value for the apply, and the type of an output converts it. */
    private static boolean isPlain(ModuleCall module, String type, String name) {
        return Stream.of("sensitive", "ephemeral")
                        .allMatch(mark ->
                                flag(module, type, name, mark).orElse("false").equals("false"))
                && (type.equals("variable")
                        || module.written(type, name, "type").isEmpty());
    }

    private static Optional<String> flag(ModuleCall module, String type, String name, String argument) {
        return module.written(type, name, argument)
                .map(it -> it instanceof Expr.Scalar scalar ? scalar.text() : "computed");
    }
}
