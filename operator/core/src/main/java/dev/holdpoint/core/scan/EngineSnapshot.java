package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Which files of a tree an engine loads for which module call, by its own rules ({@code configload} of both engines): the
 * configuration files of a folder, but for hidden ones. A plan file holds a copy of exactly these.
 */
public final class EngineSnapshot {
    /** More than that is a module that calls itself. */
    static final int MOST_MODULES = 2_000;

    private static final Pattern CALL = Pattern.compile("module[^.]");
    private static final List<String> TERRAFORM = List.of(".tf", ".tf.json");
    private static final List<String> OPENTOFU = List.of(".tf", ".tf.json", ".tofu", ".tofu.json");

    private final SortedMap<String, SortedMap<String, byte[]>> folders = new TreeMap<>();
    private final SensitiveLiterals.JsonForm json;
    private final SharedModules modules;
    private final boolean capabilities;
    private final Function<String, RootVariables> variables;
    private final Map<String, Map<String, String>> calls = new HashMap<>();

    private EngineSnapshot(Tree tree, Loading how) {
        this.json = how.json();
        this.variables = folder -> RootVariables.in(folder, how.root(), tree::files, how.variables(), json);
        this.modules = how.modules();
        this.capabilities = how.capabilities().enabled();
        List<String> endings = how.openTofu() ? OPENTOFU : TERRAFORM;
        tree.files().forEach((path, content) -> {
            String folder = ConfigurationFile.folder(path);
            String name = folder.isEmpty() ? path.text() : path.text().substring(folder.length() + 1);
            if (!name.startsWith(".") && endings.stream().anyMatch(name::endsWith)) {
                folders.computeIfAbsent(folder, key -> new TreeMap<>()).put(name, content);
            }
        });
        if (capabilities) {
            // OpenTofu reads x.tofu in place of x.tf.
            folders.values()
                    .forEach(files -> List.copyOf(files.keySet()).stream()
                            .filter(name -> name.endsWith(".tofu") || name.endsWith(".tofu.json"))
                            .forEach(name -> files.remove(name.replaceFirst("\\.tofu(\\.json)?$", ".tf$1"))));
        }
    }

    /** The snapshot of a tree that the static scan did not refuse. */
    public static ConfigurationSnapshot of(Tree tree, Loading how) {
        return new EngineSnapshot(tree, how).from(how.root());
    }

    /** The folder that a relative path names from another one; empty when it leads out of the tree. */
    public static Optional<String> folder(String from, String relative) {
        return ModuleSources.resolve(from, relative);
    }

    private ConfigurationSnapshot from(String root) {
        SortedMap<String, ConfigurationSnapshot.Module> modules = new TreeMap<>();
        Deque<Map.Entry<String, String>> waiting = new ArrayDeque<>(List.of(Map.entry("", root)));
        while (!waiting.isEmpty() && modules.size() < MOST_MODULES) {
            Map.Entry<String, String> next = waiting.poll();
            String folder = next.getValue();
            SortedMap<String, Sha256> files = new TreeMap<>();
            folders.getOrDefault(folder, new TreeMap<>())
                    .forEach((name, content) -> files.put(name, Sha256.of(content)));
            modules.put(next.getKey(), new ConfigurationSnapshot.Module(folder, files));
            String prefix = next.getKey().isEmpty() ? "" : next.getKey() + ".";
            calls.computeIfAbsent(folder, this::calls).forEach((name, called) -> {
                if (modules.size() + waiting.size() < MOST_MODULES) {
                    waiting.add(Map.entry(prefix + name, called));
                }
            });
        }
        return new ConfigurationSnapshot(modules);
    }

    /** Saves parsing most files.  In native syntax a block's type has no escapes, and no dot follows it. */
    private static boolean mayCall(String text) {
        return CALL.matcher(text).find();
    }

    /** Name of each module call in a folder → the folder that it names. */
    private Map<String, String> calls(String folder) {
        List<ConfigurationFile> files = parsed(folder, EngineSnapshot::mayCall);
        if (capabilities && files.stream().anyMatch(file -> ConstantSources.hasComputed(file.body()))) {
            files = ConstantSources.resolve(parsed(folder, text -> true), variables.apply(folder));
        }
        Map<String, String> found = new TreeMap<>();
        files.stream()
                .flatMap(file -> file.body().blocks("module").stream())
                .forEach(call -> modules.folder(folder, call)
                        .filter(called -> !modules.isDownloaded(called) || folders.containsKey(called))
                        .ifPresent(called -> found.put(String.join(".", call.labels()), called)));
        return found;
    }

    /** @param needed selects files in native syntax by their text */
    private List<ConfigurationFile> parsed(String folder, Predicate<String> needed) {
        List<ConfigurationFile> files = new ArrayList<>();
        folders.getOrDefault(folder, new TreeMap<>()).forEach((name, content) -> {
            if (SourceText.of(content) instanceof SourceText.Plain(var text)
                    && (name.endsWith(".json") || needed.test(text))
                    && (name.endsWith(".json") ? json.configuration(text) : HclReader.read(text))
                            instanceof HclReading.Read(var body)) {
                files.add(new ConfigurationFile(new RepoPath(folder.isEmpty() ? name : folder + "/" + name), body));
            }
        });
        return files;
    }
}
