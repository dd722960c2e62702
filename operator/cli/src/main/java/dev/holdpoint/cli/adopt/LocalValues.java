package dev.holdpoint.cli.adopt;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Gives a stack the values of the variable files that only the working copy has.
 *
 * @param consent whether the user lets a stack have the values of these files
 * @param plain variables that the user says are no secrets
 * @param secret variables that the user says are secrets
 */
public record LocalValues(BiPredicate<String, Set<String>> consent, Set<String> plain, Set<String> secret) {
    public static final LocalValues NONE = new LocalValues((stack, files) -> false, Set.of(), Set.of());

    /** A shorter secret cannot be masked, so runs refuse it. */
    private static final int SHORTEST_SECRET = 6;

    /** @param text as the stack or its Secret stores it */
    public record Value(String name, String file, String text, boolean secret) {
        @Override
        public String toString() {
            return name;
        }
    }

    private record Assignment(String file, Attribute attribute) {}

    /** Fills the draft's {@code localValues}, and reports each value that it does not take as a need. */
    void take(StackDraft draft, Body root, RepositoryIndex index) {
        if (index.workingCopy().files().isEmpty()) {
            return;
        }
        List<String> files = VariableFiles.loaded(draft.deployment, index);
        Set<String> local = files.stream().filter(index::isLocal).collect(Collectors.toCollection(LinkedHashSet::new));
        if (local.isEmpty()) {
            return;
        }
        boolean agreed = consent.test(draft.name, local);
        Map<String, Assignment> last = new HashMap<>();
        for (String file : files) {
            if (local.contains(file) && index.workingCopy().variables(file) instanceof Parsed.Bad<Body>(var reason)) {
                if (agreed) {
                    throw UserError.badInputLine(reason + ". Correct the file, or pass --no-local-values");
                }
                draft.need(NeedKind.VARIABLE, file, reason + ". Add its values to the stack.");
            }
            index.body(file)
                    .ifPresent(body -> body.attributes().forEach(it -> last.put(it.name(), new Assignment(file, it))));
        }
        for (Block variable : root.blocks("variable")) {
            String name = variable.label(0);
            Assignment set = last.get(name);
            if (set == null
                    || !local.contains(set.file())
                    || draft.deployment.variables.containsKey(name)
                    || draft.keyVariables.contains(name)) {
                continue;
            }
            draft.localVariables.add(name);
            Optional<VariableValue> value =
                    VariableValue.of(variable, set.attribute().value());
            Secrecy secrecy = secret.contains(name)
                    ? Secrecy.SECRET
                    : plain.contains(name)
                            ? Secrecy.PLAIN
                            : value.map(it -> Secrecy.of(it, root)).orElse(Secrecy.DOUBTFUL);
            if (value.isPresent()
                    && value.get().value().isNull()
                    && value.equals(Blocks.value(variable, "default").flatMap(it -> VariableValue.of(variable, it)))) {
                continue;
            }
            String place = set.file() + ":" + set.attribute().line();
            if (agreed) {
                take(
                        draft,
                        set,
                        value.orElseThrow(() -> unusable(set, "is computed", "Write the result")),
                        secrecy,
                        root);
            } else if (secrecy == Secrecy.PLAIN) {
                draft.need(
                        NeedKind.VARIABLE,
                        name,
                        "It is set in " + place + ", which is not in Git. Add it to variables.");
            } else {
                VariableNeeds.needSecret(draft, name);
            }
        }
    }

    private static void take(StackDraft draft, Assignment set, VariableValue value, Secrecy secrecy, Body root) {
        String name = set.attribute().name();
        boolean isSecret = secrecy != Secrecy.PLAIN;
        String text = value.text(isSecret)
                .orElseThrow(() -> value.value().isNull()
                        ? unusable(set, "is null, which a stack cannot pass", "Move it to a variable file in Git")
                        : unusable(
                                set,
                                "is a list or a map",
                                "Declare its type in the repository, or move it to a variable file in Git"));
        String ifPlain = "Pass --plain-variable " + name + " if it is no secret";
        if (isSecret && text.strip().length() < SHORTEST_SECRET) {
            throw unusable(set, "may be a secret, but is too short to be masked", ifPlain);
        }
        if (isSecret && Secrecy.isUsedIn(Set.of("for_each"), name, root)) {
            throw unusable(set, "may be a secret, but for_each cannot use one", ifPlain);
        }
        if (value.becomesString()) {
            draft.notes.add(
                    "The variable " + name
                            + " has no type, so it gets its value as a string. Declare its type if the first plan shows a difference.");
        }
        draft.localValues.add(new Value(name, set.file(), text, isSecret));
        if (isSecret) {
            VariableNeeds.addSecret(draft, name);
        } else {
            VariableNeeds.addPlain(draft, name, text);
        }
    }

    private static UserError unusable(Assignment set, String cause, String remedy) {
        return UserError.badInputLine(set.file() + ":" + set.attribute().line() + ": the value of "
                + set.attribute().name() + " " + cause + ". " + remedy + ", or pass --no-local-values");
    }
}
