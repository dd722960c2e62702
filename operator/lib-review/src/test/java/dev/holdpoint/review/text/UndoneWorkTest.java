package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DriftSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.scan.EditedBlocks;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Intent;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.check.AutoApprovalRule;
import dev.holdpoint.core.verdict.check.OrderSummary;
import dev.holdpoint.core.verdict.input.ChangeBackground;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.core.verdict.input.OutsideWrite;
import dev.holdpoint.core.verdict.input.StateFacts;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.derive.Quorums;
import dev.holdpoint.review.derive.VerdictFacts;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.review.redaction.Redactor;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a review says about a plan that takes back a change made outside Holdpoint. */
class UndoneWorkTest {
    private static final String SERVICE = "aws_ecs_service.x";
    private static final String HAND_FIX = "hand-fix-undone";

    private final StackSpec stack = new StackSpec();
    private final List<String> drift = new ArrayList<>();
    private final List<String> changes = new ArrayList<>();
    private String configured = "";
    private String outputs = "";
    private PlanScope scope = PlanScope.WHOLE;
    private EarlierOrders orders = EarlierOrders.UNKNOWN;

    private static String entry(String address, String actions, String before, String after, String more) {
        return "{'address': '%s', 'mode': 'managed', 'type': '%s', 'provider_name': 'p', 'action_reason': 'r', 'change': {'actions': ['%s'], 'before': %s, 'after': %s%s}}"
                .formatted(address, Address.type(address), actions.replace("+", "', '"), before, after, more);
    }

    private void fixed(String address, String stored, String found, String planned) {
        drift.add(entry(address, "update", stored, found, ""));
        changes.add(entry(address, "update", found, planned, ""));
    }

    private VerdictFacts.Judged judged() {
        String json =
                ("{'format_version': '1.2', 'terraform_version': '1.11.4', 'errored': false, 'resource_drift': [%s], 'resource_changes': [%s],"
                                + " 'output_changes': {%s}, 'configuration': {'root_module': {'resources': [%s]}}}")
                        .formatted(String.join(",", drift), String.join(",", changes), outputs, configured)
                        .replace('\'', '"');
        Plan plan = ((PlanReading.Sound) PlanJson.read(json.getBytes(StandardCharsets.UTF_8))).plan();
        return new VerdictFacts(
                        plan,
                        Optional.empty(),
                        new StateFacts.Unproven(),
                        Optional.empty(),
                        Optional.of(Intent.nothing()),
                        new ChangeBackground(
                                Optional.empty(),
                                Requested.PROPOSAL,
                                scope,
                                true,
                                () -> EditedBlocks.NONE,
                                Set.of(),
                                orders))
                .judge(
                        EffectivePolicies.of(Optional.of(stack), List.of(), Map.of(), CatalogFiles.load()),
                        List.of(),
                        new CelRules());
    }

    private ReviewModel model() {
        VerdictFacts.Judged judged = judged();
        Redactor redactor = Redactor.of(judged.shown());
        Verdict verdict = redactor.verdict(judged.raw());
        return new ReviewModel(
                judged.shown(),
                verdict,
                Quorums.of(verdict.tier(), List.of()),
                Optional.empty(),
                redactor,
                Optional.empty(),
                "Stack x.",
                List.of());
    }

    private String outcome() {
        return Corpus.outcome(model()).replace(" note:provider-retargeted", "");
    }

    private List<String> said(String rule) {
        return model().verdict().findings().stream()
                .filter(it -> it.rule().equals(rule))
                .map(Finding::saw)
                .toList();
    }

    /** The example of docs/policy/auto-approval.md. */
    private boolean isAutoApproved() {
        VerdictFacts.Judged judged = judged();
        return new AutoApprovalRule(
                        "more-tasks",
                        Set.of("aws_ecs_service"),
                        Set.of(Effect.UPDATE),
                        Set.of("desired_count"),
                        List.of(),
                        2)
                .objection(judged.seen(), judged.raw())
                .isEmpty();
    }

