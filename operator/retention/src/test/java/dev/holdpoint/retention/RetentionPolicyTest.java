package dev.holdpoint.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.kubernetes.storage.StoredSecret;
import dev.holdpoint.ports.change.ChangeObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** One test for each thing that must stay, beside the same thing when it may go. */
class RetentionPolicyTest {
    private static final Instant NOW = Instant.parse("2026-12-20T02:00:00Z");
    private static final String UID = "6f0c1c1e-9b0d-4c02-9a55-0d3f3a2f4b61";
    private static final StackObservation FREE = new StackObservation("shop", Optional.empty(), Optional.empty());
    private static final PlanObservation FIRST = plan(1);

    private static PlanObservation plan(int round) {
        return new PlanObservation("plan-" + round, "a-uid", "7", "agents/more-memory", UID, "shop", round, List.of());
    }

    private static ChangeObservation change(Phase phase, int round) {
        return new ChangeObservation(
                UID, Optional.ofNullable(phase), round, Optional.empty(), Optional.of(4L), false, Set.of());
    }

    private static ChangeObservation recorded(Phase phase) {
        return new ChangeObservation(
                UID, Optional.of(phase), 1, Optional.of("plan-1"), Optional.of(4L), true, Set.of());
    }

    private static RetentionPolicy need(ChangeObservation change, StackObservation stack, String... granted) {
        return new RetentionPolicy(Map.of(UID, change), List.of(stack), Set.of(granted));
    }

    private static RetentionPolicy deleted(StackObservation stack, String... granted) {
        return new RetentionPolicy(Map.of(), List.of(stack), Set.of(granted));
    }

    @ParameterizedTest
    @EnumSource(
            value = Phase.class,
            mode = Mode.EXCLUDE,
            names = {"Applied", "Failed", "Withdrawn", "Superseded", "Expired", "Merged"})
    void of_a_change_that_goes_on_the_plan_of_this_round_stays_and_the_one_before_goes(Phase phase) {
        assertThat(need(change(phase, 2), FREE).of(plan(2))).isPresent();
        assertThat(need(change(phase, 2), FREE).of(plan(1))).isEmpty();
    }

    /** As after a backup of etcd was put back. */
    @Test
    void a_plan_of_a_round_that_is_still_to_come_stays() {
        assertThat(need(change(Phase.Planning, 1), FREE).of(plan(2))).isPresent();
    }

    @Test
    void a_plan_that_the_status_speaks_of_stays_until_there_is_another() {
        ChangeObservation planning = new ChangeObservation(
                UID, Optional.of(Phase.Planning), 2, Optional.of("plan-1"), Optional.empty(), false, Set.of());
        assertThat(need(planning, FREE).of(FIRST)).isPresent();
    }

    @Test
    void a_plan_whose_approvals_are_kept_stays_and_the_one_after_it_goes() {
        ChangeObservation waiting = new ChangeObservation(
                UID, Optional.of(Phase.Approved), 3, Optional.of("plan-3"), Optional.empty(), false, Set.of(1));
        assertThat(need(waiting, FREE).of(plan(1))).isPresent();
        assertThat(need(waiting, FREE).of(plan(2))).isEmpty();
    }

    @Test
    void nobody_knows_what_a_change_needs_that_nobody_looked_at() {
        assertThat(need(change(null, 1), FREE).of(FIRST)).isPresent();
    }

    @ParameterizedTest
    @EnumSource(
            value = Phase.class,
            mode = Mode.INCLUDE,
            names = {"Applied", "Failed", "Withdrawn", "Superseded", "Expired", "Merged"})
    void the_plan_of_an_ended_change_stays_until_its_end_is_in_the_ledger(Phase end) {
        assertThat(need(change(end, 1), FREE).of(FIRST)).isPresent();
        assertThat(need(recorded(end), FREE).of(FIRST)).isEmpty();
    }

