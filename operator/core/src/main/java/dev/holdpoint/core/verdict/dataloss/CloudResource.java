package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ResourceName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The names of an existing resource. They may be sensitive, and are only compared.
 *
 * @param address in its state
 * @param globalNames valid across accounts and regions, from whichever attribute has them
 * @param names by which a setting may refer to it
 * @param identifying the values of the catalog's {@code identity}; empty if two resources can share them
 * @param scope its account and region, and the attributes that are part of its global name, such as its project
 */
public record CloudResource(
        String address,
        TypeFacts facts,
        Optional<ResourceIdentity> identity,
        Set<String> globalNames,
        Set<String> names,
        Optional<Value> identifying,
        Map<String, String> scope) {

    static final String ACCOUNT = "AWS account";
    static final String REGION = "region";

    /** The resource as it is before the action. */
    public static CloudResource of(Catalog catalog, ClassifiedChange one) {
        Value values = one.action().before().bare();
        Map<String, String> texts = texts(values);
        Optional<ResourceIdentity> identity = ResourceIdentity.of(one.action().type(), values);
        Set<String> global = new TreeSet<>();
        identity.map(ResourceIdentity::widely)
                .filter(it -> !it.isEmpty())
                .map(CloudResource::normalized)
                .ifPresent(global::add);
        ownArns(one.action().type(), texts).forEach(global::add);
        if (texts.containsKey("type_name")) {
            catalog.document(texts.getOrDefault("properties", ""))
                    .ifPresent(it -> ownArns(texts.get("type_name"), texts(it)).forEach(global::add));
        }
        String name = one.facts().identity().isEmpty()
                ? ""
                : values.at(one.facts().identity().getLast()).getFirst().plain().orElse("");
        Set<String> names = new HashSet<>(global);
        names.addAll(List.of(name, texts.getOrDefault("id", ""), texts.getOrDefault("name", "")));
        names.remove("");
        String path = "/" + identity.map(it -> it.widely() + "/" + it.id()).orElse("") + "/";
        Map<String, String> scope = new HashMap<>(texts);
        scope.entrySet()
                .removeIf(it -> it.getKey().equals("url")
                        || names.contains(it.getValue())
                        || !path.contains("/" + it.getValue() + "/"));
        global.forEach(it -> scope.putAll(place(it)));
        // Two Atlas projects often have clusters of one name, and no id of a cluster tells them apart.
        if (one.action().type().startsWith("mongodbatlas_") && texts.containsKey("project_id")) {
            scope.put("project_id", texts.get("project_id"));
        }
        return new CloudResource(
                one.action().stateAddress(),
                one.facts(),
                identity,
                global,
                names,
                ResourceName.of(one, values).filter(any -> path.contains(name)),
                scope);
    }

    /** A resource of which only the identity is known. */
    public static CloudResource identified(Catalog catalog, String address, ResourceIdentity identity) {
        return of(catalog, ExistingResources.unchanged(catalog, address, ExistingResources.values(identity)));
    }

    public String type() {
        return Address.type(address);
    }

    /** Whether a CloudFormation template declares it. It then has a name, and no id. */
    public boolean isInTemplate() {
        return Address.stack(address).isPresent();
    }

    /** The non-empty strings at the top level. */
    static Map<String, String> texts(Value values) {
        Map<String, String> texts = new HashMap<>();
        if (values.bare() instanceof Value.Fields(var fields)) {
            fields.forEach((name, value) -> {
                if (value instanceof Value.Text(var text) && !text.isEmpty()) {
                    texts.put(name, text);
                }
            });
        }
        return texts;
    }

    /** A database's own ARN may be in {@code db_instance_arn}, and is not in {@code kms_key_arn}. */
    private static Stream<String> ownArns(String type, Map<String, String> texts) {
        return texts.entrySet().stream()
                .filter(it -> it.getValue().startsWith("arn:"))
                .filter(it -> it.getKey().equals("id") || (flat(type) + "arn").endsWith(flat(it.getKey())))
                .map(it -> normalized(it.getValue()));
    }

    private static String flat(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Azure ignores case, and some providers append an API version, or {@code :*} to the ARN of a log group. */
    static String normalized(String name) {
        return name.startsWith("/subscriptions/")
                ? name.split("\\?", 2)[0].toLowerCase(Locale.ROOT)
                : name.replaceFirst(":\\*$", "");
    }

    /** The account and the region, as far as an ARN has them. */
    static Map<String, String> place(String arn) {
        String[] parts = arn.split(":", 6);
        Map<String, String> place = new HashMap<>(
                parts.length == 6 && parts[0].equals("arn") ? Map.of(REGION, parts[3], ACCOUNT, parts[4]) : Map.of());
        place.values().removeIf(String::isEmpty);
        return place;
    }
}
