package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.text.Frozen;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configuration in Git that an engine would load.
 *
 * @param files by module call
 * @param variables of the root module; without secrets and those that have no value
 * @param resources address in the configuration → what stands written there
 * @param literals the strings and numbers in the configuration from which instance keys are usually made
 */
public record StackSource(
        ConfigurationSnapshot files,
        Map<String, GivenVariable> variables,
        Map<String, DeclaredResource> resources,
        Set<String> literals) {
    public StackSource {
        variables = Frozen.map(variables);
        resources = Frozen.map(resources);
        literals = Frozen.set(literals);
    }

    /**
     * What can be compared with a plan that somebody else's engine made: values of variables may have come from anywhere, and modules
     * from outside the tree lay in another folder.
     */
    public StackSource ofElsewhere() {
        SortedMap<String, ConfigurationSnapshot.Module> own = new TreeMap<>(files.modules());
        own.values().removeIf(module -> SharedModules.isShared(module.folder()));
        return new StackSource(new ConfigurationSnapshot(own), Map.of(), resources, literals);
    }

    /** Reads a tree that the static scan did not refuse. */
    public static StackSource of(Tree tree, Loading how) {
        LoadedTree loaded = new LoadedTree(tree, how);
        Map<String, GivenVariable> variables = new HashMap<>();
        loaded.calls().getFirst().body().blocks("variable").forEach(variable -> {
            Optional<Expr> type =
                    variable.body().attribute("type").map(Attribute::value).map(StackSource::type);
            loaded.given(variable.label(0))
                    .filter(value -> !loaded.isComputedInput(variable.label(0)))
                    .ifPresent(value -> variables.put(variable.label(0), new GivenVariable(value, type)));
        });
        return new StackSource(EngineSnapshot.of(tree, how), variables, BareNames.of(loaded), LocalLiterals.of(loaded));
    }

    /** Reads only the {@link #resources}. */
    public static Map<String, DeclaredResource> resourcesOf(Tree tree, Loading how) {
        return BareNames.of(new LoadedTree(tree, how));
    }

    /** The JSON form writes a type as a text. */
    static Expr type(Expr written) {
        return written.literal()
                .filter(text -> HclReader.read("type = " + text) instanceof HclReading.Read(var body)
                        && body.attributes().size() == 1)
                .map(text -> ((HclReading.Read) HclReader.read("type = " + text))
                        .body()
                        .attributes()
                        .getFirst()
                        .value())
                .orElse(written);
    }
}