    private void scales(int from, int to) {
        changes.add(entry(SERVICE, "update", "{'desired_count': " + from + "}", "{'desired_count': " + to + "}", ""));
    }

    @Test
    void taking_back_a_scale_up_comes_first_keeps_its_tier_and_is_not_auto_approved() {
        scales(12, 4);
        assertThat(isAutoApproved()).isTrue();

        drift.add(entry(SERVICE, "update", "{'desired_count': 4}", "{'desired_count': 12}", ""));

        assertThat(isAutoApproved()).isFalse();
        assertThat(Review.of(model()))
                .startsWith("""
                        ## One person must approve this plan (tier normal).

                        **Plan: 0 to add, 1 to change, 0 to destroy.**

                        Stack x.

                        > [!WARNING]
                        > **Undoes changes made outside Holdpoint.**
                        > - **`aws_ecs_service.x`**: `desired_count` was changed from `4` to `12` outside Holdpoint, and this plan sets it back to `4`. (`hand-fix-undone`)
                        """)
                .contains("give `desired_count` its current value", "ignore_changes = [desired_count]")
                .doesNotContain("(`drift`)");
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        4 | 12 | 6 | `a` was changed from `4` to `12` outside Holdpoint, and this plan sets it to `6`.
        true | false | true | `a` was changed from `true` to `false` outside Holdpoint, and this plan sets it back to `true`.
        null | {'Owner': 'dba'} | {'Team': 'web'} | `a.Owner` was changed from `null` to `dba` outside Holdpoint, and this plan sets it back to `null`.
        [{'size': 1, 'b': 1}] | [{'size': 2, 'b': 1}] | [{'size': 1, 'b': 2}] | `a.0.size` was changed from `1` to `2` outside Holdpoint, and this plan sets it back to `1`.
        ['p', 'q'] | ['q'] | ['p', 'q', 'r'] | The entry `p` was removed from `a` outside Holdpoint, and this plan adds it again.
        [{'port': 1}] | [{'port': 2, 'self': false}, {'port': 1}] | [{'port': 1}] | The entry `{port = 2}` was added to `a` outside Holdpoint, and this plan removes it.
        '{\\'cpu\\': 1}' | '{\\'cpu\\': 2}' | '{\\'cpu\\':1}' | `a.cpu` was changed from `1` to `2` outside Holdpoint, and this plan sets it back to `1`.
        """)
    void the_attribute_and_its_values_are_named(String stored, String found, String planned, String saw) {
        fixed(SERVICE, "{'a': " + stored + "}", "{'a': " + found + "}", "{'a': " + planned + "}");

        assertThat(said(HAND_FIX)).containsExactly(saw);
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        null | [] | ['p']
        null | false | true
        '' | null | 'p'
        {} | null | {'k': 'v'}
        ['p', 'q'] | ['q', 'p'] | ['p', 'q']
        '{\\'Action\\': [\\'p\\']}' | '{ \\'Action\\':\\'p\\' }' | '{\\'Action\\': \\'q\\'}'
        4 | 12 | 12
        ['p'] | ['p', 'q'] | ['p', 'q', 'r']
        {'k': '1'} | {'k': '2'} | {'k': '2', 'l': '3'}
        """)
    void spelling_and_a_fix_that_the_plan_keeps_are_silent(String stored, String found, String planned) {
        fixed(SERVICE, "{'a': " + stored + "}", "{'a': " + found + "}", "{'a': " + planned + ", 'b': 1}");

        assertThat(said(HAND_FIX)).isEmpty();
    }

    @Test
    void a_replacement_is_reported_for_configured_values_and_not_for_computed_ones() {
        drift.add(entry(SERVICE, "update", "{'etag': 'p', 'task': 'web:5'}", "{'etag': 'q', 'task': 'web:4'}", ""));
        changes.add(entry(
                SERVICE,
                "delete+create",
                "{'etag': 'q', 'task': 'web:4'}",
                "{}",
                ", 'after_unknown': {'etag': true, 'task': true}"));
        configured = "{'address': '" + SERVICE
                + "', 'mode': 'managed', 'type': 'aws_ecs_service', 'expressions': {'task': {'references': ['var.x']}}}";

        assertThat(said(HAND_FIX))
                .containsExactly(
                        "`task` was changed from `web:5` to `web:4` outside Holdpoint, and this plan replaces the resource and sets it to (known after apply).");
    }

