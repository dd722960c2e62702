package dev.holdpoint.review.derive;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.OutputChange;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.SecretFlow;
import dev.holdpoint.core.scan.Sensitivity;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.template.TemplateSources;
import dev.holdpoint.review.scan.ConfigurationParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Marks the values that depend on a secret and that the engine has left unmarked. The result is for display only. */
final class DerivedSecrets {
    private final Plan plan;
    private final SecretFlow head;
    private final Optional<SecretFlow> base;
    private final Map<String, List<Supplier<Value>>> instances = new HashMap<>();
    private final Set<String> masked = new HashSet<>();

    DerivedSecrets(Plan plan, StackSpec stack, Tree files, Optional<Tree> baseFiles) {
        this.plan = plan;
        Map<String, Value> prior = plan.surroundings().priorValues();
        prior.keySet().forEach(address -> add(address, () -> prior.get(address)));
        Stream.concat(plan.actions().stream(), plan.drift().stream()).forEach(action -> {
            add(action.stateAddress(), action::before);
            add(action.address(), action::after);
        });
        head = ConfigurationParser.secretFlow(files, stack, this::marksAt);
        base = baseFiles.map(tree -> ConfigurationParser.secretFlow(tree, stack, this::marksAt));
    }

    private void add(String address, Supplier<Value> values) {
        instances
                .computeIfAbsent(Address.configured(address), any -> new ArrayList<>())
                .add(values);
    }

    private Sensitivity marksAt(String address) {
        return Sensitivity.anyOf(
                instances.getOrDefault(address, List.of()).stream().map(it -> marks(it.get())));
    }

    private static Sensitivity marks(Value value) {
        if (value instanceof Value.Fields(var fields)) {
            return Sensitivity.object(fields.entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, it -> marks(it.getValue()))));
        }
        if (value instanceof Value.Many(var items)) {
            return Sensitivity.list(Sensitivity.anyOf(items.stream().map(DerivedSecrets::marks)));
        }
        return value instanceof Value.Secret ? Sensitivity.MARKED : Sensitivity.NONE;
    }

    CheckInput mask(CheckInput seen) {
        List<ClassifiedChange> classified =
                seen.classified().stream().map(this::classified).toList();
        return seen.showing(maskedPlan(), classified);
    }

    Plan maskedPlan() {
        Plan shown = plan.with(
                plan.actions().stream().map(this::action).toList(),
                plan.drift().stream().map(this::action).toList(),
                plan.outputs().stream().map(this::output).toList());
        return BundleEvidence.masking(shown, masked);
    }

    /** Every property of a template's resources may come from a masked part of its text or parameters. */
    private ClassifiedChange classified(ClassifiedChange one) {
        if (one.member().isEmpty()) {
            return new ClassifiedChange(action(one.action()), one.facts(), one.role());
        }
        PlannedAction stack = one.member().get().stack();
        boolean derived = !action(stack).equals(stack)
                || plan.actions().stream()
                        .anyMatch(it -> TemplateSources.uploadsFor(stack, it)
                                && !action(it).equals(it));
        Sensitivity all = derived ? Sensitivity.ESCAPED : Sensitivity.NONE;
        return new ClassifiedChange(
                one.action()
                        .of(
                                attributes(one.action().before(), all),
                                attributes(one.action().after(), all)),
                one.facts(),
                one.role());
    }

    private Sensitivity old(String address) {
        return base.map(it -> it.attributes(address)).orElse(Sensitivity.NONE);
    }

    private PlannedAction action(PlannedAction action) {
        if (action.before().isEmpty() && action.after().isEmpty()) {
            return action;
        }
        Sensitivity now = head.attributes(Address.configured(action.address()));
        return action.of(
                attributes(action.before(), now.or(old(Address.configured(action.stateAddress())))),
                attributes(action.after(), now));
    }

    private OutputChange output(OutputChange output) {
        String address = "output." + output.name();
        Sensitivity both = head.attributes(address).or(old(address)).member("value");
        return new OutputChange(
                output.name(), output.effect(), value(output.before(), both), value(output.after(), both));
    }

    private Value attributes(Value object, Sensitivity sensitivity) {
        if (!(object instanceof Value.Fields(var fields)) || !sensitivity.flat().escapes()) {
            return object;
        }
        Map<String, Value> copy = new TreeMap<>(fields);
        copy.replaceAll((name, member) -> value(member, sensitivity.member(name)));
        return Value.Fields.of(copy);
    }

    private Value value(Value value, Sensitivity sensitivity) {
        if (value instanceof Value.Null
                || value instanceof Value.Secret
                || value instanceof Value.Unknown
                || !sensitivity.flat().escapes()) {
            return value;
        }
        if (sensitivity.escapes() || value.plain().isPresent()) {
            Value secret = new Value.Secret(value.bare());
            masked.addAll(Marks.secrets(secret));
            return secret;
        }
        return value instanceof Value.Many(var items)
                ? new Value.Many(
                        items.stream().map(it -> value(it, sensitivity.item())).toList())
                : attributes(value, sensitivity);
    }
}
