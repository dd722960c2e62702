package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.e2e.cluster.PodProcesses;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a person on call does on pods and Gitea: stop an apply, pause applies, and recover from a lost apply pod or role. */
class OnCallTest extends OnSharedInstallation {

    private static final String SLOW = HeldApply.resource("fourth", HeldApply.UNTIL_RELEASED);

    @Test
    void only_a_person_stops_an_apply() throws IOException {
        takeStacks("stop");
        anAgentCannotStopItsApplyAndAPersonCan(applyThreeSteps(HeldApply.UNTIL_STOPPED));
        verifyLedger();
    }

    @Test
    void an_apply_is_stopped_and_finished_after_a_pause() throws IOException {
        takeStacks("stop");
        String pull = applyThreeSteps(HeldApply.UNTIL_RELEASED);
        HeldApply.await(admin).sleepUntilStopped();
        anAgentCannotStopItsApplyAndAPersonCan(pull);
        theRestWaitsForTheEndOfAPause(pull);

        verifyLedger();
        assertThat(ada.type("holdpoint wait " + pull)).contains("Time: prepare");
        assertThat(ada.type("holdpoint logs " + pull)).contains("time_sleep.second");
    }

    @Test
    void an_apply_outlasts_a_killed_operator() throws IOException {
        anApplyOutlasts("operator");
    }

    @Test
    void an_apply_outlasts_a_killed_attestor() throws IOException {
        anApplyOutlasts("attestor");
    }

    @Test
    void a_hung_engine_is_killed_and_a_lost_pod_is_recovered() throws IOException {
        takeStacks("kill");
        edit(file, "{}", "{}\n\n" + resource("api", "v1"));
        apply(propose("First state"), "2 to add");
        branch(folder + "-hung");
        aLostPodIsShownAndItsCommandsLeadToTheNextApply(aHungEngineIsKilled());

        verifyLedger();
        assertThat(ada.type("holdpoint doctor --stack " + stack)).contains("DNS");
    }

    /** With cgroup v2, the kernel kills all processes of a container that runs out of memory. */
    @Test
    void a_killed_container_frees_the_lock_and_names_what_the_state_lacks() throws IOException {
        takeStacks("kill");
        String pull = applyThreeSteps(HeldApply.UNTIL_STOPPED);
        awaitComment(pull, "**Applying**", "In progress", "time_sleep.second");

        ProcessHandle wrapper = HeldApply.pod(admin).stream()
                .filter(it -> PodProcesses.commandLine(it).contains("--as wrapper"))
                .findFirst()
                .orElseThrow();
        List<ProcessHandle> container =
                Stream.concat(Stream.of(wrapper), wrapper.descendants()).toList();
        assertThat(container).as("the wrapper, the engine and a provider").hasSizeGreaterThan(2);
        container.forEach(ProcessHandle::destroyForcibly);

        String comment = awaitComment(pull, "**Failed**", "/holdpoint plan");
        assertThat(comment.replaceAll("\\s+", " ")).contains("ran out of memory", "limits.engineMemoryMiB");

        assertThat(found("(?s)These resources may exist without being in the state:\\s+```[a-z]*(.*?)```", comment))
                .contains("terraform_data.first", "time_sleep.second")
                .doesNotContain("terraform_data.third");
        assertThat(comment)
                .contains("The state lacks", "**not in the state**", "delete those resources by hand")
                .doesNotContain("--reapply");
        await("the lock is free", () -> state("lock").isEmpty());
        verifyLedger();
    }

    private void anApplyOutlasts(String role) throws IOException {
        takeStacks("kill");
        String pull = propose("A slow step", SLOW);
        review(pull, "2 to add");
        awaitComment(pull, "**Applying**", "time_sleep.fourth", "/holdpoint stop");
        HeldApply held = HeldApply.await(admin);

        kill(PodProcesses.running(admin, "holdpoint-system", "app.kubernetes.io/name=" + role));
        held.release();

        awaitMerge(pull);
        awaitComment(pull, "**Applied**");
        assertThat(state("fence")).as("how often the lock was taken").isEqualTo("1");
        assertThat(state("lock")).isEmpty();
        assertThat(ada.type("holdpoint state show " + stack)).containsOnlyOnce("time_sleep.fourth");
        assertThat(verifyLedger()).contains("order 1 of " + stack).doesNotContain("order 2 of " + stack);
        admin.run("rollout", "status", "deployment/" + role, "-n", "holdpoint-system");
    }

