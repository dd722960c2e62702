package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.HoldsKind;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.review.NestedJson;
import dev.holdpoint.review.NestedYaml;
import dev.holdpoint.review.derive.EffectivePolicies;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Types that the catalog has listed since 0.6.0 must lose no protection that they had as unknown types. */
class LaterTypesTest {
    private static final Catalog EMPTY = Catalog.of(List.of(), NestedJson::parse, NestedYaml::parse);
    private static final Catalog LATEST = GuardedPlan.CATALOG.inEdition(PolicySpec.LATEST_EDITION);
    private static final Set<String> EXPOSURE = Set.of("network-exposure", "identity-widened");
    private static final String ADMIN = """
            {"Statement": [{"Effect": "Allow", "Action": "*", "Resource": "*"}]}""";
    private static final String LOCK_OUT = """
            {"Statement": [{"Effect": "Deny", "Principal": "*", "Action": "*", "Resource": "*"}]}""";

    /** A guess, and the finding that takes its place where the entry knows the attribute. */
    private static final Map<String, String> MORE_EXACT = Map.of(
            "ASK guarded-update HIGH", "REFUSE guarded CRITICAL",
            "ASK content-removed HIGH", "ASK protection-lowered HIGH",
            "ASK protection-lowered HIGH", "ASK identity-widened HIGH");

    /** A harmless value, and one that a generic check flags. */
    private static final List<List<Object>> EDITS = List.of(
            List.of("10.0.0.0/8", "0.0.0.0/0"),
            List.of("user:ada@example.com", "allUsers"),
            List.of("internal", "internet-facing"),
            List.of("{}", ADMIN),
            List.of("{}", LOCK_OUT),
            List.of("{}", GuardedPlan.UNKNOWN),
            List.of(true, false),
            List.of(false, true));

