package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.run.RunKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The line of a stack, and rejections across rounds and revisions, with the real engine on the fake GitHub. */
class ConcurrentChangesTest extends OnBusyStacks {
    private static final HostedRepository.ReviewAction APPROVE = HostedRepository.ReviewAction.APPROVE;

    ConcurrentChangesTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void a_wide_change_keeps_its_place_and_each_change_is_planned_again_only_when_it_is_next() throws Exception {
        DayProposal first = propose(AGENTS.get(0), 0, file("app"));
        DayProposal wide = propose(AGENTS.get(1), 1, file("app"), file("dns"));
        DayProposal small = propose(AGENTS.get(2), 2, file("dns"));
        DayProposal late = propose(AGENTS.get(3), 3, file("app"));
        DayProposal conflicting = propose(AGENTS.get(4), 0, file("app"));
        awaitCounted(first, wide, small, late, conflicting);
        stacks.playing = run -> run.kind() != RunKind.APPLY;
        for (DayProposal next : List.of(first, wide, small)) {
            click("carl", next, APPROVE);
            stacks.workUntil("its place", () -> all(next, it -> it.line != null && it.line.since != null));
        }
        assertThat(status(small).message).matches("approved, and in line: .*-dns-.* goes first");

        stacks.playing = run -> run.round() == 1;
        awaitMerged(first);
        assertThat(comments(late))
                .singleElement()
                .asString()
                .contains("Outdated plan", "is kept if the effects stay the same", "/holdpoint plan");
        click("carl", late, APPROVE);
        hosted.comment("carl", status(conflicting).pullRequest.number, "/holdpoint plan");
        stacks.workUntil("the conflict", () -> status(conflicting).phase == Phase.Refused);
        assertThat(status(conflicting).message + status(conflicting).findings.getFirst().saw)
                .contains("agents/" + first.name);
        stacks.playing = run -> true;
        awaitMerged(wide, small, late);

        assertThat(parts(wide)).extracting(it -> it.getStatus().round).containsExactly(2, 1);
        assertThat(List.of(small, late)).extracting(it -> status(it).round).containsOnly(2);
        assertThat(stacks.state("app")).contains(first.value, wide.value, late.value);
    }

    @Test
    void a_signed_rejection_follows_the_same_effects_and_a_click_does_not_end_it() throws Exception {
        DayProposal rejected = propose(AGENTS.getFirst(), 0, file("app"));
        awaitCounted(rejected);
        // The attestor sees the tag only after the revision has ended this change.
        DayProposal same = revise(rejected, true);
        sign("ben", rejected, "reject");
        stacks.work();
        assertThat(status(rejected).phase).isEqualTo(Phase.Superseded);
        assertThat(status(rejected).rejections).isNull();
        awaitCounted(same);
        click("carl", same, APPROVE);
        click("ben", same, APPROVE);
        stacks.workUntil("the answer", () -> comments(same).getLast().contains("The review by `ben` does not count"));
        assertThat(status(same).phase).isEqualTo(Phase.Rejected);

        DayProposal other = revise(same, false);
        awaitCounted(other);
        assertThat(comments(other))
                .anyMatch(it -> it.contains(
                        "`ben` rejected the earlier revision `" + rejected.name + "`, which had other effects"));
        click("carl", other, HostedRepository.ReviewAction.REQUEST_CHANGES);
        stacks.workUntil("the rejection", () -> status(other).phase == Phase.Rejected);
        click("carl", other, APPROVE);
        awaitMerged(other);
        assertThat(verifyLedger()).contains("SOUND");
    }
}
