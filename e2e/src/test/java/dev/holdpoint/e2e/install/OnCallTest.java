package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.e2e.cluster.Cache;
import dev.holdpoint.e2e.cluster.ClientIdentity;
import dev.holdpoint.e2e.cluster.Command;
import dev.holdpoint.e2e.cluster.NativeCluster;
import dev.holdpoint.e2e.cluster.Progress;
import dev.holdpoint.e2e.cluster.Wait;
import dev.holdpoint.e2e.registry.CondaProvider;
import dev.holdpoint.e2e.registry.LocalRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What a person on call does on pods and Gitea: stop an apply, pause applies, and recover from a lost apply pod. */
class OnCallTest extends OnEmptyCluster {
    private static final String FILE = "live/dev/main.tf";
    private static final String AGENT = " --kubeconfig ~/agent.kubeconfig";
    private static final Duration STEP = Duration.ofMinutes(5);
    private static final String DEV = """
            terraform {
              required_providers {
                time = { source = "hashicorp/time" }
              }
            }

            resource "time_static" "created" {}
            """;
    private static final String THREE = """

            resource "terraform_data" "first" {}

            resource "time_sleep" "second" {
              depends_on      = [terraform_data.first]
              create_duration = "45s"
            }

            resource "terraform_data" "third" {
              depends_on = [time_sleep.second]
            }
            """;

    @Test
    void an_apply_is_stopped_and_finished_and_a_lost_one_is_recovered() throws IOException {
        onEmptyCluster(DEV, cluster -> {
            Cache cache = Cache.ofThisMachine();
            new LocalRegistry(cache, new Progress(System.err, cache)).with(new CondaProvider("time", "0.14.0"));
            installForThree(cluster);
            String pull = anAgentCannotStopItsApplyAndAPersonCan();
            theRestWaitsForTheEndOfAPause(pull);
            aLostPodIsShownAndItsCommandsLeadToTheNextApply(cluster, aHungEngineIsKilled());

            String root = found(
                    "rosterPin: \"?([0-9a-f]{64})", Files.readString(ada.home().resolve("holdpoint/values.yaml")));
            assertThat(ada.type("git fetch -q && holdpoint verify --root " + root))
                    .contains("SOUND");
            assertThat(ada.type("holdpoint status " + pull)).contains("Time: prepare");
            assertThat(ada.type("holdpoint logs " + pull)).contains("time_sleep.second");
            assertThat(ada.type("holdpoint doctor --stack live-dev")).contains("DNS");
        });
    }

    private String anAgentCannotStopItsApplyAndAPersonCan() throws IOException {
        String pull = propose("Three steps", THREE);
        approve(pull, "4 to add");
        awaitComment(pull, "**Applying**", "In progress", "time_sleep.second", "/holdpoint stop");
        assertThat(admin.attempt("delete", "pod", "--all", "-n", "holdpoint-runs-apply", "--wait=false")
                        .output())
                .contains("/holdpoint stop");
        // Like an agent's, this account belongs to no person on the roster.
        gitea.admin().post(REPOSITORY + "/issues/" + pull + "/comments", Map.of("body", "/holdpoint stop"));
        ada.type("ssh-keygen -q -t ed25519 -N '' -f ~/agent-key");
        assertThat(ada.attempt("holdpoint pause --as ada --key ~/agent-key").output())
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
        Wait.until(
                "the lock is free",
                STEP,
                () -> ada.attempt("holdpoint state unlock live-dev").output().contains("is not locked"));
        assertThat(ada.type("holdpoint state show live-dev"))
                .contains("terraform_data.first")
                .doesNotContain("terraform_data.third");
        return pull;
    }

    private void theRestWaitsForTheEndOfAPause(String pull) {
        String resume =
                found("To continue, run: (.*)", ada.type("holdpoint pause live-dev --reason 'Looking into it'"));
        comment("ben", pull, "/holdpoint plan");
        approve(pull, "2 to add");
        awaitComment(pull, "applies are paused", "Looking into it");
        ada.type(resume);
        awaitMerge(pull);
    }