    private void anAgentCannotStopItsApplyAndAPersonCan(String pull) {
        awaitComment(pull, "**Applying**", "In progress", "time_sleep.second", "/holdpoint stop");
        assertThat(admin.attempt("delete", "pod", "--all", "-n", "holdpoint-runs-apply", "--wait=false")
                        .output())
                .contains("/holdpoint stop");
        // Like an agent's, this account belongs to no person on the roster.
        gitea.admin().post(REPOSITORY + "/issues/" + pull + "/comments", Map.of("body", "/holdpoint stop"));
        ada.type("ssh-keygen -q -t ed25519 -N '' -f ~/agent-key-" + folder);
        assertThat(ada.attempt("holdpoint pause --as ada --key ~/agent-key-" + folder)
                        .output())
                .contains("not on the roster");

        // Ada owns the agent, so she may not approve its change, but she may stop it.
        comment("ada", pull, "/holdpoint stop");

        awaitComment(
                pull,
                "**Stopped**",
                "ada stopped the apply",
                "**Applied (2)**",
                "**Not started (1)**",
                "/holdpoint plan");
        awaitComment(pull, "Stopping the apply");
        await(
                "the lock is free",
                () -> ada.attempt("holdpoint state unlock " + stack).output().contains("is not locked"));
        assertThat(ada.type("holdpoint state show " + stack))
                .contains("terraform_data.first")
                .doesNotContain("terraform_data.third");
    }

    private void theRestWaitsForTheEndOfAPause(String pull) {
        String resume =
                found("To continue, run: (.*)", ada.type("holdpoint pause " + stack + " --reason 'Looking into it'"));
        comment("ben", pull, "/holdpoint plan");
        review(pull, "2 to add");
        awaitComment(pull, "applies are paused", "Looking into it");
        ada.type(resume);
        HeldApply.await(admin).release();
        awaitMerge(pull);
    }

    private String aHungEngineIsKilled() throws IOException {
        String pull = propose("One more step", SLOW);
        review(pull, "1 to add");
        HeldApply held = HeldApply.await(admin);
        held.sleepUntilStopped();
        awaitComment(pull, "**Applying**", "In progress", "time_sleep.fourth");
        Command.of("sh", "-c", "kill -STOP " + held.engine().pid()).run();

        String kill = found(
                "To kill the engine, run: (.*)",
                ada.attempt("holdpoint stop " + pull + " --timeout 20").output());
        awaitComment(pull, "**Stopping**", "--kill");
        assertThat(ada.type("echo y | " + kill)).contains("ended as Failed");
        awaitComment(pull, "**Stopped**", "ada killed the engine", "time_sleep.fourth", "/holdpoint plan");
        return pull;
    }

    private void aLostPodIsShownAndItsCommandsLeadToTheNextApply(String pull) {
        comment("ben", pull, "/holdpoint plan");
        review(pull, "1 to add");
        HeldApply.await(admin).sleepUntilStopped();
        awaitComment(pull, "**Applying**", "In progress", "time_sleep.fourth");
        kill(HeldApply.pod(admin));

        String unlock = found(
                "(holdpoint state unlock " + stack + " --fence \\d+)",
                awaitComment(pull, "Apply pod lost", "result unknown"));
        for (String person : List.of("ada", "ben")) {
            ada.attempt(unlock + " --kubeconfig "
                    + site.cluster().kubeconfig(ClientIdentity.of(person, "holdpoint-breakglass")));
        }
        awaitComment(pull, "**Failed**", "/holdpoint plan");
        comment("ben", pull, "/holdpoint plan");
        review(pull, "1 to add");
        HeldApply.await(admin).release();
        awaitMerge(pull);
    }

    private static void kill(List<ProcessHandle> processes) {
        assertThat(processes).as("processes to kill").isNotEmpty();
        processes.forEach(ProcessHandle::destroyForcibly);
    }

    /** Proposes and approves three resources, of which the second sleeps this long. Returns the number of the pull request. */
    private String applyThreeSteps(String duration) {
        String pull =
                propose("Three steps", """
                resource "terraform_data" "first" {}

                %s
                resource "terraform_data" "third" {
                  depends_on = [time_sleep.second]
                }
                """.formatted(HeldApply.resource("second", duration, "terraform_data.first")));
        review(pull, "4 to add");
        return pull;
    }

    private String propose(String title, String resources) {
        write(folder + "/dev/steps.tf", resources);
        return propose(title);
    }

    private void review(String pull, String plan) {
        awaitPlan(pull, "**Waiting for approval", plan);
        clickApprove(pull, "ben", "cleo");
    }
}
