package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.TerragruntSpec;
import dev.holdpoint.api.UnitVariable;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the stack of a Terragrunt unit the environment variables that it reads, or reports them. */
record UnitEnvironment(RepositoryIndex index, String folder) {

    /** Sets the draft's {@code terragrunt.env}, and reads the unit with it. */
    TerragruntUnit read(StackDraft draft, Map<String, String> given) {
        TerragruntUnit unit = with(given);
        Map<String, String> values = new TreeMap<>(given);
        values.keySet().removeIf(name -> !unit.reads(name));
        List<String> choosing = choosingPaths(unit, given);
        choosing.forEach(name -> values.put(name, ""));
        TerragruntUnit read = values.equals(given) ? unit : with(values);
        draft.complete = choosing.isEmpty() || read.problems().isEmpty();
        for (String name : choosing) {
            draft.need(
                    NeedKind.VARIABLE,
                    name,
                    draft.complete
                            ? "The unit finds its files by this environment variable, and terragrunt.env has an empty value for it. Set the real one there, or pass --env "
                                    + name + "=VALUE."
                            : "The unit cannot be read without this environment variable. Run this again with --env "
                                    + name + "=VALUE.");
        }

        draft.spec.terragrunt = new TerragruntSpec();
        draft.spec.terragrunt.env = values.isEmpty()
                ? null
                : values.entrySet().stream().map(UnitEnvironment::variable).toList();
        return read;
    }

    /** Whether a stack may give a unit this variable. Runs set the others, or forbid them. */
    static boolean canBeSet(String name) {
        return !name.matches(
                "PATH|HOME|TMPDIR|(TF|TG|TERRAGRUNT|HOLDPOINT)_.*|AWS_(ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN)");
    }

    /**
     * Reports the variables that the stack does not set. A default is often a placeholder for laptops, so a secret one is taken from
     * the stack's Secret, and no plan starts without it.
     */
    static void report(StackDraft draft, TerragruntUnit unit, Body root) {
        Set<String> names = unit.environmentNames();
        Objects.requireNonNullElse(draft.spec.terragrunt.env, List.<UnitVariable>of())
                .forEach(it -> names.remove(it.name));
        UnitManifest.UnitInputs without = unit.inputs(Set.of());
        for (String name : names) {
            UnitManifest.UnitInputs with = unit.inputs(Set.of(name));
            List<Block> reached = root.blocks("variable").stream()
                    .filter(it -> with.isSecret(it.label(0)) && !without.isSecret(it.label(0)))
                    .toList();
            boolean secret = SecretHints.isSecretName(name)
                    || (!SecretHints.isPlainName(name) && reached.stream().anyMatch(SecretHints::isSecret));
            boolean required = unit.environment().contains(name);
            if (!canBeSet(name)) {
                reserved(draft, name, required, reached);
            } else if (required && !SecretHints.isPlainName(name)) {
                draft.need(
                        NeedKind.CREDENTIAL,
                        name,
                        "The unit reads it with get_env. Add it to secrets.planEnv and secrets.applyEnv, or to terragrunt.env if it is no secret.");
            } else if (!secret || unit.rendering().unset().contains(name)) {
                draft.need(
                        NeedKind.VARIABLE,
                        name,
                        "The unit reads it with get_env, where a default is often for laptops. Pass your pipeline's value with --env NAME=VALUE, or set it in terragrunt.env.");
            } else if (reached.isEmpty() || !reached.stream().allMatch(it -> hasSecret(draft, it.label(0)))) {
                VariableNeeds.needSecretEnvironment(draft, name);
            }
        }
    }

    private static void reserved(StackDraft draft, String name, boolean required, List<Block> reached) {
        if (required && !name.matches("PATH|HOME|TMPDIR")) {
            draft.need(
                    NeedKind.VARIABLE,
                    name,
                    "The unit reads it with get_env, and runs do not have it. Give that call a default.");
        }
        // The stack's variables override the unit's inputs.
        for (Block variable : name.startsWith("TF_VAR_") ? reached : List.<Block>of()) {
            if (SecretHints.isSecret(variable)) {
                VariableNeeds.needSecret(draft, variable.label(0));
            } else {
                draft.need(
                        NeedKind.VARIABLE,
                        variable.label(0),
                        "The unit takes it from a TF_VAR_ variable, which runs do not have. Add its value to variables.");
            }
        }
    }

    private static boolean hasSecret(StackDraft draft, String variable) {
        return draft.spec.secrets != null
                && draft.spec.secrets.variables != null
                && draft.spec.secrets.variables.stream().anyMatch(it -> it.name.equals(variable));
    }

    /** About the values of {@code --env}. */
    static List<String> notes(Map<String, String> given, List<StackDraft> drafts) {
        Set<String> used = drafts.stream()
                .flatMap(draft -> Stream.ofNullable(draft.spec.terragrunt)
                        .flatMap(it -> Stream.ofNullable(it.env))
                        .flatMap(List::stream))
                .map(it -> it.name)
                .collect(Collectors.toSet());
        List<String> notes = new ArrayList<>();
        given.forEach((name, value) -> {
            if (!used.contains(name)) {
                notes.add("No Terragrunt unit reads " + name + " with get_env, so its --env is not used.");
            } else if (SecretHints.isSecretName(name) || SecretHints.isSecretValue(value)) {
                notes.add("--env " + name
                        + " looks secret, and is written to the stacks in plain text. Leave it out, and use a Secret.");
            }
        });
        return notes;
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
