package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.Marks;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values of a template's parameters and pseudo parameters, from the attributes of its stack. */
public final class StackParameters {
    /** Begins a value that CloudFormation reads from Parameter Store during an update. */
    static final String FROM_SSM = "{{resolve:ssm";

    /** CloudFormation returns this for a {@code NoEcho} parameter. */
    private static final Value WITHHELD = new Value.Text("****");

    private static final String NO_ECHO = "Fn::NoEcho";

    private static final Pattern ARN =
            Pattern.compile("arn:([a-z-]+):cloudformation:([a-z0-9-]+):(\\d{12}):stack/([^/]+)/.+");

    private StackParameters() {}

    /** The origin of a stack's attributes. */
    enum Side {
        PLANNED,
        DEPLOYED,
        /** The provider reads back only the parameters that it has set, so a missing one may differ from its default. */
        IMPORTED
    }

    /** The plan of a new stack has unknown {@code parameters} if its configuration sets none. The defaults then apply. */
    public static PlannedAction withDefaults(Plan plan, PlannedAction stack) {
        return Nodes.get(stack.after(), "parameters") instanceof Value.Unknown
                        && Nodes.get(plan.chosen(stack, Set.of(), Set.of()), "parameters")
                                .isEmpty()
                ? stack.of(stack.before(), Nodes.without(stack.after(), "parameters"))
                : stack;
    }

    static Map<String, Value> of(Value template, Value stack, Side side) {
        Map<String, Value> values = new HashMap<>();
        Nodes.fields(Nodes.get(template, "Parameters"))
                .forEach((name, declared) ->
                        values.put(name, value(name, declared, Nodes.get(stack, "parameters"), side)));
        values.put("AWS::NoValue", Value.nothing());
        Value topics = Nodes.get(stack, "notification_arns");
        if (!topics.isEmpty()) {
            values.put("AWS::NotificationARNs", Nodes.call("Fn::NotificationARNs", topics));
        }
        Matcher arn = ARN.matcher(Nodes.text(stack, "id"));
        if (arn.matches()) {
            List<String> names = List.of("StackId", "Partition", "Region", "AccountId", "StackName");
            names.forEach(name -> values.put("AWS::" + name, new Value.Text(arn.group(names.indexOf(name)))));
        } else if (!Nodes.text(stack, "id").isEmpty()) {
            // A stack that was imported by its name keeps that as its id.
            Map.of("AWS::StackName", "name", "AWS::Region", "region").forEach((name, attribute) -> {
                if (Nodes.get(stack, attribute) instanceof Value.Text known && !known.isEmpty()) {
                    values.put(name, known);
                }
            });
        }
        return values;
    }

    private static Value value(String name, Value declared, Value all, Side side) {
        Value given = all.bare() instanceof Value.Unknown ? all.bare() : Nodes.get(all.bare(), name);
        boolean unset = given instanceof Value.Null;
        if (side != Side.PLANNED && given.equals(WITHHELD)) {
            // The name is a key, because the strings that a sensitive value replaces are masked everywhere.
            return Nodes.call(NO_ECHO, Nodes.call(name, Nodes.TRUE));
        }
        if (side == Side.IMPORTED && unset) {
            return Nodes.call("Fn::DeployedValue", new Value.Text(name));
        }
        Value value = unset ? Nodes.get(declared, "Default") : given;
        if (value instanceof Value.Null) {
            return Nodes.call("Ref", new Value.Text(name));
        }
        Value typed = typed(value.bare(), Nodes.text(declared, "Type"));
        return value instanceof Value.Secret
                        || all instanceof Value.Secret
                        || Nodes.get(all, name) instanceof Value.Secret
                ? new Value.Secret(typed)
                : typed;
    }

    private static Value typed(Value value, String type) {
        if (type.startsWith("AWS::SSM::Parameter::Value")) {
            return new Value.Fields(Map.of(
                    "Fn::Resolve",
                    value.plain()
                            .<Value>map(name -> new Value.Text(FROM_SSM + ":" + name + "}}"))
                            .orElse(value)));
        }
        return type.equals("CommaDelimitedList") || type.startsWith("List<")
                ? Nodes.literal(value)
                        .map(text -> Nodes.map(
                                Evaluator.split(text, ","),
                                item -> new Value.Text(
                                        item.plain().orElseThrow().strip())))
                        .orElse(value)
                : value;
    }

