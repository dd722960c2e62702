package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The blocks and locals of a loaded configuration, by address. */
final class Declarations {
    /** A {@code moved} or {@code import} block, with the addresses that it concerns. */
    record Relocation(List<String> addresses, String text, Block block, ModuleCall module) {}

    private final LoadedTree tree;
    private final ProviderBindings providers;
    private final Map<String, ModuleCall> calls = new HashMap<>();
    private final Map<String, Map<String, Block>> blocks = new HashMap<>();

    private final List<Relocation> relocations = new ArrayList<>();

    Declarations(LoadedTree tree) {
        this.tree = tree;
        this.providers = new ProviderBindings(new WrittenValues(tree));
        for (ModuleCall module : tree.calls()) {
            calls.put(module.path(), module);
            for (Block block : module.body().blocks()) {
                if (block.type().equals("moved") || block.type().equals("import")) {
                    relocations.add(relocation(block, module));
                }
            }
        }
    }

    private Relocation relocation(Block block, ModuleCall module) {
        if (Moves.address(block, "to").isEmpty()
                || (block.type().equals("moved") && Moves.address(block, "from").isEmpty())) {
            throw new Undecidable("an address in "
                    + Place.quoted(tree.fileOf(block).text()) + ", line " + block.line() + ", cannot be parsed");
        }
        return new Relocation(
                List.of(module.path() + Moves.address(block, "from"), module.path() + Moves.address(block, "to")),
                module.path()
                        + block.body().attributes().stream()
                                .map(it -> it.name() + "=" + syntax(it.value()))
                                .sorted()
                                .toList(),
                block,
                module);
    }

    /** An expression without its line numbers. */
    static String syntax(Expr expr) {
        return expr.toString().replaceAll("\\[line=\\d+,", "[");
    }

    LoadedTree tree() {
        return tree;
    }

    /** Such as {@code resource.aws_vpc.main} or {@code provider.aws.west}. */
    static String address(Block block) {
        return block.type().equals("provider")
                ? "provider." + ProviderBindings.called(block)
                : block.type()
                        + block.labels().stream().map(label -> "." + label).collect(Collectors.joining());
    }

    /** The blocks of a module with the data sources in its checks. Blocks that share an address are numbered. */
    Map<String, Block> blocks(ModuleCall module) {
        return blocks.computeIfAbsent(module.folder(), folder -> {
            Map<String, Block> all = new LinkedHashMap<>();
            Map<String, Integer> seen = new HashMap<>();
            List<Block> found = new ArrayList<>(module.body().blocks());
            module.body()
                    .blocks("check")
                    .forEach(check -> found.addAll(check.body().blocks("data")));
            for (Block block : found) {
                int number = seen.merge(address(block), 1, Integer::sum);
                all.put(address(block) + (number > 1 ? " #" + number : ""), block);
            }
            return all;
        });
    }

    Optional<Block> block(ModuleCall module, String address) {
        return Optional.ofNullable(blocks(module).get(address));
    }

    /** The call with the same path as one of another configuration. */
    Optional<ModuleCall> same(ModuleCall other) {
        return Optional.ofNullable(calls.get(other.path()));
    }

    Optional<Expr> local(ModuleCall module, String name) {
        return tree.definitions().local(module, name).map(Definitions.Definition::value);
    }

    /** Whether this configuration has a resource of another one, and sets this argument or nested block in it. */
    boolean hasArgument(ModuleCall module, String address, String name) {
        return same(module)
                .flatMap(call -> block(call, address))
                .filter(block -> block.body().attribute(name).isPresent()
                        || !block.body().blocks(name).isEmpty())
                .isPresent();
    }

    /** The provider configuration that manages a block, and the provider's source. */
    String provider(Block block, ModuleCall module) {
        ProviderBindings.Binding binding = providers.of(block, module);
        String local = binding.name().split("\\.", 2)[0];
        return binding.path() + " " + source(binding.module(), local) + " " + source(module, local);
    }

    /** The provider configuration that manages a block. */
    ProviderBindings.Binding binding(Block block, ModuleCall module) {
        return providers.of(block, module);
    }

    /** The source of the provider that manages a block. */
    String source(Block block, ModuleCall module) {
        return source(module, binding(block, module).name().split("\\.", 2)[0]);
    }

    /** The source of a provider's local name. */
    String source(ModuleCall module, String name) {
        return module.body().blocks("terraform").stream()
                .flatMap(terraform -> terraform.body().blocks("required_providers").stream())
                .flatMap(required -> required.body().attribute(name).stream())
                .flatMap(line -> line.value() instanceof Expr.ObjectOf object
                        ? object.value("source").flatMap(Expr::literal).stream()
                        : Optional.<String>empty().stream())
                .map(ScanPolicy::source)
                .findFirst()
                .orElseGet(() -> ScanPolicy.source(name));
    }

    /** The {@code moved} and {@code import} blocks that concern a resource or a module around it. */
    Set<String> relocations(Block resource, ModuleCall module) {
        return concerning(resource, module).map(Relocation::text).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The same as blocks. */
    Stream<Relocation> concerning(Block resource, ModuleCall module) {
        String address = module.path() + resource.label(0) + "." + resource.label(1) + ".";
        return relocations.stream()
                .filter(it -> it.addresses().stream().anyMatch(other -> address.startsWith(other + ".")));
    }

    /** The arguments for which a resource keeps what its state has. */
    String ignoredChanges(Block resource) {
        return resource.body().blocks("lifecycle").stream()
                .flatMap(lifecycle -> lifecycle.body().attribute("ignore_changes").stream())
                .map(it -> syntax(it.value()))
                .collect(Collectors.joining());
    }
}
