package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.TerragruntSpec;
import dev.holdpoint.api.UnitVariable;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Gives the stack of a Terragrunt unit the environment variables without which its files cannot be found. */
record UnitEnvironment(RepositoryIndex index, String folder) {

    /** Sets the draft's {@code terragrunt.env}, and reads the unit with it. */
    TerragruntUnit read(StackDraft draft, Map<String, String> given) {
        TerragruntUnit unit = with(given);
        Map<String, String> values = new TreeMap<>(given);
        values.keySet().removeIf(name -> !unit.reads(name));
        for (String name : choosingPaths(unit, given)) {
            values.put(name, "");
            draft.need(
                    NeedKind.VARIABLE,
                    name,
                    "The unit finds its files by this environment variable, and terragrunt.env has an empty value for it. Set the real one there, or run adopt with --env "
                            + name + "=VALUE.");
        }
        draft.spec.terragrunt = new TerragruntSpec();
        draft.spec.terragrunt.env = values.isEmpty()
                ? null
                : values.entrySet().stream().map(UnitEnvironment::variable).toList();
        return values.equals(given) ? unit : with(values);
    }

    /** The required variables that decide whether the unit can be read. Any other may be a secret. */
    private List<String> choosingPaths(TerragruntUnit unit, Map<String, String> given) {
        if (unit.problems().isEmpty()) {
            return List.of();
        }
        Map<String, String> all = new HashMap<>(given);
        unit.environment().forEach(name -> all.put(name, ""));
        List<EditFinding> withAll = with(all).problems();
        return unit.environment().stream()
                .filter(name -> {
                    Map<String, String> others = new HashMap<>(all);
                    others.remove(name);
                    return !withAll.containsAll(with(others).problems());
                })
                .toList();
    }

    private TerragruntUnit with(Map<String, String> environment) {
        return TerragruntUnit.read(index::list, folder, Set.of(), environment);
    }

    private static UnitVariable variable(Map.Entry<String, String> entry) {
        UnitVariable variable = new UnitVariable();
        variable.name = entry.getKey();
        variable.value = entry.getValue();
        return variable;
    }
}
