package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The operator restarts while an approved change has a Job. That Job's pod can no longer get its files. */
class RestartedApplyTest extends OnSeveralStacks {
    private RunRequest run;

    RestartedApplyTest() {
        super(GitHubRepository::withApps);
    }

    @BeforeEach
    void queueAnApply() throws Exception {
        install(false, settings -> {});
        cloneAs("dora")
                .commit("app/more.tf", "resource \"terraform_data\" \"more\" {}\n")
                .push(BRANCH);
        number = hosted.open("dora", BRANCH, "More", "");
        awaitReviews(BRANCH, 1, List.of("app"));
        stacks.playing = it -> it.kind() != RunKind.APPLY;
        approve("carl");
        stacks.workUntil("the apply Job", () -> !applyJobs().isEmpty());
        run = applyJobs().getFirst();
        stacks.runs.findNoRoom(run);
    }

    @Test
    void a_pod_that_got_its_node_while_the_roles_were_down_is_replaced() throws Exception {
        stacks.runs.begin(run);
        stacks.restart();

        assertReplacedAndAppliedOnce();
    }

    @Test
    void a_pod_that_gave_up_while_the_roles_were_down_is_replaced() throws Exception {
        stacks.runs.end(run);
        stacks.restart();

        assertReplacedAndAppliedOnce();
    }

    @Test
    void a_pod_that_gets_its_node_just_before_its_job_is_deleted_is_not_released() throws Exception {
        // Only the operator restarts, so the attestor needs no render run before a release.
        stacks.runs.rolesRestarted();
        stacks.runs.beforeDiscardingApply = () -> {
            stacks.runs.beforeDiscardingApply = () -> {};
            stacks.schedule(List.of(run));
        };

        assertReplacedAndAppliedOnce();
    }

    @Test
    void a_released_pod_is_never_replaced() throws Exception {
        stacks.schedule(List.of(run));
        stacks.restart();
        stacks.work();
        stacks.work();
        assertThat(releasedPod()).contains(PendingRuns.pod(run));
        assertThat(stacks.runs.podExists(PendingRuns.pod(run))).isTrue();

        stacks.runs.end(run);
        stacks.workUntil("the end", () -> status(1, "app").phase == Phase.Failed);
        assertThat(status(1, "app").outcome.message).contains("nothing was applied");
        assertThat(applyJobs()).isEmpty();
    }

    private void assertReplacedAndAppliedOnce() throws Exception {
        stacks.workUntil(
                "a new Job, or a release or failure in its place",
                () -> releasedPod().isPresent()
                        || status(1, "app").phase != Phase.Approved
                        || (!stacks.runs.podExists(PendingRuns.pod(run))
                                && !applyJobs().isEmpty()));
        assertThat(releasedPod()).isEmpty();
        assertThat(status(1, "app").phase).as(status(1, "app").message).isEqualTo(Phase.Approved);

        stacks.playing = any -> true;
        awaitMerge();
        assertThat(stacks.applies).containsExactly("app");
        assertThat(verifyLedger()).contains("SOUND");
    }

    private List<RunRequest> applyJobs() {
        return stacks.runs.waiting().stream()
                .filter(it -> it.kind() == RunKind.APPLY)
                .toList();
    }

    private Optional<String> releasedPod() {
        return shop.world
                .ports()
                .ledgers()
                .apply(shop.world.repository())
                .read(Optional.empty())
                .intent("app", 1);
    }
}
