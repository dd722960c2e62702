package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.hcl.Block;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds edits that a human reader would notice but the plan's verdict cannot. A change without any needs no reader.
 *
 * <p>The results of data sources are in the plan file and cannot be verified (docs/security/security-model.md). Where one sets a
 * resource's value, the plan shows the value; where it sets a provider's target, nothing does. Every provider's target
 * must therefore be written in the files, and a new or reconfigured provider needs a reader.
 */
public final class BlindSpots {
    /** Blocks of which a plan shows all that they do. */
    private static final Set<String> SHOWN = Set.of("data", "locals", "output", "variable");

    private BlindSpots() {}

    /** @return each as half a sentence, for people */
    public static List<String> between(Tree before, Tree after, Loading how) {
        LoadedTree old = new LoadedTree(before, how);
        LoadedTree now = new LoadedTree(after, how);
        if (!old.isWhole() || !now.isWhole()) {
            return List.of("a file of the configuration cannot be read");
        }
        List<String> found = new ArrayList<>();
        Set<RepoPath> loaded = new HashSet<>(old.files());
        loaded.addAll(now.files());
        Set<RepoPath> paths = new TreeSet<>(before.files().keySet());
        paths.addAll(after.files().keySet());
        paths.stream()
                .filter(path -> !loaded.contains(path))
                .filter(path ->
                        !Arrays.equals(before.files().get(path), after.files().get(path)))
                .forEach(path -> found.add(Place.quoted(path.text()) + " changes, which is no configuration"));
        SortedMap<String, String> was = unshown(old);
        SortedMap<String, String> is = unshown(now);
        Set<String> written = new TreeSet<>(was.keySet());
        written.addAll(is.keySet());
        written.stream()
                .filter(what -> !Objects.equals(was.get(what), is.get(what)))
                .forEach(what -> found.add(
                        what + (was.containsKey(what) ? is.containsKey(what) ? " changes" : " is gone" : " is new")));
        ProviderBindings providers = new ProviderBindings(new WrittenValues(now));
        for (ModuleCall module : now.calls()) {
            for (Block provider : module.body().blocks("provider")) {
                providers.places(provider, module).forEach((setting, value) -> {
                    if (!value.settled()) {
                        found.add(Place.quoted(setting) + " of the provider "
                                + Place.quoted(ProviderBindings.called(provider)) + " does not stand written");
                    }
                });
            }
        }
        return List.copyOf(found);
    }

    /** What it is, for people → all that stands there. */
    private static SortedMap<String, String> unshown(LoadedTree tree) {
        WrittenValues values = new WrittenValues(tree);
        SortedMap<String, String> all = new TreeMap<>();
        for (ModuleCall module : tree.calls()) {
            for (Block block : module.body().blocks()) {
                switch (block.type()) {
                    case "resource" -> {
                        String of = " of " + Place.quoted(module.path() + block.label(0) + "." + block.label(1));
                        block.body()
                                .attribute("provider")
                                .ifPresent(one -> all.put(
                                        "the provider" + of,
                                        values.of(one.value(), module).text()));
                        block.body()
                                .blocks("lifecycle")
                                .forEach(one -> all.merge(
                                        "the lifecycle" + of, values.all(one.body(), module), String::concat));
                    }
                    case "module" ->
                        block.body()
                                .attribute("providers")
                                .ifPresent(one -> all.put(
                                        "what " + Place.quoted(module.path() + "module." + block.label(0))
                                                + " has for providers",
                                        values.of(one.value(), module).text()));
                    case "provider" ->
                        all.merge(
                                "the provider " + Place.quoted(module.path() + ProviderBindings.called(block)),
                                values.all(block.body(), module),
                                String::concat);
                    default -> {
                        if (!SHOWN.contains(block.type())) {
                            all.merge(
                                    "the block " + Place.quoted(module.path() + block.type()),
                                    block.labels() + values.all(block.body(), module),
                                    String::concat);
                        }
                    }
                }
            }
        }
        return all;
    }
}
