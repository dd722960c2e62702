package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.hcl.Block;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resource blocks whose meaning a change edits, directly or through variables, locals, modules and other resources. Addresses
 * have no instance keys.
 *
 * @param instances blocks that are removed, or whose {@code count} or {@code for_each} is edited, also that of their module
 * @param values blocks of which anything is edited
 */
public record EditedBlocks(Set<String> instances, Set<String> values) {
    public static final EditedBlocks NONE = new EditedBlocks(Set.of(), Set.of());

    private static final Pattern REFERENCE = Pattern.compile("(?<![\\w.])[a-z][\\w-]*+\\.[\\w-]++");

    /** The texts have references resolved, except for those to resources, which appear as {@code name} does. */
    private record Resolved(String name, String instances, String values) {}

    /** @param replaced blocks whose replacement is requested, which counts as an edit */
    public static EditedBlocks between(Tree before, Tree after, Loading how, Set<String> replaced) {
        LoadedTree oldTree = new LoadedTree(before, how);
        LoadedTree newTree = new LoadedTree(after, how);
        if (!oldTree.isWhole() || !newTree.isWhole()) {
            return NONE;
        }
        Map<String, Resolved> old = blocks(oldTree);
        Map<String, Resolved> now = blocks(newTree);
        return new EditedBlocks(
                edited(old, now, Resolved::instances, Set.of()), edited(old, now, Resolved::values, replaced));
    }

    private static Set<String> edited(
            Map<String, Resolved> old, Map<String, Resolved> now, Function<Resolved, String> text, Set<String> given) {
        Deque<String> next = new ArrayDeque<>();
        Map<String, List<String>> users = new HashMap<>();
        old.forEach((address, block) -> {
            if (given.contains(address)
                    || !now.containsKey(address)
                    || !text.apply(block).equals(text.apply(now.get(address)))) {
                next.add(address);
            }
            REFERENCE
                    .matcher(text.apply(block))
                    .results()
                    .forEach(name -> users.computeIfAbsent(name.group(), any -> new ArrayList<>())
                            .add(address));
        });
        Set<String> edited = new HashSet<>();
        while (!next.isEmpty()) {
            String address = next.remove();
            edited.add(address);
            Optional.ofNullable(users.remove(old.get(address).name())).ifPresent(next::addAll);
        }
        return edited;
    }

    private static Map<String, Resolved> blocks(LoadedTree tree) {
        WrittenValues values = new WrittenValues(tree);
        Map<String, String> modules = new HashMap<>();
        Map<String, Resolved> blocks = new HashMap<>();
        for (ModuleCall module : tree.calls()) {
            String outer = module.caller()
                    .flatMap(caller ->
                            module.call().map(call -> modules.get(caller.path()) + repetition(call, caller, values)))
                    .orElse("");
            modules.put(module.path(), outer);
            for (Block block : module.body().blocks("resource")) {
                String name = block.label(0) + "." + block.label(1);
                blocks.put(
                        module.path() + name,
                        new Resolved(
                                name,
                                outer + repetition(block, module, values),
                                outer + values.all(block.body(), module)));
            }
        }
        return blocks;
    }

    private static String repetition(Block block, ModuleCall module, WrittenValues values) {
        return Stream.concat(
                        Stream.of("count", "for_each").map(block.body()::attribute),
                        block.body().blocks("lifecycle").stream()
                                .map(it -> it.body().attribute("enabled")))
                .flatMap(Optional::stream)
                .map(it -> it.name() + "=" + values.of(it.value(), module).text() + ";")
                .collect(Collectors.joining());
    }
}
