package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackVariable;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives a stack the variables that CI sets, and reports those that still have no value. No secret value is copied. */
final class VariableNeeds {
    private VariableNeeds() {}

    /** Copies the plain values. Call it before {@link #report}, and load the modules again if it returns true. */
    static boolean copy(StackDraft draft, Body root) {
        for (Block variable : root.blocks("variable")) {
            String value = draft.deployment.variables.get(variable.label(0));
            if (value != null
                    && !draft.keyVariables.contains(variable.label(0))
                    && !isSecret(variable, draft.deployment)) {
                addPlain(draft, variable.label(0), value);
            }
        }
        return draft.spec.variables != null;
    }

    /** {@code TF_VAR_} overrides a default and a unit's input, which are then often placeholders. A variable file overrides it. */
    static void takeFromCi(StackDraft draft, Body root, CiEvidence ci, RepositoryIndex index) {
        List<String> names = root.blocks("variable").stream()
                .map(it -> it.label(0))
                .filter(ci::sets)
                .toList();
        if (names.isEmpty()) {
            return;
        }
        Set<String> assigned = new HashSet<>(draft.deployment.variables.keySet());
        Stream.concat(
                        VariableFiles.loaded(draft.deployment, index).stream(),
                        draft.unitFiles.stream().filter(it -> it.contains(".tfvars")))
                .flatMap(file -> index.body(file).stream())
                .forEach(body -> body.attributes().forEach(it -> assigned.add(it.name())));
        names.stream().filter(name -> !assigned.contains(name)).forEach(draft.deployment.computedVariables::add);
    }

    /** @param given whether a variable has a value in the repository */
    static void report(StackDraft draft, Body root, Predicate<String> given) {
        Deployment deployment = draft.deployment;
        for (Block variable : root.blocks("variable")) {
            String name = variable.label(0);
            boolean secret = isSecret(variable, deployment);
            boolean fromCi =
                    deployment.computedVariables.contains(name) || (secret && deployment.variables.containsKey(name));
            if (draft.localVariables.contains(name)
                    || draft.keyVariables.contains(name)
                    || (given.test(name) && !fromCi)) {
                continue;
            }
            if (secret) {
                needSecret(draft, name);
            } else if (fromCi) {
                draft.need(
                        NeedKind.VARIABLE,
                        name,
                        "Your CI sets it. Add that value to variables, or to secrets.variables if it is secret.");
            } else {
                draft.need(
                        NeedKind.VARIABLE,
                        name,
                        "Add it to variables, or to a file in varFiles. If it is secret, add it to secrets.variables instead.");
            }
        }
    }

    static void addPlain(StackDraft draft, String name, String value) {
        StackVariable variable = new StackVariable();
        variable.name = name;
        variable.value = value;
        draft.spec.variables = with(draft.spec.variables, variable).toList();
    }

    /** The stack's Secret has its name, and a key for each variable. */
    static void addSecret(StackDraft draft, String name) {
        StackSecrets secrets = Objects.requireNonNullElseGet(draft.spec.secrets, StackSecrets::new);
        secrets.variables = with(secrets.variables, reference(draft.name, name))
                .collect(Collectors.toMap(it -> it.name, it -> it, (first, again) -> first, TreeMap::new))
                .values()
                .stream()
                .toList();
        draft.spec.secrets = secrets;
    }

    static void needSecret(StackDraft draft, String name) {
        addSecret(draft, name);
        needKey(draft, name);
    }

    /** The same for an environment variable of plans. */
    static void needSecretEnvironment(StackDraft draft, String name) {
        addSecretEnvironment(draft, name, draft.name);
        needKey(draft, name);
    }

    static void addSecretEnvironment(StackDraft draft, String name, String secret) {
        draft.spec.secrets = Objects.requireNonNullElseGet(draft.spec.secrets, StackSecrets::new);
        draft.spec.secrets.planEnv =
                with(draft.spec.secrets.planEnv, reference(secret, name)).toList();
    }

    private static SecretValue reference(String secret, String name) {
        SecretValue reference = new SecretValue();
        reference.name = name;
        reference.secret = secret;
        reference.key = name;
        return reference;
    }

    private static void needKey(StackDraft draft, String name) {
        draft.need(
                NeedKind.SECRET,
                name,
                "Create the key " + name + " in the Secret " + draft.name + " of the namespace holdpoint-secrets.",
                "Create a key for each in the Secret with the stack's name, in the namespace holdpoint-secrets.");
    }

    private static <T> Stream<T> with(List<T> listOrNull, T item) {
        return Stream.concat(Stream.ofNullable(listOrNull).flatMap(List::stream), Stream.of(item));
    }

    private static boolean isSecret(Block variable, Deployment deployment) {
        return SecretHints.isSecret(variable)
                || SecretHints.isSecretValue(deployment.variables.getOrDefault(variable.label(0), ""));
    }
}
