package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.e2e.forge.DayOracle.Decision;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** A shared edit is approved while people have halted one of its three stacks. With the real roles and engine, on the fake GitHub. */
class HaltedGroupTest extends OnEventfulDay {
    private DayPullRequest approved(DayEdit edit) throws Exception {
        DayPullRequest pull = open(Optional.empty(), edit);
        approve(pull);
        return pull;
    }

    private void approve(DayPullRequest pull) throws Exception {
        until(() -> pull.isCounted() && isQuiet(pull));
        click("carl", pull, Decision.APPROVE);
        sign("ada", pull, Decision.APPROVE);
        for (int i = 0; i < 4; i++) {
            work();
        }
    }

    private void until(BooleanSupplier done) throws Exception {
        for (int start = turn; !done.getAsBoolean(); work()) {
            assertThat(turn - start).as(this::leftOver).isLessThan(30);
        }
    }

    @Test
    void a_pause_of_one_stack_holds_all_and_lets_other_changes_pass() throws Exception {
        begin(MergeMode.Push, Set.of());
        stacks.applies.clear();
        pause("dns");

        DayPullRequest shared = approved(set(MODULE, 0));
        assertThat(stacks.applies).isEmpty();
        assertThat(shared.parts)
                .extracting(InfrastructureChange::getStatus)
                .allMatch(it -> it.waiting.reason.equals("Pause") && it.message.contains("holdpoint resume dns"));
        assertThat(hosted.comments(shared.number()).getFirst()).contains("holdpoint resume dns");

        DayPullRequest other = approved(append("app"));
        until(() -> !isOpen(other));
        assertThat(stacks.applies).containsExactly("app");

        String base = git("rev-parse", "main");
        resume("dns");
        until(() -> !isOpen(shared));
        assertThat(stacks.applies).containsExactlyInAnyOrder("app", "app", "dns", "network");
        assertThat(mergesSince(base)).isEqualTo(1);
    }

    @Test
    void the_wait_for_an_emergencys_pull_request_holds_all_stacks() throws Exception {
        begin(MergeMode.Push, Set.of(Event.EMERGENCIES));
        emergency("dns", set(file("dns"), 1));
        DayPullRequest named = pulls.getFirst();
        stacks.applies.clear();

        DayPullRequest shared = approved(set(MODULE, 0));
        assertThat(stacks.applies).isEmpty();
        assertThat(shared.parts)
                .extracting(InfrastructureChange::getStatus)
                .allMatch(it ->
                        it.waiting.reason.equals("TakeIn") && it.message.contains("pull request " + named.number()));

        approve(named);
        until(() -> !isOpen(named) && shared.asksForApproval());
        assertThat(stacks.applies).containsExactly("dns");
        approve(shared);
        until(() -> !isOpen(shared));
    }
}
