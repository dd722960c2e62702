package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.apply.ApplyProgress;
import dev.holdpoint.core.apply.ApplyProgress.Action;
import dev.holdpoint.core.apply.ApplyProgress.State;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.runner.ApplyGate;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The pull request of a change without edits, from the apply's progress to the merge. */
@ExtendWith(GiteaExtension.class)
final class GiteaApplyTest extends OnForge {
    private static final String SERVICE = "terraform_data.service";

    GiteaApplyTest(HostedRepository.Factory factory) {
        super(factory);
    }

    @Test
    void a_change_that_only_replaces_shows_its_progress_and_is_merged() throws IOException {
        InfrastructureChange change = shop().world.change(Phase.Pending);
        change.getSpec().source = new ChangeSource();
        change.getSpec().replace = List.of(SERVICE);
        shop.world.kube.client().resource(change).update();
        shop.roles.publishRound();
        shop.roles.syncPullRequest();
        assertThat(shop.comment()).contains("Waiting for approval", "requests its replacement");

        shop.approve("carl");
        shop.roles.attest();
        shop.roles.name(ShopAtWork.POD);
        ApplyGate gate = shop.roles.gate(
                shop.roles.with(shop.world.ports().plans(), shop.world.ports().stateStore()),
                shop.roles.assignment(),
                () -> {});
        assertThat(gate.open(ShopAtWork.RENDERED)).isInstanceOf(ApplyGate.Opening.Go.class);
        gate.report(progress(State.IN_PROGRESS, false));
        shop.roles.syncPullRequest();
        assertThat(shop.status().progress.inProgress).isOne();

        gate.finish(new ApplyOutcome.Applied(0, 0), Optional.of(progress(State.DONE, true)));
        gate.report(progress(State.IN_PROGRESS, false));
        assertThat(shop.status().progress.ended).as("a late report is dropped").isTrue();
        shop.world.runs.pods.clear();
        shop.world.runs.sights.clear();
        for (int i = 0; i < 2; i++) {
            shop.roles.control();
            shop.roles.syncPullRequest();
            shop.roles.attest();
        }

        assertThat(shop.page().state()).isEqualTo(PullRequestState.Merged);
        // The merge's second parent is the pull request's head: the plan commit on top of the change's.
        assertThat(shop.world.git.atServer("rev-parse", "main^2^")).isEqualTo(shop.status().branch.changeCommit);
        assertThat(shop.world.git.atServer("diff", "--name-only", "main^", "main"))
                .isEmpty();
    }

    private static ApplyProgress progress(State state, boolean ended) {
        return new ApplyProgress(
                List.of(new ApplyProgress.Resource(
                        SERVICE, Action.CREATE, state, Optional.empty(), 70, Optional.empty())),
                ended);
    }
}
