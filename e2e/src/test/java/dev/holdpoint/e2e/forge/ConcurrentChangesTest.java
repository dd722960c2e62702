package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.run.RunKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The line of a stack, with the real engine on the fake GitHub. */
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
}
