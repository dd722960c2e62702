package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.DestroyProtections.Protection;
import dev.holdpoint.core.scan.ProviderBindings.Binding;
import dev.holdpoint.core.scan.WrittenValues.Written;
import dev.holdpoint.core.scan.hcl.Block;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares the configuration before and after a change for effects that a plan does not show: where resources are
 * managed, and {@code prevent_destroy}. Removed resources are destroyed through their old provider, as the new
 * configuration defines it.
 */
public final class QuietChanges {
    private final SortedMap<String, Declared> resources = new TreeMap<>();
    private final SortedMap<String, Declared> data = new TreeMap<>();
    private final Moves moves;
    private final WrittenValues values;
    private final DestroyProtections protections;
    private final ProviderBindings providers;
    private final ProviderInstances instances;
    private final LoadedTree tree;

    /** A resource or data source where it stands. */
    private record Declared(Block resource, ModuleCall module) {}

    private QuietChanges(LoadedTree tree) {
        this.tree = tree;
        values = new WrittenValues(tree);
        providers = new ProviderBindings(values);
        instances = new ProviderInstances(tree);
        moves = new Moves(tree.calls());
        protections = new DestroyProtections(tree);
        for (ModuleCall module : tree.calls()) {
            collect("resource", module, resources);
            collect("data", module, data);
        }
    }

    private static void collect(String type, ModuleCall module, SortedMap<String, Declared> into) {
        for (Block block : module.body().blocks(type)) {
            into.put(module.path() + block.label(0) + "." + block.label(1), new Declared(block, module));
        }
    }

    /** What changes quietly from one tree to another. */
    public static List<QuietChange> between(Tree before, Tree after, Loading how) {
        QuietChanges old = new QuietChanges(new LoadedTree(before, how));
        QuietChanges now = new QuietChanges(new LoadedTree(after, how));
        return old.tree.isWhole() && now.tree.isWhole() ? between(old, now) : List.of(new QuietChange.Unread());
    }

    private static List<QuietChange> between(QuietChanges old, QuietChanges now) {
        List<QuietChange> found = new ArrayList<>();
        SortedMap<String, Map.Entry<Binding, Binding>> pairs = new TreeMap<>();
        Map<String, Integer> managed = new TreeMap<>();
        old.resources.forEach((address, was) -> {
            String moved = now.moves.after(address);
            // A block may say that some instance moved which nobody has: what stands here is still this.
            String there = now.resources.containsKey(address) ? address : moved;
            Optional<Declared> is = Optional.ofNullable(now.resources.get(there));
            Protection protection = old.protection(was);
            if (!protection.isKeptBy(is.map(now::protection).orElse(Protection.NONE))) {
                found.add(new QuietChange.Unprotected(there));
            } else if (now.resources.containsKey(moved)
                    && !protection.isKeptBy(now.protection(now.resources.get(moved)))) {
                // Some of its instances may be at that address from now on.
                found.add(new QuietChange.Unprotected(moved));
            }
            Binding through = old.providers.of(was.resource(), was.module());
            Optional<Binding> instead = is.map(declared -> now.providers.of(declared.resource(), declared.module()))
                    .or(() -> now.tree.call(through.module().path()).map(call -> new Binding(call, through.name())));
            if (instead.isEmpty()) {
                return;
            }
            if (!through.name().equals(instead.get().name())) {
                boolean same =
                        ProviderBindings.isSame(old.providers.places(through), now.providers.places(instead.get()));
                found.add(new QuietChange.Rebound(
                        there, through.name(), instead.get().name(), same));
            } else {
                String pair = through.path() + " " + instead.get().path();
                pairs.put(pair, Map.entry(through, instead.get()));
                managed.merge(pair, 1, Integer::sum);
            }
        });
        // Where a provider is told its place by what another one reads, the other one decides over it.
        old.data.forEach((address, was) -> {
            Binding through = old.providers.of(was.resource(), was.module());
            Optional.ofNullable(now.data.get(address))
                    .map(is -> now.providers.of(is.resource(), is.module()))
                    .filter(instead -> instead.name().equals(through.name()))
                    .ifPresent(instead ->
                            pairs.putIfAbsent(through.path() + " " + instead.path(), Map.entry(through, instead)));
        });
        pairs.forEach((pair, both) -> {
            SortedMap<String, Written> before = old.providers.places(both.getKey());
            SortedMap<String, Written> after = new TreeMap<>(now.providers.places(both.getValue()));
            if (old.instances.areKept(both.getKey(), now.instances, both.getValue())) {
                after.put("for_each", before.get("for_each"));
            }
            retargeted(before, after, both.getValue().path(), managed.getOrDefault(pair, 0), found);
        });
        return List.copyOf(found);
    }

    private static void retargeted(
            SortedMap<String, Written> before,
            SortedMap<String, Written> after,
            String provider,
            int resources,
            List<QuietChange> into) {
        for (String setting : ProviderBindings.settings(before, after)) {
            Optional<Written> was = Optional.ofNullable(before.get(setting));
            Optional<Written> is = Optional.ofNullable(after.get(setting));
            if (!was.map(Written::text).equals(is.map(Written::text))) {
                boolean sure = ProviderBindings.isPlace(setting)
                        && was.filter(Written::settled).isPresent()
                        && is.filter(Written::settled).isPresent();
                into.add(
                        ProviderBindings.isCare(setting)
                                ? new QuietChange.Loosened(provider, setting)
                                : new QuietChange.Retargeted(provider, setting, sure, resources));
            }
        }
    }

    private Protection protection(Declared declared) {
        return protections.of(declared.resource(), declared.module());
    }
}
