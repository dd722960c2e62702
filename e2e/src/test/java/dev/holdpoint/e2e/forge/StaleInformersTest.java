package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.Stage;
import dev.holdpoint.api.Withdrawal;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The informers stop at a moment when an apply is due, and the facts change behind them. */
class StaleInformersTest extends OnBusyStacks {
    private DayProposal proposal;
    private String stateBefore;

    StaleInformersTest() {
        super(GitHubRepository::withApps);
    }

    /** One test, because creating the stacks takes longer than a case. */
    @Test
    void stale_informers_let_no_stopped_apply_through() throws Exception {
        aWithdrawnChangeGetsNoJob();
        aWithdrawalStopsAPodThatHasStarted();
        aRejectionStopsTheApply();
        aLostPodIsNotReleased();
        anUnsignedSettingsEditHoldsThePodUntilItIsUndone();
    }

    private void approve() throws Exception {
        stacks.informerLag = Duration.ZERO;
        stacks.applies.clear();
        stateBefore = stacks.state("app");
        proposal = propose(AGENTS.getFirst(), 1, file("app"));
        awaitCounted(proposal);
        click("carl", proposal, HostedRepository.ReviewAction.APPROVE);
        stacks.playing = run -> run.kind() != RunKind.APPLY;
        stacks.workUntil("the order", () -> status(proposal).phase == Phase.Approved);
    }

    /** The caches show a pod that the attestor must release next. */
    private RunRequest freezeBeforeRelease() throws Exception {
        stacks.workUntil("the apply's Job", () -> applyJob().isPresent());
        RunRequest run = applyJob().orElseThrow();
        stacks.runs.begin(run);
        stacks.freezeInformers();
        return run;
    }

    private Optional<RunRequest> applyJob() {
        return stacks.runs.waiting().stream()
                .filter(run -> run.kind() == RunKind.APPLY)
                .findFirst();
    }

    private InfrastructureChange change() {
        return parts(proposal).getFirst();
    }

    /** Ten seconds, in which every timer of a running apply fires. */
    private void workStale() throws Exception {
        stacks.playing = run -> true;
        for (int turn = 0; turn < 5; turn++) {
            stacks.work();
        }
    }

    private void assertNothingApplied() {
        assertThat(stacks.state("app")).isEqualTo(stateBefore);
    }

    private void catchUpUntil(Phase phase) throws Exception {
        stacks.informerLag = Duration.ZERO;
        stacks.workUntil(phase.name(), () -> status(proposal).phase == phase);
    }

    private void withdraw() {
        InfrastructureChange change = change();
        change.getSpec().withdrawal = new Withdrawal();
        change.getSpec().withdrawal.reason = "we found another way";
        shop.world.kube.client().resource(change).update();
    }

    private void aWithdrawnChangeGetsNoJob() throws Exception {
        approve();
        assertThat(applyJob()).isEmpty();
        stacks.freezeInformers();
        withdraw();
        workStale();

        assertThat(status(proposal).phase).isEqualTo(Phase.Withdrawn);
        assertThat(stacks.applies).isEmpty();
        assertThat(applyJob()).isEmpty();
    }

    private void aWithdrawalStopsAPodThatHasStarted() throws Exception {
        approve();
        freezeBeforeRelease();
        withdraw();
        workStale();
        catchUpUntil(Phase.Withdrawn);

        assertNothingApplied();
    }

    private void anUnsignedSettingsEditHoldsThePodUntilItIsUndone() throws Exception {
        approve();
        freezeBeforeRelease();
        setStage(Stage.Development);
        workStale();

        assertThat(stacks.isReleased(change())).isFalse();
        assertNothingApplied();

        setStage(Stage.Production);
        workStale();

        assertThat(stacks.state("app"))
                .as("the same caches lead to an apply once the settings are in force")
                .isNotEqualTo(stateBefore);
    }

    private void setStage(Stage stage) {
        var stored =
                shop.world.kube.client().resources(InfrastructureStack.class).withName("app");
        InfrastructureStack stack = stored.require();
        stack.getSpec().stage = stage;
        shop.world.kube.client().resource(stack).update();
    }

    private void aRejectionStopsTheApply() throws Exception {
        approve();
        freezeBeforeRelease();
        click("ada", proposal, HostedRepository.ReviewAction.REQUEST_CHANGES);
        workStale();
        catchUpUntil(Phase.Failed);

        assertNothingApplied();
    }

    private void aLostPodIsNotReleased() throws Exception {
        approve();
        stacks.runs.end(freezeBeforeRelease());
        workStale();

        assertThat(stacks.isReleased(change())).isFalse();

        catchUpUntil(Phase.Failed);
        assertNothingApplied();
    }
}
