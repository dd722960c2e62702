package dev.holdpoint.review.engine;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PriorState;
import dev.holdpoint.core.plan.StateResource;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.BackendOverride;
import dev.holdpoint.core.scan.ConfigurationSnapshot;
import dev.holdpoint.core.scan.EngineSnapshot;
import dev.holdpoint.core.scan.SharedModules;
import dev.holdpoint.review.NestedJson;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What an opened plan file holds besides the plan itself, in the words of the verdict. */
final class PlanFileContents {
    private static final String OVERRIDE = BackendOverride.STEM + ".tf";
    private static final String INSTALLED = "/.terraform/modules/";

    /** The engine reads these names in any case: another form of one would hide something. */
    private static final Set<String> RECORD = Set.of("Key", "Dir", "Source", "Version");

    private PlanFileContents() {}

    /**
     * Reads it.
     *
     * @param root folder in the repository that the engine worked in
     * @throws InvalidPlanFile when it is not what an engine writes, or its backend override is not ours
     */
    static PlanContents of(PlanFile plan, String root) throws InvalidPlanFile {
        SortedMap<String, ConfigurationSnapshot.Module> modules = modules(plan, root);
        ConfigurationSnapshot.Module first = modules.get("");
        SortedMap<String, Sha256> files = new TreeMap<>(first.files());
        byte[] override = TofuEngine.BACKEND.getBytes(StandardCharsets.UTF_8);
        if (!Arrays.equals(plan.configuration().get("/" + OVERRIDE), override)) {
            throw new InvalidPlanFile("its backend override is not ours");
        }
        files.remove(OVERRIDE);
        modules.put("", new ConfigurationSnapshot.Module(first.folder(), files));
        return with(modules, plan, false);
    }

    /**
     * Reads one that was made anywhere. What was installed from elsewhere is left out: no tree has it.
     *
     * @param root as in {@link #of}
     * @throws InvalidPlanFile when it is not what an engine writes
     */
    static PlanContents ofForeign(PlanFile plan, String root) throws InvalidPlanFile {
        SortedMap<String, ConfigurationSnapshot.Module> modules = modules(plan, root);
        modules.values()
                .removeIf(module ->
                        ("/" + module.folder() + "/").contains(INSTALLED) || SharedModules.isShared(module.folder()));
        return with(modules, plan, true);
    }

    private static PlanContents with(
            SortedMap<String, ConfigurationSnapshot.Module> modules, PlanFile plan, boolean foreign)
            throws InvalidPlanFile {
        Map<String, StateResource> held =
                StateJson.held(plan.state()).orElseThrow(() -> new InvalidPlanFile("its prior state cannot be read"));
        return new PlanContents(
                plan.outline(),
                new PriorState(plan.prior().lineage(), plan.prior().serial()),
                held,
                providers(plan),
                new ConfigurationSnapshot(modules),
                plan.scope(),
                plan.destroys(),
                foreign);
    }

    /** The state as it was found, after moves: it still has what the refresh lost, with the provider that looked for it. */
    private static Map<String, String> providers(PlanFile plan) throws InvalidPlanFile {
        Map<String, String> providers = new HashMap<>();
        StateJson.held(plan.previousState())
                .orElseThrow(() -> new InvalidPlanFile("its previous state cannot be read"))
                .forEach((address, held) -> providers.put(address, held.provider()));
        return providers;
    }

    private static SortedMap<String, ConfigurationSnapshot.Module> modules(PlanFile plan, String root)
            throws InvalidPlanFile {
        Optional<Value> list = NestedJson.parse(new String(plan.modules(), StandardCharsets.UTF_8));
        if (list.isEmpty() || !(list.get() instanceof Value.Many(var entries))) {
            throw new InvalidPlanFile("its list of modules cannot be read");
        }
        SortedMap<String, SortedMap<String, Sha256>> files = new TreeMap<>();
        plan.configuration().forEach((name, content) -> {
            int slash = name.lastIndexOf('/');
            files.computeIfAbsent(name.substring(0, slash), key -> new TreeMap<>())
                    .put(name.substring(slash + 1), Sha256.of(content));
        });
        SortedMap<String, ConfigurationSnapshot.Module> modules = new TreeMap<>();
        for (Value entry : entries) {
            if (!(entry instanceof Value.Fields(var fields)) || !RECORD.containsAll(fields.keySet())) {
                throw new InvalidPlanFile("its list of modules has a field that no engine writes");
            }
            String key = text(entry, "Key");
            String folder = EngineSnapshot.folder(root, text(entry, "Dir"))
                    .orElseThrow(() -> new InvalidPlanFile("a module lies outside of the tree"));
            SortedMap<String, Sha256> own =
                    Optional.ofNullable(files.remove(key)).orElseGet(TreeMap::new);
            if (modules.put(key, new ConfigurationSnapshot.Module(folder, own)) != null) {
                throw new InvalidPlanFile("a module is listed twice");
            }
        }
        if (!files.isEmpty()) {
            throw new InvalidPlanFile("it holds files of a module that it does not list");
        }
        if (!modules.containsKey("")) {
            throw new InvalidPlanFile("its configuration has no root module");
        }
        return modules;
    }

    private static String text(Value entry, String name) {
        return entry.at(name).getFirst().plain().orElse("");
    }
}