    private static Map<String, String> released() throws IOException {
        try (InputStream in = LaterTypesTest.class.getResourceAsStream("/compat/2181a607/catalog-types.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", 2))
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        }
    }

    private static EffectivePolicy terms(Catalog catalog, int edition) {
        PolicySpec policy = new PolicySpec();
        policy.edition = edition;
        GuardSpec guard = new GuardSpec();
        guard.holds = List.of(HoldsKind.Data);
        return EffectivePolicies.of(Optional.empty(), List.of(policy), Map.of("data", guard), catalog);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_guard_on_a_kind_of_content_covers_every_type_that_it_did_in_the_release(int edition) throws IOException {
        Map<String, String> released = released();
        List<String> families =
                released.keySet().stream().filter(it -> it.contains("*")).toList();
        Catalog catalog = terms(GuardedPlan.CATALOG, edition).catalog();
        Set<String> types = new TreeSet<>(catalog.types());
        types.addAll(released.keySet());
        List<String> unguarded = new ArrayList<>();
        for (String type : types) {
            String held = released.getOrDefault(
                    type,
                    families.stream()
                            .filter(family -> Guard.fits(family, type))
                            .map(released::get)
                            .findFirst()
                            .orElse("unknown"));
            for (Holds kind : Holds.values()) {
                boolean covered = held.equals("unknown") ? kind.stateful() : held.equals(kind.word());
                Guard guard = new Guard("it", List.of(), List.of(), Set.of(kind));
                if (covered && !guard.covers(type + ".it", catalog.facts(type, type + ".it"))) {
                    unguarded.add(type + " under a guard on " + kind);
                }
            }
        }
        assertThat(released).hasSize(1425);
        assertThat(unguarded)
                .as("list new types in the latest edition's folder")
                .isEmpty();
    }

    @Test
    void before_its_edition_a_type_keeps_every_refusal_and_approval_of_an_unknown_type() throws IOException {
        assertThat(plans().stream().flatMap(plan -> lost(plan, 2, any -> true))).isEmpty();
    }

    @Test
    void in_its_edition_a_type_keeps_the_generic_findings_about_exposure_and_policies() throws IOException {
        assertThat(plans().stream().flatMap(plan -> lost(plan, 3, EXPOSURE::contains)))
                .isEmpty();
    }

    @Test
    void in_its_edition_a_type_keeps_the_generic_finding_about_a_destructive_command() {
        GuardedPlan plan = new GuardedPlan("")
                .with(
                        "datadog_monitor.it",
                        null,
                        GuardedPlan.yaml("{command: 'psql -c \"DROP DATABASE orders\"'}"),
                        "create");

        assertThat(findings(plan, GuardedPlan.CATALOG, 3))
                .anyMatch(it -> it.tier().compareTo(Tier.HIGH) >= 0);
    }

    @ParameterizedTest
    @CsvSource({
        "datadog_monitor, 2, guarded",
        "datadog_monitor, 3, ''",
        "aws_alb_listener_rule, 2, guarded",
        "aws_alb_listener_rule, 3, ''",
        "tfe_workspace, 2, guarded stateful-destroy",
        "tfe_workspace, 3, guarded stateful-destroy",
        "nobody_knows_this, 3, guarded"
    })
    void only_edition_3_takes_a_type_without_data_out_of_the_guard(String type, int edition, String refusals) {
        GuardedPlan plan = new GuardedPlan("").with(type + ".it", GuardedPlan.yaml("{id: it}"), null, "delete");

        assertThat(findings(plan, GuardedPlan.CATALOG, edition)
                        .filter(it -> it.severity() == Severity.REFUSE)
                        .map(Finding::rule)
                        .sorted()
                        .collect(Collectors.joining(" ")))
                .isEqualTo(refusals);
    }

    @Test
    void a_guard_on_another_kind_covers_a_new_type_at_once() {
        Catalog catalog = terms(GuardedPlan.CATALOG, 2).catalog();
        Guard guard = new Guard("it", List.of(), List.of(), Set.of(Holds.ROUTING));

        assertThat(Stream.of("aws_api_gateway_integration", "datadog_monitor", "nobody_knows_this")
                        .filter(type -> guard.covers(type + ".it", catalog.facts(type, type + ".it"))))
                .containsExactly("aws_api_gateway_integration");
    }

    /** The findings of these rules that the plan gets only while its type is in no catalog. */
    private static Stream<String> lost(GuardedPlan plan, int edition, Predicate<String> rules) {
        Map<String, Set<String>> listed = rulesByAddress(plan, GuardedPlan.CATALOG, edition, any -> true);
        Map<String, Set<String>> unknown = rulesByAddress(plan, EMPTY, edition, rules);
        assertThat(unknown).isNotEmpty();
        return unknown.entrySet().stream().flatMap(before -> {
            Set<String> now = listed.getOrDefault(before.getKey(), Set.of());
            return before.getValue().stream()
                    .filter(it -> !now.contains(it) && !now.contains(MORE_EXACT.getOrDefault(it, it)))
                    .map(it -> before.getKey() + ": " + it + ", now " + now);
        });
    }

    private static Map<String, Set<String>> rulesByAddress(
            GuardedPlan plan, Catalog catalog, int edition, Predicate<String> rules) {
        Map<String, Set<String>> all = new TreeMap<>();
        findings(plan, catalog, edition)
                .filter(it -> rules.test(it.rule()) && it.tier().compareTo(Tier.HIGH) >= 0)
                .forEach(it -> all.computeIfAbsent(it.address(), any -> new TreeSet<>())
                        .add(it.severity() + " " + it.rule() + " " + it.tier()));
        return all;
    }

    private static Stream<Finding> findings(GuardedPlan plan, Catalog catalog, int edition) {
        return plan.judge(terms(catalog, edition)).raw().findings().stream();
    }

    /** One plan for each distinct entry. The generic checks also read whether the type is one of AWS. */
    private static List<GuardedPlan> plans() throws IOException {
        Map<String, String> released = released();
        Map<String, TypeFacts> entries = new TreeMap<>();
        LATEST.types().stream()
                .filter(type -> !released.containsKey(type))
                .sorted()
                .map(type -> LATEST.facts(type, type + ".it"))
                .forEach(it -> entries.putIfAbsent(
                        it.type().startsWith("aws_") + it.toString().replace(it.type(), ""), it));
        assertThat(entries).hasSizeGreaterThan(50);
        return entries.values().stream().map(LaterTypesTest::plan).toList();
    }

    private static GuardedPlan plan(TypeFacts facts) {
        Set<String> paths = new TreeSet<>(Set.of("source_ranges", "content", "policy"));
        paths.addAll(facts.traits().effects().watched());
        paths.addAll(facts.where().keySet());
        facts.traits().effects().routine().stream().sorted().limit(1).forEach(paths::add);
        GuardedPlan plan = new GuardedPlan("");
        int number = 0;
        for (String path : paths) {
            for (List<Object> edit : EDITS) {
                String address = facts.type() + ".edit" + number++;
                // An attribute with a safe word is never simply true.
                ObjectNode before = values(
                        path,
                        facts.protections().get(path) instanceof SafeSide.Only(var word)
                                        && edit.getFirst().equals(true)
                                ? word
                                : edit.getFirst());
                ObjectNode after = values(path, edit.getLast());
                plan.with(address, before, after, "update")
                        .with(address + "_new", null, after.deepCopy(), "create")
                        .with(address + "_again", after.deepCopy(), after.deepCopy(), "delete", "create");
            }
        }
        return plan.with(facts.type() + ".gone", values("id", "gone"), null, "delete");
    }

    private static ObjectNode values(String path, Object value) {
        ObjectNode all = GuardedPlan.YAML.createObjectNode();
        int dot = path.lastIndexOf('.');
        (dot < 0 ? all : all.withObject("/" + path.substring(0, dot).replace('.', '/')))
                .set(path.substring(dot + 1), GuardedPlan.YAML.valueToTree(value));
        return all;
    }
}
