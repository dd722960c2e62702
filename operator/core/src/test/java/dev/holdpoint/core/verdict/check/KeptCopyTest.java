package dev.holdpoint.core.verdict.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.core.verdict.input.GuardExemption;
import dev.holdpoint.core.verdict.input.TestedBackup;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds data goes for good only where people signed for a copy that stays. */
class KeptCopyTest {
    private static final Instant MONDAY = Instant.parse("2026-12-14T08:00:00Z");
    private static final String SNAPSHOT = "arn:aws:rds:eu-central-1:1:snapshot:orders-last";

    private static Guard lifted(String pattern, String address, String copy) {
        return new Guard("keep", List.of(pattern), List.of(), Set.of())
                .lifting(Map.of(
                        address,
                        List.of(new GuardExemption(MONDAY, Optional.of(new TestedBackup(copy, MONDAY, MONDAY))))));
    }

    private static Cases orders(Guard guard) {
        return new Cases()
                .guarded(guard)
                .with("db.orders", "db", Effect.DELETE, Map.of("name", new Value.Text("orders")), Map.of());
    }

    private static Finding judged(Cases plan) {
        return Checks.judge(plan.seen()).findings().stream()
                .filter(finding -> finding.rule().equals("stateful-destroy")
                        && finding.address().equals("db.orders"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void with_a_copy_that_was_brought_back_people_are_asked() {
        Finding finding = judged(orders(lifted("db.*", "db.orders", SNAPSHOT)));
        assertThat(finding.severity()).isEqualTo(Severity.ASK);
        assertThat(finding.tier()).isEqualTo(Tier.CRITICAL);
        assertThat(finding.saw()).contains(SNAPSHOT, "2026-12-14T08:00:00Z");
    }

    @Test
    void a_copy_of_something_else_proves_nothing() {
        assertThat(judged(orders(lifted("db.*", "db.other", SNAPSHOT))).severity())
                .isEqualTo(Severity.REFUSE);
        assertThat(judged(orders(lifted("server.*", "db.orders", SNAPSHOT))).severity())
                .as("a guard that does not cover it")
                .isEqualTo(Severity.REFUSE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://orders/dump", "arn:aws:s3:::orders/dump", "orders"})
    void a_copy_inside_of_the_thing_goes_with_it(String copy) {
        assertThat(judged(orders(lifted("db.*", "db.orders", copy))).severity()).isEqualTo(Severity.REFUSE);
    }

    /** A thing's host names it, too; and what a cloud copies by itself goes with the thing. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://orders.s3.eu-central-1.amazonaws.com/dump",
                "arn:aws:rds:eu-central-1:1:snapshot:rds:orders-2026-12-14",
                "arn:aws:rds:eu-central-1:1:cluster-snapshot:rds:orders-2026-12-14",
                "arn:aws:redshift:eu-central-1:1:snapshot:orders/rds:orders-2026-12-14",
                "projects/p/instances/orders/backupRuns/17"
            })
    void nor_does_one_count_that_the_cloud_deletes_with_it(String copy) {
        assertThat(judged(orders(lifted("db.*", "db.orders", copy))).severity()).isEqualTo(Severity.REFUSE);
    }

    @Test
    void a_copy_that_the_same_plan_writes_over_proves_nothing() {
        Map<String, Value> kept = Map.of("name", new Value.Text("dumps"));
        Cases plan = orders(lifted("db.*", "db.orders", "s3://dumps/orders.sql"))
                .with("object.more", "object", Effect.CREATE, Map.of(), kept);
        assertThat(judged(plan).severity()).isEqualTo(Severity.REFUSE);
    }

    /** Everything about a shop is called after it. */
    @Test
    void what_holds_nothing_may_have_the_same_name() {
        Map<String, Value> name = Map.of("name", new Value.Text("orders"));
        Cases plan = orders(lifted("db.*", "db.orders", "arn:aws:rds:eu-central-1:1:snapshot:orders"))
                .with("server.orders", "server", Effect.DELETE, name, Map.of());
        assertThat(judged(plan).severity()).isEqualTo(Severity.ASK);
    }

    @Test
    void a_copy_may_be_called_after_its_thing() {
        assertThat(judged(orders(lifted("db.*", "db.orders", "arn:aws:rds:eu-central-1:1:snapshot:orders")))
                        .severity())
                .isEqualTo(Severity.ASK);
    }

    @Test
    void a_copy_that_the_same_plan_takes_away_proves_nothing() {
        Cases plan = orders(lifted("db.*", "db.orders", SNAPSHOT))
                .with("object.last", "object", Effect.DELETE, Map.of("name", new Value.Text("orders-last")), Map.of());
        assertThat(judged(plan).severity()).isEqualTo(Severity.REFUSE);
    }
}