    private String aHungEngineIsKilled() throws IOException {
        String pull =
                propose("One more step", "\nresource \"time_sleep\" \"fourth\" {\n  create_duration = \"25s\"\n}\n");
        approve(pull, "1 to add");
        awaitComment(pull, "**Applying**", "In progress", "time_sleep.fourth");
        ProcessHandle engine = applyPod().stream()
                .filter(it -> it.info()
                        .commandLine()
                        .filter(line -> line.contains(" apply ") && !line.contains("java"))
                        .isPresent())
                .findFirst()
                .orElseThrow();
        Command.of("sh", "-c", "kill -STOP " + engine.pid()).run();

        String kill = found(
                "To kill the engine, run: (.*)",
                ada.attempt("holdpoint stop " + pull + " --timeout 20").output());
        awaitComment(pull, "**Stopping**", "--kill");
        assertThat(ada.type("echo y | " + kill)).contains("ended as Failed");
        awaitComment(pull, "**Stopped**", "ada killed the engine", "time_sleep.fourth", "/holdpoint plan");
        return pull;
    }

    private void aLostPodIsShownAndItsCommandsLeadToTheNextApply(NativeCluster cluster, String pull) {
        comment("ben", pull, "/holdpoint plan");
        approve(pull, "1 to add");
        awaitComment(pull, "**Applying**", "In progress", "time_sleep.fourth");
        applyPod().forEach(ProcessHandle::destroyForcibly);

        String unlock = found(
                "(holdpoint state unlock live-dev --fence \\d+)",
                awaitComment(pull, "Apply pod lost", "result unknown"));
        for (String person : List.of("ada", "ben")) {
            ada.attempt(
                    unlock + " --kubeconfig " + cluster.kubeconfig(ClientIdentity.of(person, "holdpoint-breakglass")));
        }
        awaitComment(pull, "**Failed**", "/holdpoint plan");
        comment("ben", pull, "/holdpoint plan");
        approve(pull, "1 to add");
        awaitMerge(pull);
    }

    private List<ProcessHandle> applyPod() {
        String podUid = admin.run(
                        "get",
                        "pod",
                        "-n",
                        "holdpoint-runs-apply",
                        "-o",
                        "jsonpath={.items[?(@.status.phase=='Running')].metadata.uid}")
                .strip();
        assertThat(podUid).hasSize(36);
        return ProcessHandle.allProcesses()
                .filter(process -> {
                    try {
                        return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cgroup"))
                                .contains("pod" + podUid);
                    } catch (IOException e) {
                        return false;
                    }
                })
                .toList();
    }

    private String propose(String title, String resources) throws IOException {
        ada.type("git checkout -q . && git pull -q");
        Files.writeString(ada.checkout().resolve(FILE), resources, StandardOpenOption.APPEND);
        return pullRequest(ada.type("holdpoint propose --title '" + title + "'" + AGENT));
    }

    private void comment(String account, String pull, String text) {
        gitea.user(account).post(REPOSITORY + "/issues/" + pull + "/comments", Map.of("body", text));
    }

    private void approve(String pull, String plan) {
        awaitComment(pull, "**Waiting for approval", plan);
        String path = REPOSITORY + "/pulls/" + pull;
        Supplier<String> head =
                () -> gitea.user("ada").get(path).at("/head/sha").asText();
        Wait.until(
                "the head of pull request " + pull + " awaits approval",
                STEP,
                () -> gitea
                        .user("ada")
                        .get(REPOSITORY + "/commits/" + head.get() + "/status")
                        .findValuesAsText("description")
                        .stream()
                        .anyMatch(it -> it.contains("approval")));
        List.of("ben", "cleo").forEach(person -> gitea.user(person).review(path, "APPROVED", head.get(), ""));
    }
}