    @Test
    void a_deleted_resource_is_reported_unless_it_is_a_local_file_or_ignored() {
        for (String address : List.of(SERVICE, "local_file.x")) {
            drift.add(entry(address, "delete", "{'name': 'x'}", "null", ""));
            changes.add(entry(address, "create", "null", "{'name': 'x'}", ""));
        }
        assertThat(said(HAND_FIX)).containsExactly("It was deleted outside Holdpoint, and this plan creates it again.");

        stack.drift = new DriftSpec();
        stack.drift.ignore = List.of("aws_ecs_service.*");
        assertThat(said(HAND_FIX)).isEmpty();
    }

    @Test
    void marked_and_named_secrets_are_masked() {
        String environment =
                "{'pin': %s, 'env': [{'name': 'DB_PASSWORD', 'value': '%s'}], 'settings': {'api_token': '%2$s'}}";
        drift.add(
                entry(SERVICE, "update", environment.formatted(4711, "plum"), environment.formatted(8150, "pear"), ""));
        changes.add(entry(
                SERVICE,
                "update",
                environment.formatted(8150, "pear"),
                environment.formatted(4711, "plum"),
                ", 'after_sensitive': {'pin': true}"));

        assertThat(said(HAND_FIX)).hasSize(3).allMatch(saw -> saw.contains("from (sensitive) to (sensitive)"));
        assertThat(Review.of(model())).doesNotContain("4711", "8150", "plum", "pear");
    }

    @Test
    void a_mark_in_an_entry_of_a_list_masks_that_entry_on_every_side() {
        String users = "{'user': [{'name': 'app', 'pin': %s}, {'name': 'other', 'pin': %s}]}";
        drift.add(entry(SERVICE, "update", users.formatted(4711, 1), users.formatted("'rotated-by-hand'", 2), ""));
        changes.add(entry(
                SERVICE,
                "update",
                users.formatted("'rotated-by-hand'", 2),
                users.formatted(4711, 1),
                ", 'after_sensitive': {'user': [{'pin': true}, {}]}"));

        assertThat(said(HAND_FIX)).anyMatch(saw -> saw.contains("{name = app, pin = (sensitive)}"));
        assertThat(Review.of(model())).doesNotContain("4711", "rotated-by-hand");
    }

    @Test
    void an_unchanged_secret_in_a_list_does_not_mask_the_other_entries() {
        String environment = "{'env': [{'name': 'DB_PASSWORD', 'value': 'plum'}, {'name': 'LOG', 'value': '%s'}]}";
        fixed(SERVICE, environment.formatted("info"), environment.formatted("debug"), environment.formatted("info"));

        assertThat(Review.of(model())).contains("{name = LOG, value = debug}").doesNotContain("plum");
    }

    @Test
    void a_fix_that_a_refresh_only_apply_stored_is_still_known() {
        drift.add(entry(SERVICE, "update", "{'desired_count': 4, 'a': null}", "{'desired_count': 12, 'a': []}", ""));
        scope = new PlanScope(List.of(), PlanScope.Refresh.ONLY);
        OrderEffects refresh = OrderSummary.of(judged().seen(), judged().raw());
        assertThat(said(HAND_FIX)).isEmpty();
        drift.clear();
        scope = PlanScope.WHOLE;
        orders = new EarlierOrders(
                Optional.empty(), List.of(new EarlierOrders.Unfinished("ops/refresh", false, refresh)));

        changes.add(entry(SERVICE, "update", "{'a': []}", "{'a': ['p']}", ""));
        assertThat(said(HAND_FIX)).isEmpty();

        changes.clear();
        scales(12, 4);
        assertThat(said(HAND_FIX))
                .containsExactly(
                        "`desired_count` was changed outside Holdpoint before the apply of ops/refresh. It is now `12`, and this plan sets it to `4`.");
        assertThat(model().verdict().tier()).isEqualTo(Tier.NORMAL);
        assertThat(isAutoApproved()).isFalse();
    }

