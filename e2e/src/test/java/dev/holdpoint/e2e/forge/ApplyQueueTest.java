package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.flow.Actor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each decision arrives after the attestor's last poll, just before the waiting pod gets its node. Only the release's own read can see it. */
class ApplyQueueTest extends OnBusyStacks {
    ApplyQueueTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void waiting_for_room_fails_nothing_and_a_dismissal_a_rejection_or_a_pause_still_stops_the_apply()
            throws Exception {
        DayProposal dismissed = propose(AGENTS.get(0), 0, file("app"));
        DayProposal rejected = propose(AGENTS.get(1), 0, file("dns"));
        DayProposal paused = propose(AGENTS.get(2), 0, file("network"));
        List<DayProposal> all = List.of(dismissed, rejected, paused);
        awaitCounted(dismissed, rejected, paused);
        stacks.playing = run -> false;
        all.forEach(it -> click("carl", it, HostedRepository.ReviewAction.APPROVE));
        stacks.workUntil("three apply Jobs", () -> stacks.runs.waiting().size() == 3);
        stacks.runs.waiting().forEach(stacks.runs::findNoRoom);
        stacks.workUntil(
                "the queue",
                () -> all.stream().allMatch(it -> status(it).message.contains("waits for room")));
        assertThat(all).extracting(it -> status(it).nextActor).containsOnly("holdpoint");

        shop.world.now = shop.world.now.plus(Duration.ofHours(1));
        stacks.work();
        assertThat(all).allSatisfy(it -> {
            assertThat(status(it).phase).isEqualTo(Phase.Approved);
            assertThat(status(it).nextActor).isEqualTo(Actor.PLATFORM.word());
            assertThat(status(it).message).contains("Insufficient memory");
            assertThat(ledger().intent(status(it).stack, 2)).isEmpty();
        });

        hosted.dismiss("carl", status(dismissed).pullRequest.number);
        sign("ben", rejected, "reject");
        intervene(InterventionRequest.Action.PAUSE, "network");
        stacks.schedule(stacks.runs.waiting());
        assertThat(ledger().intent("network", 2)).isEmpty();
        assertThat(status(paused).message).contains("approved, and paused");

        intervene(InterventionRequest.Action.RESUME, "network");
        stacks.playing = run -> !run.stack().equals("network");
        stacks.workUntil(
                "the end of both",
                () -> status(dismissed).phase == Phase.Failed
                        && status(rejected).phase == Phase.Failed
                        && ledger().intent("network", 2).isPresent());
        stacks.playing = run -> true;
        awaitMerged(paused);
        assertThat(stacks.state("app")).doesNotContain('"' + dismissed.value + '"');
        assertThat(stacks.state("dns")).doesNotContain('"' + rejected.value + '"');
        assertThat(stacks.state("network")).contains('"' + paused.value + '"');
    }
}
