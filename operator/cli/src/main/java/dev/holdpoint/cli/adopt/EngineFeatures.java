package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.core.scan.ConstantSources;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The language features of a configuration that only some engines have. */
record EngineFeatures(List<Feature> used) {

    /** @param since the first release of each engine that has it */
    record Feature(String name, Map<EngineName, String> since, Predicate<LoadedModules> isUsed) {}

    private static final List<Feature> ALL = List.of(
            new Feature("action blocks", Map.of(EngineName.Terraform, "1.14"), has("action", any -> true)),
            new Feature("ephemeral resources", both("1.10", "1.11"), has("ephemeral", any -> true)),
            new Feature("ephemeral variables", both("1.10", "1.11"), has("variable", sets("ephemeral"))),
            new Feature("removed blocks", both("1.7", "1.7"), has("removed", any -> true)),
            new Feature("for_each in an import", both("1.7", "1.7"), has("import", sets("for_each"))),
            new Feature("an import by identity", both("1.12", "1.12"), has("import", sets("identity"))),
            new Feature("a computed module source", both("1.15", "1.8"), has("module", ConstantSources::wasComputed)),
            new Feature("constant variables", both("1.15", "1.12"), has("variable", sets("const"))),
            new Feature(
                    "for_each in a provider", Map.of(EngineName.OpenTofu, "1.9"), has("provider", sets("for_each"))),
            new Feature("lifecycle.enabled", Map.of(EngineName.OpenTofu, "1.11"), inLifecycle(sets("enabled"))),
            new Feature("a language block", Map.of(EngineName.OpenTofu, "1.12"), has("language", any -> true)),
            new Feature(
                    "a computed prevent_destroy",
                    Map.of(EngineName.OpenTofu, "1.12"),
                    inLifecycle(it -> Blocks.value(it, "prevent_destroy").stream()
                            .flatMap(Blocks::within)
                            .anyMatch(Expr.Reference.class::isInstance))));

    static EngineFeatures of(LoadedModules modules) {
        return new EngineFeatures(
                ALL.stream().filter(it -> it.isUsed().test(modules)).toList());
    }

    boolean existIn(EngineName engine) {
        return used.stream().allMatch(it -> it.since().containsKey(engine));
    }

    /** The given constraints, and one for each feature that the engine has. */
    List<String> constraints(EngineName engine, List<String> given) {
        return Stream.concat(
                        given.stream(),
                        used.stream()
                                .flatMap(it -> Stream.ofNullable(it.since().get(engine)))
                                .map(first -> ">= " + first))
                .toList();
    }

    /** Such as {@code action blocks (Terraform 1.14 or later)}. */
    String text() {
        return used.stream()
                .map(it -> new TreeMap<>(it.since())
                        .entrySet().stream()
                                .map(first -> first.getKey() + " " + first.getValue())
                                .collect(Collectors.joining(", ", it.name() + " (", " or later)")))
                .collect(Collectors.joining(" and "));
    }

    private static Map<EngineName, String> both(String terraform, String openTofu) {
        return Map.of(EngineName.Terraform, terraform, EngineName.OpenTofu, openTofu);
    }

    private static Predicate<Block> sets(String argument) {
        return block -> Blocks.value(block, argument).isPresent();
    }

    private static Predicate<LoadedModules> has(String type, Predicate<Block> which) {
        return modules -> modules.blocks(type).anyMatch(which);
    }

    private static Predicate<LoadedModules> inLifecycle(Predicate<Block> which) {
        return modules -> Stream.of("resource", "data", "module")
                .flatMap(modules::blocks)
                .flatMap(it -> it.body().blocks("lifecycle").stream())
                .anyMatch(which);
    }
}
