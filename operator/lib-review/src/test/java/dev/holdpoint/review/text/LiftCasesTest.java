package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.PlanScope;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.scan.EditedBlocks;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.check.LiftRequests;
import dev.holdpoint.core.verdict.input.ChangeBackground;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EarlierOrders;
import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.core.verdict.input.OrderEffects;
import dev.holdpoint.core.verdict.input.StateFacts;
import dev.holdpoint.core.verdict.input.TestedBackup;
import dev.holdpoint.review.derive.Disposal;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.review.engine.StateJson;
import dev.holdpoint.review.redaction.Redactor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Judges constructed plans before and after the lifts that their refusals ask for. The stack has imported a DynamoDB table. */
class LiftCasesTest {
    private static final Path CASES = Corpus.folder().resolveSibling("lifts");

    private static <T> T spec(Path file, Class<T> type) throws IOException {
        return GuardedPlan.YAML.treeToValue(
                Files.exists(file) ? GuardedPlan.YAML.readTree(file.toFile()).get("spec") : GuardedPlan.yaml("{}"),
                type);
    }

    private static EffectivePolicy terms(String name) throws IOException {
        Path folder = CASES.resolve(name);
        StackSpec stack = spec(folder.resolve("stack.yaml"), StackSpec.class);
        return EffectivePolicies.of(
                        Optional.of(stack),
                        List.of(spec(folder.resolve("policy.yaml"), PolicySpec.class)),
                        Map.of("shop-data", spec(folder.resolve("guard.yaml"), GuardSpec.class)),
                        GuardedPlan.CATALOG)
                .disposable(Disposal.until(stack, Instant.EPOCH));
    }

    /** @param since the effects of a failed apply since the refusal, if there was one */
    private static CheckInput input(String name, EffectivePolicy terms, OrderEffects... since) throws IOException {
        Path state = CASES.resolve(name).resolve("state.json");
        EarlierOrders orders = new EarlierOrders(
                Optional.of(Set.of("aws_dynamodb_table")),
                Stream.of(since)
                        .map(it -> new EarlierOrders.Unfinished("agents/other", true, it))
                        .toList(),
                Stream.of(since).map(it -> new EarlierOrders.Recent(7, it)).toList());
        CheckInput seen = CheckInput.of(
                        ((PlanReading.Sound) PlanJson.read(Files.readAllBytes(state.resolveSibling("plan.json"))))
                                .plan(),
                        terms)
                .with(new ChangeBackground(
                        Optional.of("agents/change"),
                        Requested.PROPOSAL,
                        PlanScope.WHOLE,
                        true,
                        () -> EditedBlocks.NONE,
                        Set.of(),
                        orders));
        if (!Files.exists(state)) {
            return seen;
        }
        byte[] json = GuardedPlan.yaml(Files.readString(state))
                .put("serial", 7 + since.length)
                .toString()
                .getBytes(StandardCharsets.UTF_8);
        return seen.on(new StateFacts.At(((StateReading.Sound) StateJson.read(json)).state(), true), Optional.empty());
    }

    private static List<LiftRequests.Request> lifts(String name) throws IOException {
        CheckInput seen = input(name, terms(name));
        Redactor redactor = Redactor.of(seen);
        return LiftRequests.of(
                seen, Checks.judge(seen), it -> redactor.identifier(it).equals(it));
    }

    private static boolean passes(String name, EffectivePolicy terms, OrderEffects... since) throws IOException {
        return Checks.judge(input(name, terms, since)) instanceof Verdict.Humans;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            import-dev | true | true | true
            import-disposable | false | false | false
            control-recovery | false | true | true
            forget | false | true | true
            second-type-import | false | true | true
            control-imported | false | false | true
            control-template-loses-table | false | false | true
            lift-columns-dropped | false | false | true
            lift-imported-then-disposable | false | false | true
            lift-masked-key | false | false | true
            lift-name-in-parameter | false | false | true
            lift-password-by-serial | false | false | true
            lift-template-with-transform | false | false | true
            lift-unknown-type | false | false | true
            tainted | false | false | true
            """)
    void a_plan_passes(String name, boolean withoutLift, boolean atOnce, boolean afterADay) throws IOException {
        EffectivePolicy terms = terms(name);
        assertThat(List.of(
                        passes(name, terms),
                        passes(name, GuardedPlan.lifted(terms, lifts(name), false)),
                        passes(name, GuardedPlan.lifted(terms, lifts(name), true))))
                .containsExactly(withoutLift, atOnce, afterADay);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            lift-name-in-parameter | true | aws_sns_topic.t0 | true
            lift-name-in-parameter | true | aws_s3_bucket.uploads | false
            lift-password-by-serial | false | aws_sns_topic.t0 | true
            tainted | false | aws_db_instance.new | true
            tainted | false | aws_sns_topic.t0 | false
            """)
    void edition_2_looks_at_what_the_last_apply_created(String name, boolean waited, String created, boolean passes)
            throws IOException {
        OrderEffects apply = OrderEffects.NONE.withAddresses(OrderEffects.Kind.CREATE, Stream.of(created));
        EffectivePolicy lifted = GuardedPlan.lifted(terms(name), lifts(name), waited);
        assertThat(passes(name, lifted, apply)).isFalse();
        assertThat(passes(name, lifted.withEdition(Edition.SECOND), apply)).isEqualTo(passes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lift-columns-dropped", "lift-unknown-type"})
    void a_lift_of_an_earlier_release_keeps_its_meaning_in_edition_1(String name) throws IOException {
        EffectivePolicy lifted = GuardedPlan.lifted(
                terms(name),
                lifts(name),
                it -> new GuardExemption(
                        Instant.EPOCH,
                        Optional.empty(),
                        Optional.of(
                                new LiftScope(it.scope().effects(), it.scope().resource())),
                        Optional.empty()));
        assertThat(passes(name, lifted)).isTrue();
        assertThat(passes(name, lifted.withEdition(Edition.SECOND))).isFalse();
    }

    @Test
    void a_lift_names_each_column() throws IOException {
        assertThat(lifts("lift-columns-dropped").getFirst().scope().attributes())
                .containsExactlyInAnyOrder("schema.name: customer", "schema.name: total");
    }

    @ParameterizedTest
    @CsvSource({"FIRST, true", "SECOND, false"})
    void without_maintenance_a_dropped_column_needs_a_backup_from_edition_2(Edition edition, boolean without)
            throws IOException {
        String name = "lift-columns-dropped";
        EffectivePolicy terms = terms(name).withEdition(edition).withMaintenance(false);
        assertThat(Checks.judge(input(name, terms)).toString().contains("--no-backup"))
                .isEqualTo(without);
        for (Optional<TestedBackup> backup : List.of(
                Optional.<TestedBackup>empty(),
                Optional.of(new TestedBackup("gs://vault/dump", Instant.EPOCH, Instant.EPOCH)))) {
            EffectivePolicy lifted = GuardedPlan.lifted(
                    terms,
                    lifts(name),
                    it -> new GuardExemption(Instant.EPOCH, backup, Optional.empty(), Optional.empty()));
            assertThat(passes(name, lifted)).isEqualTo(without || backup.isPresent());
        }
    }
}
