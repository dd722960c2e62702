package dev.holdpoint.core.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanQueueTest {
    private static final Instant NOW = Instant.parse("2026-11-20T12:00:00Z");

    private final List<QueueEntry> entries = new ArrayList<>();
    private final Map<String, Instant> lastTurns = new HashMap<>();

    /** The first letter of a name is its requester, and the first two are its pull request. */
    private QueueEntry add(String name, boolean approved, QueueEntry.State state) {
        entries.add(new QueueEntry(
                name,
                name.substring(0, 1),
                name.substring(0, 2),
                "shop",
                NOW.minusSeconds(100 - entries.size()),
                approved,
                state));
        return entries.getLast();
    }

    private void join(String... names) {
        List.of(names).forEach(name -> add(name, false, new QueueEntry.InLine()));
    }

    private static QueueEntry.State planning() {
        return new QueueEntry.Planning(NOW, NOW.plus(PlanQueue.LONGEST_TURN));
    }

    private PlanQueue.Schedule schedule(int limit, Instant now) {
        return new PlanQueue(limit, entries, lastTurns).schedule(now);
    }

    @Test
    void no_more_than_the_limit_are_planned_and_requesters_alternate() {
        join("a1", "a2", "a3", "a4", "b1", "b2", "c1");

        assertThat(schedule(2, NOW).admitted()).extracting(QueueEntry::uid).containsExactly("a1", "b1");
        assertThat(schedule(2, NOW).waiting())
                .extracting(QueueEntry::uid)
                .containsExactly("c1", "a2", "b2", "a3", "a4");
    }

    @Test
    void a_requester_whose_change_is_being_planned_goes_behind_one_who_has_none() {
        add("a1", false, planning());
        join("a2", "b1");

        assertThat(schedule(2, NOW).admitted()).extracting(QueueEntry::uid).containsExactly("b1");
    }

    @Test
    void with_one_plan_at_a_time_a_flood_does_not_starve_a_later_requester() {
        join("a1", "a2", "a3", "a4", "b1", "b2");

        assertThat(oneAtATime()).containsExactly("a1", "b1", "a2", "b2", "a3", "a4");
    }

    private List<String> oneAtATime() {
        List<String> order = new ArrayList<>();

        while (!entries.isEmpty()) {
            Instant now = NOW.plusSeconds(order.size());
            QueueEntry next = schedule(1, now).admitted().getFirst();
            order.add(next.uid());
            lastTurns.put(next.requester(), now);
            lastTurns.put(next.request(), now);
            entries.remove(next);
        }

        return order;
    }

    @Test
    void changes_that_had_an_approval_go_first_and_take_the_turn_of_their_stacks_others() {
        QueueEntry holder = add("a1", false, planning());
        join("b1");
        add("a2", true, new QueueEntry.InLine());
        PlanQueue queue = new PlanQueue(1, entries, lastTurns);

        assertThat(queue.schedule(NOW).waiting()).extracting(QueueEntry::uid).containsExactly("a2", "b1");
        assertThat(queue.mustYield(holder, NOW)).isTrue();
        assertThat(queue.mustYield(new QueueEntry("c1", "c", "c1", "dns", NOW, false, planning()), NOW))
                .isFalse();
    }

    @Test
    void a_starting_apply_takes_a_turn_and_a_long_one_returns_it() {
        add("a1", false, new QueueEntry.Applying(NOW.plus(PlanQueue.APPLY_TURN)));
        join("b1", "b2");

        assertThat(schedule(2, NOW).admitted()).hasSize(1);
        assertThat(schedule(2, NOW.plus(PlanQueue.APPLY_TURN)).admitted()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"1,1", "2,1", "3,2", "8,4"})
    void applies_leave_half_of_the_turns_to_plans(int limit, int plans) {
        for (int i = 0; i < 9; i++) {
            add("a" + i, false, new QueueEntry.Applying(NOW.plus(PlanQueue.APPLY_TURN)));
            join("b" + i);
        }

        assertThat(schedule(limit, NOW).admitted()).hasSize(plans);
    }

    @Test
    void the_pull_requests_of_one_requester_alternate_within_that_requesters_turns() {
        join("a1-dns", "a1-shop", "a1-mail", "a2", "b1", "b2");

        assertThat(oneAtATime()).containsExactly("a1-dns", "b1", "a2", "b2", "a1-shop", "a1-mail");
    }

    @Test
    void neither_a_stuck_plan_nor_a_change_behind_an_apply_blocks_the_queue() {
        add("a1", false, planning());
        add("a2", true, new QueueEntry.AfterApply());
        join("b1");

        assertThat(schedule(1, NOW).waiting()).extracting(QueueEntry::uid).containsExactly("b1");
        assertThat(schedule(1, NOW.plus(PlanQueue.LONGEST_TURN)).admitted())
                .extracting(QueueEntry::uid)
                .containsExactly("b1");
    }

    @ParameterizedTest
    @CsvSource({"1,1,false", "1,2,true", "4,3,true", "5,4,false", "5,3,true", "40,31,false", "40,30,true", "40,50,true"
    })
    void a_position_is_corrected_when_it_is_wrong_by_a_quarter(int shown, int actual, boolean outdated) {
        assertThat(new QueueTurn.Waiting(shown).isOutdatedBy(actual)).isEqualTo(outdated);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stage=PENDING source=unbuilt                              | KEEP
            stage=OPEN                                                | KEEP
            stage=PENDING unsigned=x                                  | LEAVE
            stage=PENDING source=refused:x                            | LEAVE
            stage=PLANNING plan=running:1 render=running:1            | KEEP
            stage=PLANNING plan=delivered render=running:1 lane=busy  | KEEP
            stage=PLANNING lane=busy                                  | AFTER_APPLY
            stage=PLANNING plan=stalled:x                             | LEAVE
            stage=PLANNING plan=delivered render=stalled:x            | LEAVE
            stage=PLANNING permission=x                               | LEAVE
            stage=PLANNING members=x                                  | LEAVE
            stage=PLANNING plan=delivered render=delivered judgement=asks:1 unplanned=dns | LEAVE
            stage=PLANNING plan=delivered render=delivered judgement=asks:1 previewed=yes | LEAVE
            stage=APPROVED stale=x                                    | JOIN
            """)
    void a_change_keeps_its_turn_only_while_holdpoint_works_on_it(String story, QueueNeed need) {
        Map<String, String> facts = new HashMap<>();
        for (String fact : story.split(" ", -1)) {
            facts.put(fact.substring(0, fact.indexOf('=')), fact.substring(fact.indexOf('=') + 1));
        }
        ControllerSnapshot seen = Transcript.controller(facts);

        assertThat(QueueNeed.of(seen, Flow.decide(seen, NOW).step())).isEqualTo(need);
    }

    @Test
    void a_turn_is_spare_if_no_plan_and_no_starting_apply_needs_it() {
        add("a1", false, planning());
        add("a2", false, new QueueEntry.Applying(NOW.plus(PlanQueue.APPLY_TURN)));
        add("a3", false, new QueueEntry.AfterApply());
        join("b1");
        PlanQueue queue = new PlanQueue(3, entries, lastTurns);

        assertThat(queue.hasSpareTurn(NOW)).isFalse();
        assertThat(queue.hasSpareTurn(NOW.plus(PlanQueue.APPLY_TURN))).isTrue();
    }
}