    /** The {@code NoEcho} parameters that a deployed value depends on. */
    static Stream<String> withheldIn(Value value) {
        return Nodes.all(value).stream()
                .flatMap(node -> Nodes.fields(Nodes.get(node, NO_ECHO)).keySet().stream())
                .distinct();
    }

    private static boolean isNoEcho(Value declared) {
        return !Nodes.get(declared, "NoEcho").isEmpty()
                && !Nodes.text(declared, "NoEcho").equalsIgnoreCase("false");
    }

    /** The names of the parameters that either template hides, or that CloudFormation has withheld. */
    static Set<String> hidden(List<Value> templates, Value deployed) {
        Set<String> names = new HashSet<>();
        templates.forEach(template -> Nodes.fields(Nodes.get(template, "Parameters"))
                .forEach((name, declared) -> {
                    if (isNoEcho(declared)) {
                        names.add(name);
                    }
                }));
        Nodes.fields(Nodes.get(deployed, "parameters")).forEach((name, value) -> {
            if (value.equals(WITHHELD)) {
                names.add(name);
            }
        });
        return names;
    }

    /** The stack's attributes with these parameters marked as sensitive. */
    static Value marked(Value stack, Set<String> hidden) {
        return markedIn(stack, "parameters", hidden, Value.Secret::new);
    }

    /** The template with the defaults of these parameters marked as sensitive. */
    static Value markedDefaults(Value template, Set<String> hidden) {
        return markedIn(
                template,
                "Parameters",
                hidden,
                declared -> Nodes.get(declared, "Default").isEmpty()
                        ? declared
                        : Nodes.with(declared, "Default", new Value.Secret(Nodes.get(declared, "Default"))));
    }

    private static Value markedIn(Value object, String member, Set<String> hidden, UnaryOperator<Value> mark) {
        Map<String, Value> all = new TreeMap<>(Nodes.fields(Nodes.get(object, member)));
        all.replaceAll((name, value) -> hidden.contains(name) && !(value instanceof Value.Secret) && !value.isEmpty()
                ? mark.apply(value)
                : value);
        return all.isEmpty() ? object : Nodes.with(object, member, Value.Fields.of(all));
    }

    /** The values and defaults of a plan's parameters that are {@code NoEcho} or have a secret's name. The engine does not mark them. */
    public static Set<String> secrets(Plan plan, Catalog catalog, BiPredicate<String, Value> isNamedSecret) {
        Set<String> secrets = new HashSet<>();
        TemplateSources sources = new TemplateSources(plan, catalog.cloudFormation(), Stream::empty);
        Stream.concat(plan.actions().stream(), plan.drift().stream())
                .filter(StackExpansion::isStack)
                .forEach(action -> {
                    List<Value> templates = sources.documents(action);
                    Set<String> hidden = hidden(templates, action.before());
                    values(templates, action)
                            .filter(it -> isNamedSecret.test(it.getKey(), it.getValue()))
                            .forEach(it -> hidden.add(it.getKey()));
                    Stream.concat(
                                    templates.stream().map(it -> markedDefaults(it, hidden)),
                                    Stream.of(action.before(), action.after()).map(it -> marked(it, hidden)))
                            .forEach(it -> secrets.addAll(Marks.secrets(it)));
                });
        return secrets;
    }

    /** Each parameter's name with its defaults, and with its old and new value. */
    private static Stream<Map.Entry<String, Value>> values(List<Value> templates, PlannedAction stack) {
        return Stream.concat(
                        templates.stream()
                                .map(it -> Nodes.map(
                                        Nodes.get(it, "Parameters"), declared -> Nodes.get(declared, "Default"))),
                        Stream.of(stack.before(), stack.after()).map(it -> Nodes.get(it, "parameters")))
                .flatMap(it -> Nodes.fields(it).entrySet().stream());
    }
}
