package dev.holdpoint.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.BackupRecord;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.TestedBackup;
import dev.holdpoint.review.derive.Lift;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a real ledger says of lifts and rosters that came and went. */
class LiftHistoryTest {
    private static final String FAR = "2099-01-01T00:00:00Z";

    @TempDir
    private Path folder;

    private HourlyLedger ledger;

    @BeforeEach
    void open() {
        ledger = new HourlyLedger(folder);
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    private DeletionGuard guard(long version, String... lifted) {
        DeletionGuard guard = ledger.shop().guard(version, "server.*");
        guard.getSpec().lifts = lifted.length == 0
                ? null
                : Stream.of(lifted).map(LiftHistoryTest::lift).toList();
        return guard;
    }

    private static GuardLift lift(String address) {
        GuardLift lift = new GuardLift();
        lift.address = address;
        lift.until = FAR;
        return lift;
    }

    @Test
    void a_version_that_repeats_a_lift_neither_ends_nor_renews_it() {
        ledger.sign(guard(1));
        ledger.sign(guard(2, "server.a"));
        DeletionGuard third = ledger.sign(guard(3, "server.a", "server.b"));

        assertThat(LiftHistory.of(ledger.history(), third))
                .containsExactlyInAnyOrder(
                        bare("server.a", HourlyLedger.hour(2)), bare("server.b", HourlyLedger.hour(3)));
    }

    private static Lift bare(String address, Instant since) {
        return new Lift(address, since.plus(LiftHistory.LONGEST), since, Optional.empty());
    }

    @Test
    void a_copy_is_on_record_since_the_version_that_names_it() {
        ledger.sign(guard(1, "server.a"));
        DeletionGuard second = guard(2, "server.a");
        BackupRecord backup = new BackupRecord();
        backup.copy = "arn:aws:s3:::copies/server-a";
        backup.taken = HourlyLedger.hour(0).toString();
        backup.restored = HourlyLedger.hour(1).toString();
        second.getSpec().lifts.getFirst().backup = backup;
        ledger.sign(second);

        assertThat(LiftHistory.of(ledger.history(), second))
                .containsExactly(new Lift(
                        "server.a",
                        HourlyLedger.hour(2).plus(LiftHistory.LONGEST),
                        HourlyLedger.hour(2),
                        Optional.of(new TestedBackup(backup.copy, HourlyLedger.hour(0), HourlyLedger.hour(1)))));
    }

    private static ApprovalStatement template(ApprovalStatement one, String uid, Tier tier, int deletes) {
        ApprovalStatement.Subject was = one.subject();
        return new ApprovalStatement(
                new ApprovalStatement.Subject(
                        was.namespace(), was.name(), uid, was.repository(), was.target(), was.changeCommit()),
                one.round(),
                tier,
                one.pins(),
                one.state(),
                new ApprovalStatement.Actions(1, 1, 0, deletes, 0),
                one.expires(),
                one.answers());
    }

    /** The next thing at the same address is another one, of which nobody made a copy. */
    @Test
    void the_last_order_of_another_change_that_took_away_what_holds_data_is_found() {
        ApprovalStatement one = ledger.shop().template(1);
        ledger.append(ledger.shop().approved(template(one, "everyday", Tier.NORMAL, 1), 1));
        ledger.append(ledger.shop().approved(template(one, "adds", Tier.CRITICAL, 0), 2));
        assertThat(lastLoss("mine", HourlyLedger.hour(9))).isEmpty();

        ledger.sign(guard(1, "server.a"));
        ledger.append(ledger.shop().approved(template(one, "loses", Tier.CRITICAL, 1), 3));
        assertThat(lastLoss("mine", HourlyLedger.hour(9))).contains(HourlyLedger.hour(1));
        assertThat(lastLoss("loses", HourlyLedger.hour(9)))
                .as("an earlier round of this change")
                .isEmpty();
        assertThat(lastLoss("mine", HourlyLedger.hour(1))).as("after the plan").isEmpty();
    }

    private Optional<Instant> lastLoss(String uid, Instant planned) {
        return LiftHistory.lastLoss(ledger.history(), Shop.STACK, uid, planned);
    }

    @Test
    void what_was_taken_back_and_given_again_begins_anew() {
        ledger.sign(guard(1, "server.a"));
        ledger.sign(guard(2));
        DeletionGuard third = ledger.sign(guard(3, "server.a"));

        assertThat(LiftHistory.of(ledger.history(), third))
                .extracting(Lift::since)
                .containsExactly(HourlyLedger.hour(3));
    }

    @Test
    void a_version_that_the_ledger_does_not_have_lifts_nothing() {
        ledger.sign(guard(1, "server.a"));

        assertThat(LiftHistory.of(ledger.history(), guard(2, "server.a"))).isEmpty();
    }

    @Test
    void it_ends_when_it_says_and_nonsense_ended_long_ago() {
        DeletionGuard guard = guard(1, "server.a", "server.b");
        guard.getSpec().lifts.get(0).until = HourlyLedger.hour(5).toString();
        guard.getSpec().lifts.get(1).until = "2026-13-41T00:00:00Z";
        ledger.sign(guard);

        assertThat(LiftHistory.of(ledger.history(), guard))
                .extracting(Lift::until)
                .containsExactly(HourlyLedger.hour(5), Instant.MIN);
    }

    /** A review that people read does not change its words because somebody got a better key meanwhile. */
    @Test
    void the_roster_of_a_moment_is_the_one_that_was_recorded_then() {
        String before = ledger.history().head().hex();
        ApproverRoster second = ledger.shop().roster(2);
        second.getSpec().agents = List.of();
        ledger.sign(second);

        assertThat(RosterHistory.at(ledger.history(), before).orElseThrow().version())
                .isEqualTo(1);
        assertThat(RosterHistory.at(ledger.history(), ledger.history().head().hex())
                        .orElseThrow()
                        .version())
                .isEqualTo(2);
        assertThat(RosterHistory.at(ledger.history(), null)).isEmpty();
    }
}