    private void takenIn(OrderEffects effects) {
        orders = orders.after(
                List.of(new OutsideWrite(
                        OutsideWrite.Status.TAKEN_IN,
                        Instant.EPOCH,
                        Optional.of("ops/night"),
                        Optional.of(12L),
                        effects)),
                List.of());
    }

    private static OrderEffects takeIn(OrderEffects.Kind kind, String... blocks) {
        return OrderEffects.NONE
                .with(OrderEffects.Kind.STATE, Stream.of(OrderEffects.TAKE_IN))
                .withAddresses(kind, Stream.of(blocks));
    }

    @Test
    void a_refusal_names_the_emergency_and_offers_no_way_to_declare_its_undoing() {
        takenIn(takeIn(OrderEffects.Kind.CREATE, "aws_instance.standby"));
        for (int i = 0; i < 7; i++) {
            changes.add(entry("aws_instance.standby[" + i + "]", "delete", "{'name': 'x'}", "null", ""));
        }

        assertThat(Review.of(model()))
                .contains(
                        "Refused",
                        "the take-in `ops/night`",
                        "pull request 12",
                        "`undeclared-effect`",
                        "`mass-destroy`")
                .doesNotContain("-expect", "intent.", "-target", "-replace");
    }

    @Test
    void only_a_plan_that_acts_on_a_block_of_the_take_in_is_tier_high() {
        takenIn(takeIn(OrderEffects.Kind.CHANGED_OUTSIDE, "aws_ecs_service.other", "output.host"));
        scales(4, 6);
        assertThat(outcome()).isEqualTo("humans NORMAL note:outside-write");
        assertThat(isAutoApproved()).isTrue();

        outputs = "'host': {'actions': ['update'], 'before': 'standby', 'after': 'main'}";
        assertThat(outcome()).isEqualTo("humans HIGH ask:emergency-undone");
        assertThat(OrderSummary.of(judged().seen(), judged().raw()).of(OrderEffects.Kind.UNDOES))
                .containsExactly("ops/night");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            module.db[1].aws_ecs_service.x[7] |                                   | HIGH
            aws_ecs_service.renamed           | module.db[0].aws_ecs_service.x[0] | HIGH
            module.web.aws_ecs_service.x      |                                   | NORMAL
            """)
    void a_block_of_a_take_in_covers_its_instances_and_follows_a_move(String address, String from, Tier tier) {
        takenIn(takeIn(OrderEffects.Kind.CHANGED_OUTSIDE, "module.db[\"a\"].aws_ecs_service.x[\"b\"]"));
        String update = entry(address, "update", "{'desired_count': 12}", "{'desired_count': 4}", "");
        changes.add(from == null ? update : "{'previous_address': '" + from + "', " + update.substring(1));

        assertThat(model().verdict().tier()).isEqualTo(tier);
    }

    @Test
    void any_update_may_undo_a_take_in_of_an_earlier_release() {
        takenIn(OrderEffects.NONE);
        scales(4, 6);

        assertThat(said("emergency-undone")).singleElement().asString().startsWith("This plan may undo");
    }

    @Test
    void a_write_that_is_not_taken_in_prevents_auto_approval_of_the_stack_and_its_readers() {
        scales(4, 6);
        for (EarlierOrders outdated : List.of(
                orders.after(List.of(OutsideWrite.pending(Instant.EPOCH)), List.of()),
                orders.after(List.of(), List.of("network")))) {
            orders = outdated;

            assertThat(outcome()).isEqualTo("humans NORMAL ask:outside-write");
            assertThat(isAutoApproved()).isFalse();
        }
    }
}
