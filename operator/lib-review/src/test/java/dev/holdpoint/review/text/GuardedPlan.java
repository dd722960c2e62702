package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.check.LiftRequests;
import dev.holdpoint.core.verdict.input.ChangeBackground;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.StateFacts;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.VerdictFacts;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds a plan from resources in YAML's flow style, and judges it in production under one guard, in edition 2. */
final class GuardedPlan {
    static final Catalog CATALOG = CatalogFiles.load();
    static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    static final String UNKNOWN = "UNKNOWN";

    final ObjectNode json =
            yaml("{format_version: '1.2', terraform_version: 1.11.4, errored: false, applyable: true, complete: true}");
    final EffectivePolicy terms;
    private Optional<VerdictFacts.Sources> sources = Optional.empty();

    GuardedPlan(String guarded) {
        terms = new EffectivePolicy(
                        true,
                        List.of(new Guard("shop-data", List.of(guarded), List.of(), Set.of())),
                        new EffectivePolicy.MassDestroy(100, 100),
                        EffectivePolicy.Permits.NONE,
                        CATALOG)
                .withMaintenance(true)
                .withEdition(Edition.SECOND);
    }

    static ObjectNode yaml(String text) {
        try {
            return (ObjectNode) YAML.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    GuardedPlan has(String address, String values) {
        return with(address, yaml(values), yaml(values), "no-op");
    }

    GuardedPlan creates(String address, String values) {
        return with(address, null, yaml(values), "create");
    }

    GuardedPlan updates(String address, String before, String after) {
        return with(address, yaml(before), yaml(after), "update");
    }

    /** The attribute {@code result} is sensitive, and the string {@link #UNKNOWN} is known only after apply. */
    GuardedPlan with(String address, ObjectNode before, ObjectNode after, String... actions) {
        ObjectNode resource = json.withArray("/resource_changes")
                .addObject()
                .put("address", address)
                .put("mode", "managed")
                .put("type", Address.type(address));
        if (before != null) {
            ObjectNode prior = resource.deepCopy();
            prior.set("values", before);
            prior.putObject("sensitive_values").put("result", true);
            json.withArray("/prior_state/values/root_module/resources").add(prior);
        }
        ObjectNode change = resource.put("action_reason", "delete_because_no_resource_config")
                .putObject("change");
        List.of(actions).forEach(change.putArray("actions")::add);
        change.set("before", before);
        change.set("after", after);
        change.set("after_unknown", after == null ? null : unknowns(after));
        return this;
    }

    private static JsonNode unknowns(JsonNode value) {
        if (value.isArray()) {
            return YAML.createArrayNode()
                    .addAll(value.valueStream().map(GuardedPlan::unknowns).toList());
        }
        ObjectNode marks = YAML.createObjectNode();
        value.forEachEntry((name, member) -> marks.set(name, unknowns(member)));
        return value.isObject() ? marks : marks.booleanNode(value.asText().equals(UNKNOWN));
    }

    /** Adds the files before and after the change. */
    GuardedPlan written(Map<String, String> base, Map<String, String> head) {
        StackSpec stack = new StackSpec();
        sources = Optional.of(new VerdictFacts.Sources(
                stack,
                tree(head),
                Optional.of(tree(base)),
                StaticScan.source(tree(head), stack),
                Optional.of(List.of()),
                List.of()));
        return this;
    }

    static Tree tree(Map<String, String> files) {
        return ((Tree.Reading.Sound) Tree.read(files.entrySet().stream()
                        .map(it -> new TreeEntry(
                                it.getKey(), TreeEntry.REGULAR, it.getValue().getBytes(StandardCharsets.UTF_8)))
                        .toList()))
                .tree();
    }

    VerdictFacts.Judged judge(EffectivePolicy under) {
        Plan plan = ((PlanReading.Sound) PlanJson.read(json.toString().getBytes(StandardCharsets.UTF_8))).plan();
        return new VerdictFacts(
                        plan,
                        Optional.empty(),
                        new StateFacts.Unproven(),
                        sources,
                        Optional.empty(),
                        ChangeBackground.NONE)
                .judge(under, List.of(), new CelRules());
    }

    List<LiftRequests.Request> lifts() {
        VerdictFacts.Judged judged = judge(terms);
        return LiftRequests.of(judged.seen(), judged.raw(), any -> true);
    }

    /** The refusing rules, or else the tier. */
    String outcome(EffectivePolicy under) {
        return TemplatePlan.outcome(judge(under).seen());
    }

    /** The terms with these lifts, as signed by a team without a backup. */
    static EffectivePolicy lifted(EffectivePolicy terms, List<LiftRequests.Request> lifts, boolean waited) {
        return lifted(
                terms,
                lifts,
                it -> new GuardExemption(
                        Instant.EPOCH,
                        Optional.empty(),
                        Optional.of(it.scope()),
                        Optional.of(new DataWaiver("unused", waited)).filter(any -> it.needsBackup())));
    }

    static EffectivePolicy lifted(
            EffectivePolicy terms,
            List<LiftRequests.Request> lifts,
            Function<LiftRequests.Request, GuardExemption> sign) {
        return terms.lifting(Map.of(
                "shop-data",
                lifts.stream()
                        .collect(Collectors.toMap(LiftRequests.Request::address, it -> List.of(sign.apply(it))))));
    }

    void assertNeedsLift(boolean needed) {
        assertThat(outcome(terms).contains("guarded")).as("%s", json).isEqualTo(needed);
        if (needed) {
            assertThat(outcome(lifted(terms, lifts(), true)))
                    .as("lifted: %s", json)
                    .isEqualTo("CRITICAL");
        }
    }

    String review() {
        VerdictFacts.Judged judged = judge(terms);
        return Review.of(TemplatePlan.model(judged.shown(), judged.raw()));
    }
}
