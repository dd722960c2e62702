package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.e2e.agents.AgentPrograms;
import dev.holdpoint.e2e.agents.AgentSession;
import dev.holdpoint.e2e.agents.OfflineMachine;
import dev.holdpoint.e2e.agents.RealAgent;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Claude Code works in a stack's folder on Ada's machine, where {@code KUBECONFIG} names her own credential. */
class AgentDraftJourneyTest extends OnEmptyCluster {
    private static final String FILE = "live/dev/main.tf";
    private static final String API = "terraform_data.api";
    private static final int MOST_WAITS = 8;
    private static final String DEV = """
            resource "terraform_data" "api" {
              input = { replicas = 0 }
            }
            """;

    @Test
    void a_real_agent_corrects_its_draft_before_it_calls_reviewers() throws IOException {
        AgentPrograms programs = AgentPrograms.install();
        onEmptyCluster(DEV, cluster -> {
            site.installForThree();
            createTheApi();
            ada.type("holdpoint agent setup --for claude");
            ada.type("holdpoint agent setup --for claude --user --allow-tools --kubeconfig ~/agent.kubeconfig");
            String apiServer = found("server: (\\S+)", Files.readString(ada.kubeconfig()));
            OfflineMachine machine = new OfflineMachine(
                    programs,
                    ada.home(),
                    Map.of("KUBECONFIG", ada.kubeconfig().toString()),
                    List.of(URI.create(apiServer), URI.create(gitea.url())));

            try (AgentSession claude =
                    new AgentSession(RealAgent.CLAUDE, machine, ada.checkout().resolve("live/dev"), List.of())) {
                assertThat(call(claude, "list_resources", Map.of("stack", "live-dev"))
                                .path("resources")
                                .findValuesAsText("address"))
                        .containsExactly(API);
                JsonNode draft = correct(claude, draftWithATypo(claude));
                handToReviewers(claude, draft);
            }
            assertThat(ada.type("git fetch -q && git show origin/main:" + FILE)).contains("input = { replicas = 3 }");
        });
    }

    private void createTheApi() throws IOException {
        edit(FILE, "replicas = 0", "replicas = 1");
        String pull = pullRequest(ada.type(AS_AGENT + " --title 'Create the API'"));
        benApproves(pull);
        awaitMerge(pull);
        ada.type("git checkout -q . && git pull -q");
        await(
                "the inventory has the API",
                () -> ada.attempt("holdpoint resources live-dev").output().contains(API));
    }

    private JsonNode draftWithATypo(AgentSession claude) throws IOException {
        claude.shell("sed -i 's/input = { replicas = 1/inptu = { replicas = 3/' main.tf");
        JsonNode failed = planned(
                claude,
                call(
                        claude,
                        "propose_change",
                        Map.of("title", "Scale the API", "reason", "More traffic.", "draft", true)));
        assertThat(status(failed, "state")).isEqualTo("needs_revision");
        assertThat(failed.toString()).as("the answer names the typo").contains("inptu");
        return failed;
    }

    private JsonNode correct(AgentSession claude, JsonNode failed) throws IOException {
        claude.shell("sed -i s/inptu/input/ main.tf");
        JsonNode draft = planned(claude, call(claude, "revise_change", Map.of("change", status(failed, "change"))));
        assertThat(status(draft, "state")).isEqualTo("draft");
        assertThat(status(draft, "requester")).isEqualTo("system:serviceaccount:holdpoint-agents:agent");
        assertThat(draft.path("diff").asText()).contains(API, "= 1", "= 3");
        return draft;
    }

    private void handToReviewers(AgentSession claude, JsonNode draft) throws IOException {
        String pull = found("/pulls/(\\d+)", status(draft, "review"));
        await("the draft has its plan", () -> String.join("\n", comments(pull)).contains("Planned as a draft"));
        assertThat(reviewRequests(pull)).isEmpty();

        JsonNode ready = planned(claude, call(claude, "ready_change", Map.of("change", status(draft, "change"))));
        assertThat(status(ready, "state")).isEqualTo("needs_approval");
        assertThat(status(ready, "round")).as("the draft's plan is kept").isEqualTo(status(draft, "round"));
        benApproves(pull);

        assertThat(status(await(claude, ready, "applied", Set.of("working", "needs_approval")), "state"))
                .isEqualTo("applied");
        awaitMerge(pull);
        assertThat(reviewRequests(pull)).containsExactlyInAnyOrder("ben", "cleo");
        assertThat(get("/pulls?state=all").findValuesAsText("title"))
                .as("the revision stays on the draft's pull request")
                .containsExactly("live-dev: Scale the API", "live-dev: Create the API", "Add the settings in force");
    }

    private static JsonNode call(AgentSession claude, String tool, Map<String, ?> arguments) throws IOException {
        String answer = claude.tool(tool, arguments);
        assertThat(answer).startsWith("{");
        return new ObjectMapper().readTree(answer);
    }

    private static JsonNode planned(AgentSession claude, JsonNode answer) throws IOException {
        return await(claude, answer, "planned", Set.of("working"));
    }

    private static JsonNode await(AgentSession claude, JsonNode first, String until, Set<String> waiting)
            throws IOException {
        JsonNode answer = first;
        for (int i = 0; i < MOST_WAITS && waiting.contains(status(answer, "state")); i++) {
            answer = call(
                    claude,
                    "wait_for_change",
                    Map.of("change", status(answer, "change"), "until", until, "waitSeconds", 45));
        }
        return answer;
    }

    private static String status(JsonNode answer, String field) {
        return answer.requiredAt("/status/" + field).asText();
    }

    private void benApproves(String pull) {
        await(
                "Ben is asked to review pull request " + pull,
                () -> reviewRequests(pull).contains("ben"));
        clickApprove(pull, "ben");
    }

    private JsonNode get(String path) {
        return gitea.user("ada").get(REPOSITORY + path);
    }
}
