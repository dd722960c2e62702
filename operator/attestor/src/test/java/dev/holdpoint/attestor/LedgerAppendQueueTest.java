package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Many who want to append to one ledger do so one after the other, and none is forgotten. */
class LedgerAppendQueueTest {
    private final List<String> woken = new ArrayList<>();
    private final Set<String> deleted = new HashSet<>();
    private Instant now = Instant.EPOCH;
    private final LedgerAppendQueue turns = new LedgerAppendQueue(
            change -> woken.add(change.getMetadata().getUid()),
            change -> !deleted.contains(change.getMetadata().getUid()),
            ((InstantSource) () -> now).withZone(ZoneOffset.UTC));

    private static InfrastructureChange change(String uid) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setUid(uid);
        change.setSpec(new ChangeSpec());
        return change;
    }

    private boolean take(String uid) {
        return turns.take("infra", change(uid), false);
    }

    private void leave(String uid) {
        turns.leave(change(uid));
    }

    @Test
    void whoever_finds_the_ledger_taken_is_woken_in_the_order_of_asking() {
        assertThat(take("a")).isTrue();
        assertThat(take("b")).isFalse();
        leave("b");
        assertThat(take("c")).isFalse();
        leave("c");
        assertThat(woken).isEmpty();

        leave("a");
        assertThat(woken).containsExactly("b");
        assertThat(take("b")).isTrue();
        leave("b");
        assertThat(woken).containsExactly("b", "c");
    }

    @Test
    void what_people_wait_for_goes_before_hundreds_of_refusals() {
        take("a");
        for (int i = 0; i < 500; i++) {
            take("refused-" + i);
        }
        assertThat(turns.take("infra", change("vote"), true)).isFalse();

        leave("a");
        assertThat(woken).containsExactly("vote");
    }

    @Test
    void one_that_was_woken_and_has_nothing_to_append_any_more_lets_the_next_one_go() {
        take("a");
        take("b");
        take("c");
        leave("a");
        leave("b");

        assertThat(woken).containsExactly("b", "c");
    }

    @Test
    void nobody_waits_for_a_change_that_was_deleted() {
        take("a");
        take("b");
        take("c");
        deleted.add("b");
        leave("a");

        assertThat(woken).containsExactly("c");
    }

    /** Hundreds of fresh refusals must not slip in before a vote whose turn it is. */
    @Test
    void the_ledger_is_kept_for_the_one_that_was_woken() {
        take("a");
        turns.take("infra", change("vote"), true);
        leave("a");

        assertThat(take("quick")).isFalse();
        leave("quick");
        assertThat(turns.take("infra", change("vote"), true)).isTrue();
    }

    @Test
    void one_that_was_woken_and_never_comes_holds_up_the_others_for_a_moment_only() {
        take("a");
        take("lost");
        take("b");
        leave("a");
        turns.remind();
        assertThat(woken).containsExactly("lost");

        now = now.plus(LedgerAppendQueue.PROMISE);
        turns.remind();
        assertThat(woken).containsExactly("lost", "b");
    }

    @Test
    void one_that_asks_again_keeps_its_place() {
        take("a");
        take("b");
        take("c");
        take("b");
        leave("a");

        assertThat(woken).containsExactly("b");
    }

    /** An agent fills them with edits, and hundreds may wait. */
    @Test
    void whoever_waits_is_remembered_by_name_alone() {
        List<InfrastructureChange> all = new ArrayList<>();
        LedgerAppendQueue few =
                new LedgerAppendQueue(all::add, any -> true, ((InstantSource) () -> now).withZone(ZoneOffset.UTC));
        InfrastructureChange large = change("b");
        large.getMetadata().setName("large");
        large.getSpec().reasoning = "x".repeat(10_000);
        few.take("infra", change("a"), false);
        few.take("infra", large, false);
        few.leave(change("a"));

        assertThat(all).singleElement().satisfies(woken -> {
            assertThat(woken.getMetadata().getName()).isEqualTo("large");
            assertThat(woken.getSpec().reasoning).isNull();
        });
    }

    @Test
    void another_ledger_is_not_kept_waiting() {
        take("a");

        assertThat(turns.take("elsewhere", change("b"), false)).isTrue();
    }

    @Test
    void whoever_read_before_another_had_appended_can_tell() {
        take("a");
        long before = turns.ended();
        leave("a");
        take("b");

        assertThat(turns.ended()).isNotEqualTo(before);
    }
}
