package dev.holdpoint.core.verdict.template;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.TemplateFormat;
import dev.holdpoint.core.verdict.catalog.TemplateType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * One evaluated resource of a template.
 *
 * @param type CloudFormation's name of the type
 * @param path the CDK construct path; empty if there is none
 * @param condition true, false, or the call that decides whether the resource exists
 * @param attributes {@code DeletionPolicy}, {@code Metadata} and the other members beside the properties
 */
record TemplateResource(
        String id, String type, String path, TemplateType schema, Value condition, Value properties, Value attributes) {
    static final String ON_DELETE = "DeletionPolicy";
    static final String ON_REPLACE = "UpdateReplacePolicy";

    /** Attributes whose change leaves the resource itself untouched. */
    static final Set<String> BOOKKEEPING = Set.of(ON_DELETE, ON_REPLACE, "DependsOn");

    private static final String CUSTOM = "AWS::CloudFormation::CustomResource";
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9]{1,255}");
    static final Pattern NESTED = Pattern.compile(
            "AWS::CloudFormation::Stack(Set)?|AWS::ServiceCatalog::CloudFormationProvisionedProduct|.*::MODULE");

    /** CloudFormation's own limit is 500. */
    private static final int MAX_RESOURCES = 1_000;

    private static final TemplateType UNKNOWN = new TemplateType(
            "aws_cloudformation_unknown_resource",
            Optional.empty(),
            List.of(),
            List.of(),
            List.of("*"),
            List.of(),
            false,
            Map.of());

    /** All resources by logical id, including those whose condition is false. CDK's usage report is no resource. */
    static Map<String, TemplateResource> allOf(Value template, Map<String, Value> parameters, TemplateFormat format) {
        UnreadableTemplate.unless(!usesMacro(template), "uses a macro");
        Map<String, Value> written = Nodes.fields(Nodes.get(template, "Resources"));
        UnreadableTemplate.unless(Nodes.get(template, "Resources") instanceof Value.Fields, "has no Resources section");
        UnreadableTemplate.unless(written.size() <= MAX_RESOURCES, "has more than " + MAX_RESOURCES + " resources");
        Evaluator evaluator = new Evaluator(template, parameters);
        Map<String, TemplateResource> resources = new TreeMap<>();
        written.forEach((id, node) -> {
            String type = Nodes.text(node, "Type");
            UnreadableTemplate.unless(
                    ID.matcher(id).matches() && type.contains("::") && !parameters.containsKey(id),
                    "has a resource with an invalid logical id or type");
            if (!type.equals("AWS::CDK::Metadata")) {
                resources.put(id, of(id, node, evaluator, format));
            }
        });
        return resources;
    }

    static boolean usesMacro(Value template) {
        return !Nodes.get(template, "Transform").isEmpty()
                || !Nodes.get(template, "Hooks").isEmpty()
                || Nodes.all(template).stream()
                        .anyMatch(node -> Nodes.fields(node).containsKey("Fn::Transform"));
    }

    /** The resources of an unreadable template as they are written, since a macro usually keeps them. */
    static List<TemplateResource> writtenIn(Value template, TemplateFormat format) {
        return Nodes.fields(Nodes.get(template, "Resources")).entrySet().stream()
                .map(it -> {
                    String type = Nodes.text(it.getValue(), "Type");
                    return new TemplateResource(
                            it.getKey(),
                            type,
                            "",
                            schema(type, format),
                            Nodes.TRUE,
                            Value.nothing(),
                            Nodes.with(
                                    Value.Fields.of(Map.of()),
                                    ON_DELETE,
                                    new Value.Text(Nodes.text(it.getValue(), ON_DELETE))));
                })
                .toList();
    }

    private static TemplateType schema(String type, TemplateFormat format) {
        return format.type(type)
                .or(() -> type.startsWith("Custom::") ? format.type(CUSTOM) : Optional.empty())
                .orElse(UNKNOWN);
    }

    private static TemplateResource of(String id, Value node, Evaluator evaluator, TemplateFormat format) {
        String type = Nodes.text(node, "Type");
        Value name = Nodes.get(node, "Condition");
        Value condition = name.isEmpty() ? Nodes.TRUE : evaluator.condition(name);
        Value properties =
                condition.equals(Nodes.FALSE) ? Value.nothing() : evaluator.value(Nodes.get(node, "Properties"));
        UnreadableTemplate.unless(
                properties.isEmpty() || properties instanceof Value.Fields, "has Properties that are not a map");
        Map<String, Value> metadata = new TreeMap<>(Nodes.fields(Nodes.get(node, "Metadata")));
        metadata.keySet().removeIf(key -> key.startsWith("aws:cdk:") || key.startsWith("aws:asset:"));
        Value attributes = Nodes.with(
                Nodes.without(node, "Type", "Condition", "Properties"), "Metadata", Value.Fields.of(metadata));
        if (Nodes.get(node, ON_DELETE).isEmpty()
                && (type.equals("AWS::RDS::DBCluster")
                        || (type.equals("AWS::RDS::DBInstance") && !isInCluster(properties)))) {
            attributes = Nodes.with(attributes, ON_DELETE, new Value.Text("Snapshot"));
        }
        return new TemplateResource(
                id,
                type,
                Nodes.text(Nodes.get(node, "Metadata"), "aws:cdk:path"),
                schema(type, format),
                condition,
                properties,
                evaluator.value(attributes));
    }

    private static boolean isInCluster(Value properties) {
        Value cluster = Nodes.get(properties, "DBClusterIdentifier").bare();
        return !cluster.isEmpty() && Nodes.function(cluster).orElse("Ref").equals("Ref");
    }

    /** The instances of an Aurora cluster store no data themselves. */
    String catalogType() {
        return type.equals("AWS::RDS::DBInstance") && isInCluster(properties)
                ? "aws_rds_cluster_instance"
                : schema.catalogType();
    }

    String address(String stack) {
        return stack + "." + catalogType() + "." + id;
    }

    boolean mayExist() {
        return !condition.equals(Nodes.FALSE);
    }

    boolean isCustom() {
        return type.startsWith("Custom::") || type.equals(CUSTOM);
    }

    /** Whether it deploys a further template. */
    boolean isNested() {
        return NESTED.matcher(type).matches();
    }

    boolean retains(String policy) {
        return Set.of("Retain", "RetainExceptOnCreate").contains(Nodes.text(attributes, policy));
    }

    /** Properties and attributes in one object, as rules and the diff read them. */
    Value values() {
        Map<String, Value> all = new TreeMap<>(Nodes.fields(attributes));
        Nodes.fields(properties)
                .forEach((name, value) -> all.put(
                        all.containsKey(name) || name.equals(ON_DELETE) || name.equals(ON_REPLACE)
                                ? "Properties/" + name
                                : name,
                        value));
        // Rules take an empty object for a resource that does not exist.
        all.putIfAbsent(ON_DELETE, new Value.Text("Delete"));
        return Value.Fields.of(all);
    }

    TemplateResource withProperties(Value others) {
        return new TemplateResource(id, type, path, schema, condition, others, attributes);
    }
}
