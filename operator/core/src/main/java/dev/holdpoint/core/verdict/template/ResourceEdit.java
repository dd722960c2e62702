package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The differences between two versions of one resource.
 *
 * @param changed the properties and attributes that differ
 * @param replacing the changed paths that replace the resource
 * @param undecided the changed paths that may replace it
 */
record ResourceEdit(Set<String> changed, List<String> replacing, List<String> undecided) {
    /** Property → the {@code UpdatePolicy} with which it changes in place. */
    private static final Map<String, String> ONLINE = Map.of(
            "EngineVersion",
            "EnableVersionUpgrade",
            "ElasticsearchVersion",
            "EnableVersionUpgrade",
            "NumNodeGroups",
            "UseOnlineResharding",
            "NodeGroupConfiguration",
            "UseOnlineResharding");

    private static final String DEFINITIONS = "AttributeDefinitions";

    static ResourceEdit between(TemplateResource old, TemplateResource now) {
        Predicate<String> differs =
                path -> !Nodes.same(Nodes.part(old.properties(), path), Nodes.part(now.properties(), path));
        List<String> undecided = new ArrayList<>(old.schema().mayReplace().stream()
                .filter(differs)
                .filter(path -> !isOnline(now, path))
                .toList());
        if (undecided.remove("*")) {
            undecided.addAll(changed(old.properties(), now.properties()));
        }
        if (old.type().startsWith("AWS::DynamoDB::") && differs.test(DEFINITIONS) && retypesKey(old, now)) {
            undecided.add(DEFINITIONS);
        }
        return new ResourceEdit(
                changed(old.values(), now.values()),
                old.schema().replaces().stream().filter(differs).toList(),
                undecided);
    }

    static Set<String> changed(Value before, Value after) {
        Set<String> names = new TreeSet<>(Nodes.fields(before).keySet());
        names.addAll(Nodes.fields(after).keySet());
        names.removeIf(name -> Nodes.same(Nodes.get(before, name), Nodes.get(after, name)));
        return names;
    }

    private static boolean isOnline(TemplateResource resource, String path) {
        if (resource.type().equals("AWS::AutoScaling::AutoScalingGroup")) {
            // Without this policy, CloudFormation keeps the group and at most replaces its instances.
            Value replaces = Nodes.part(resource.attributes(), "UpdatePolicy.AutoScalingReplacingUpdate.WillReplace");
            return replaces.isEmpty() || Nodes.same(replaces, Nodes.FALSE);
        }
        return ONLINE.containsKey(path)
                && Nodes.text(Nodes.get(resource.attributes(), "UpdatePolicy"), ONLINE.get(path))
                        .equals("true");
    }

    /** A table gains and loses attribute definitions with its indexes, but an existing one cannot change its type. */
    private static boolean retypesKey(TemplateResource old, TemplateResource now) {
        Map<String, Value> types = new HashMap<>();
        for (TemplateResource side : List.of(old, now)) {
            if (!(Nodes.part(side.properties(), DEFINITIONS) instanceof Value.Many(var definitions))) {
                return true;
            }
            for (Value definition : definitions) {
                Optional<String> name = Nodes.literal(Nodes.get(definition, "AttributeName"));
                Value type = Nodes.get(definition, "AttributeType");
                if (name.isEmpty()
                        || !types.computeIfAbsent(name.get(), any -> type).equals(type)) {
                    return true;
                }
            }
        }
        return false;
    }

    List<String> causes() {
        return Stream.concat(replacing.stream(), undecided.stream()).distinct().toList();
    }
}
