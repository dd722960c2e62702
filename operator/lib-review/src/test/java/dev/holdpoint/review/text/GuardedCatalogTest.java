package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.verdict.catalog.ExpiryRule;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Walks the catalog: a guard refuses each harm to each type that stores data, and the requested lift lets it through. */
class GuardedCatalogTest {
    private static final String ID = "/accounts/1/stores/orders";

    /** Matched against {@code TYPE PATH}. */
    private static final Pattern EXCEPTIONS = Pattern.compile(String.join(
            "|",
            // Logs and container images.
            ".*_log(ging)?_.* .*retention.*|aws_(config_retention|securitylake).*|aws_ecr_lifecycle_policy .*|.* (cleanup_polic|container_expiration|retention_policy_in_days).*",
            // These delete nothing.
            ".* .*(kms_|transition.storage|tier_to_archive|is_locked|name_servers|forward_to|expiration_date|not_before_date).*|azurerm_storage_object_replication .*",
            // Documents and options whose effect Holdpoint cannot work out.
            "aws_opensearchserverless_lifecycle_policy .*|google_managed_kafka_topic configs|.* exclude_disk_luns"));

    private static Stream<TypeFacts> types() {
        return GuardedPlan.CATALOG.types().stream().sorted().map(type -> GuardedPlan.CATALOG.facts(type, type));
    }

    static Stream<String> stores() {
        return types().filter(it -> it.holds().stateful()).map(it -> it.type().replace("*", "any"));
    }

    static Stream<String> settings() {
        return types().filter(it -> !it.holds().stateful()
                        && it.link().isPresent()
                        && it.protects().map(what -> what.holds().stateful()).orElse(true))
                .map(TypeFacts::type);
    }

    private static ObjectNode values() {
        return GuardedPlan.YAML.createObjectNode().put("id", ID);
    }

    private static ObjectNode set(ObjectNode object, String path, Object value) {
        int dot = path.lastIndexOf('.');
        (dot < 0 ? object : object.withObject("/" + path.substring(0, dot).replace('.', '/')))
                .set(path.substring(dot + 1), GuardedPlan.YAML.valueToTree(value));
        return object;
    }

    @ParameterizedTest
    @MethodSource("stores")
    void each_harm_to_a_store_needs_a_lift(String type) {
        String address = type + ".it";
        new GuardedPlan(address).with(address, values(), null, "delete").assertNeedsLift(true);
        new GuardedPlan(address).with(address, values(), null, "forget").assertNeedsLift(true);
        new GuardedPlan(address)
                .with(address, values(), values().put("restore_from_backup", "old"), "update")
                .assertNeedsLift(true);
        TypeFacts facts = GuardedPlan.CATALOG.facts(type, address);
        if (facts.link().isEmpty()) {
            new GuardedPlan(address)
                    .with(address, values(), values(), "no-op")
                    .with("other_store.it", values(), null, "delete")
                    .assertNeedsLift(true);
        }
        GuardedPlan missing = new GuardedPlan(address).with(address, values(), null, "delete");
        missing.json.set("resource_drift", missing.json.remove("resource_changes"));
        missing.assertNeedsLift(!type.startsWith("local_"));
        edits(
                facts,
                values(),
                path -> true,
                (before, after) -> new GuardedPlan(address)
                        .with(address, before, after, "update")
                        .assertNeedsLift(true));
    }

    @ParameterizedTest
    @MethodSource("settings")
    void each_harm_through_a_setting_needs_a_lift_of_the_store(String type) {
        TypeFacts facts = GuardedPlan.CATALOG.facts(type, type);
        ObjectNode setting = set(GuardedPlan.yaml("{id: setting}"), facts.link().orElseThrow(), ID);
        Supplier<GuardedPlan> plan =
                () -> new GuardedPlan("aws_ebs_volume.it").with("aws_ebs_volume.it", values(), values(), "no-op");
        plan.get()
                .with(type + ".it", setting, null, "delete")
                .assertNeedsLift(facts.protects().isPresent());
        edits(
                facts,
                setting,
                path -> !facts.traits().standards().contains(path)
                        && !path.equals(facts.link().orElseThrow()),
                (before, after) ->
                        plan.get().with(type + ".it", before, after, "update").assertNeedsLift(true));
    }

    /** Programs and templates, which are marked {@code beyond}, are outside a guard. */
    @Test
    void each_later_action_on_data_is_an_expiry_or_an_exception() {
        assertThat(types().filter(it -> it.known()
                                && (it.holds().stateful() || it.holds() == Holds.NOTHING)
                                && !it.traits().beyond())
                        .flatMap(it -> it.traits().acts().keySet().stream()
                                .filter(path -> !path.equals("ddl")
                                        && it.traits().expires().stream()
                                                .noneMatch(rule -> Stream.of(
                                                                rule.after(),
                                                                rule.versions(),
                                                                rule.when().keySet())
                                                        .flatMap(Collection::stream)
                                                        .anyMatch(name -> path.equals(below(rule, name)))))
                                .map(path -> it.type() + " " + path)))
                .isNotEmpty()
                .filteredOn(EXCEPTIONS.asMatchPredicate().negate())
                .isEmpty();
    }

    private static String below(ExpiryRule rule, String path) {
        return rule.in().isEmpty() ? path : rule.in() + "." + path;
    }

    /** One harmful update for each protection and each expiry. */
    private static void edits(
            TypeFacts facts, ObjectNode values, Predicate<String> wanted, BiConsumer<ObjectNode, ObjectNode> edit) {
        facts.protections().forEach((path, side) -> {
            ObjectNode before = values.deepCopy();
            if (side instanceof SafeSide.Partly partly) {
                partly.when().forEach((name, value) -> set(before, name, value));
            }
            if (wanted.test(path) && !(facts.type() + " " + path).matches(".*_log(ging)?_.* .*retention.*")) {
                edit.accept(set(before, path, safe(side)), set(before.deepCopy(), path, GuardedPlan.UNKNOWN));
            }
        });
        for (ExpiryRule rule : facts.traits().expires()) {
            ObjectNode enabled = values.deepCopy();
            rule.when().forEach((path, words) -> set(enabled, below(rule, path), Collections.min(words)));
            List<String> ages = Stream.concat(rule.after().stream(), rule.versions().stream())
                    .toList();
            (ages.isEmpty()
                            ? Stream.of(enabled)
                            : ages.stream().map(age -> set(enabled.deepCopy(), below(rule, age), 1)))
                    .forEach(after -> edit.accept(values, after));
        }
    }

    private static Object safe(SafeSide side) {
        return switch (side) {
            case SafeSide.Only(var word) -> word;
            case SafeSide.Rising rising -> rising.floor() + 1;
            case SafeSide.Falling falling -> 1;
            case SafeSide.Ranked(var words) -> words.getLast();
            case SafeSide.Not not -> "";
            case SafeSide.Present present -> "set";
            case SafeSide.Same same -> "set";
            case SafeSide.Exact exact -> "set";
            case SafeSide.NothingNew nothingNew -> "set";
            case SafeSide.With(var settings) ->
                List.of(Map.of(
                        "name",
                        settings.getFirst().split("=")[0],
                        "value",
                        settings.getFirst().split("=")[1]));
            case SafeSide.Partly partly -> partly.of().isEmpty() ? safe(partly.side()) : List.of(partly.of());
        };
    }
}