    @Test
    void what_is_granted_stays_whatever_became_of_its_change() {
        assertThat(need(recorded(Phase.Failed), FREE, UID).of(FIRST)).isPresent();
        assertThat(need(change(Phase.Planning, 2), FREE, UID).of(FIRST)).isPresent();
        assertThat(deleted(FREE, UID).of(FIRST)).isPresent();
        assertThat(deleted(FREE, "another").of(FIRST)).isEmpty();
    }

    @Test
    void what_holds_a_lock_keeps_its_plan() {
        StackObservation held = new StackObservation("shop", Optional.of("agents/more-memory"), Optional.empty());
        assertThat(need(recorded(Phase.Failed), held).of(FIRST)).isPresent();
        assertThat(deleted(held).of(FIRST)).isPresent();
        StackObservation others = new StackObservation("shop", Optional.of("agents/another"), Optional.empty());
        assertThat(need(recorded(Phase.Failed), others).of(FIRST)).isEmpty();
        StackObservation somebodys = new StackObservation("shop", Optional.of(""), Optional.empty());
        assertThat(need(recorded(Phase.Failed), somebodys).of(FIRST)).isPresent();
        StackObservation elsewhere = new StackObservation("mall", Optional.of(""), Optional.empty());
        assertThat(need(recorded(Phase.Failed), elsewhere).of(FIRST)).isEmpty();
    }

    @Test
    void a_stack_that_waits_for_its_merge_keeps_its_plan() {
        StackObservation waits = new StackObservation("shop", Optional.empty(), Optional.of(4L));
        assertThat(need(recorded(Phase.Applied), waits).of(FIRST)).isPresent();
        StackObservation forAnother = new StackObservation("shop", Optional.empty(), Optional.of(5L));
        assertThat(need(recorded(Phase.Applied), forAnother).of(FIRST)).isEmpty();
    }

    @Test
    void the_plan_of_a_deleted_change_goes_unless_its_stack_waits_for_a_merge() {
        assertThat(deleted(FREE).of(FIRST)).isEmpty();
        assertThat(deleted(new StackObservation("shop", Optional.empty(), Optional.of(5L)))
                        .of(FIRST))
                .isPresent();
        assertThat(deleted(new StackObservation("other", Optional.empty(), Optional.of(5L)))
                        .of(FIRST))
                .isEmpty();
    }

    private static StoredSecret piece(StoredSecret.Kind kind, int days) {
        return new StoredSecret(
                kind, "a-piece", "uid", "7", NOW.minus(Duration.ofDays(days)), 1, Optional.of(UID), Optional.empty());
    }

    @Test
    void a_state_stays_for_ever() {
        assertThat(deleted(FREE).of(piece(StoredSecret.Kind.STATE, 10_000), Set.of(), NOW))
                .isPresent();
    }

    @Test
    void people_have_ninety_days_to_restore_what_an_engine_left_behind() {
        assertThat(deleted(FREE).of(piece(StoredSecret.Kind.CANDIDATE, 89), Set.of(), NOW))
                .isPresent();
        assertThat(deleted(FREE).of(piece(StoredSecret.Kind.CANDIDATE, 90), Set.of(), NOW))
                .isEmpty();
    }

    @Test
    void bytes_of_a_plan_stay_while_a_plan_names_them_or_may_come_to_do_so() {
        StoredSecret old = piece(StoredSecret.Kind.PLAN, 1);
        assertThat(deleted(FREE).of(old, Set.of(), NOW)).isEmpty();
        assertThat(need(change(Phase.Expired, 1), FREE).of(old, Set.of(), NOW)).isEmpty();

        assertThat(deleted(FREE).of(old, Set.of("a-piece"), NOW)).isPresent();
        assertThat(deleted(FREE).of(piece(StoredSecret.Kind.PLAN, 0), Set.of(), NOW))
                .isPresent();
        assertThat(need(change(Phase.Planning, 1), FREE).of(old, Set.of(), NOW)).isPresent();
        StoredSecret nobodys = new StoredSecret(
                StoredSecret.Kind.PLAN, "x", "u", "7", Instant.EPOCH, 1, Optional.empty(), Optional.empty());
        assertThat(deleted(FREE).of(nobodys, Set.of(), NOW)).isPresent();
    }
}
