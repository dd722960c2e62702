package dev.holdpoint.e2e.agents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.e2e.docs.DocPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real coding agents, set up as {@code docs/changes/coding-agents.md} says. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RealAgentsTest {
    private static final DocPage MANUAL = DocPage.of(AgentPrograms.ROOT, "docs/changes/coding-agents.md");

    @TempDir
    Path home;

    @ParameterizedTest
    @EnumSource
    void at_the_root_the_projects_settings_are_enough(RealAgent agent) throws IOException {
        try (AgentLaptop laptop = new AgentLaptop(agent, home)) {
            assertThat(laptop.type(
                            "holdpoint agent setup --allow-tools --kubeconfig ~/agent.kubeconfig --for " + agent))
                    .contains(agent + " has no hook", "--user");
            laptop.trust(laptop.checkout);

            try (AgentSession session = laptop.start(laptop.checkout, toolPermission(agent))) {
                isGuardedAndActsAsItself(laptop, session);

                Files.delete(home.resolve("bin/holdpoint"));
                assertThat(session.shell(laptop.path("terraform") + " apply")).contains("install the Holdpoint CLI");
                assertThat(laptop.terraformRuns()).containsExactly("validate");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_users_settings_cover_a_subfolder_and_no_other_repository(RealAgent agent) throws IOException {
        try (AgentLaptop laptop = new AgentLaptop(agent, home)) {
            for (String command : MANUAL.commands("--for claude,cursor")) {
                laptop.type(command.replace("claude,cursor", agent.toString()) + " --allow-tools");
            }
            laptop.trust(laptop.checkout);

            try (AgentSession session = laptop.start(laptop.stack, toolPermission(agent))) {
                isGuardedAndActsAsItself(laptop, session);
            }
            assertThat(laptop.type("rm ~/.kube/config; cd live/prod; holdpoint doctor --workstation || [ $? = 6 ]"))
                    .contains(agent + " has the hook in all folders", "agents use the kubeconfig");

            laptop.trust(home.resolve("other"));
            try (AgentSession session = laptop.start(home.resolve("other"), List.of())) {
                assertThat(session.shell(laptop.path("terraform") + " destroy")).contains("the stub ran destroy");
                assertThat(session.shell(laptop.path("terraform") + " -chdir=../infra destroy"))
                        .contains("Holdpoint denied");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void in_ci_nobody_has_trusted_the_checkout(RealAgent agent) throws IOException {
        try (AgentLaptop laptop = inCi(agent);
                AgentSession session = laptop.start(laptop.stack, optionsInCi(agent))) {
            isGuardedAndActsAsItself(laptop, session);

            Files.delete(home.resolve("agent.kubeconfig"));
            assertThat(session.tool("list_stacks", Map.of())).contains("agent.kubeconfig", "ask the user");
            assertThat(laptop.asPerson).isEmpty();

            // The hook asks Git for the repository's exceptions.
            laptop.program(
                    "git",
                    "case \"$*\" in *.holdpoint-hook.yaml) exec sleep 900 ;; esac; PATH=${PATH##*" + home
                            + "/bin:} exec git \"$@\"");
            assertThat(session.shell(laptop.path("terraform") + " apply")).contains("did not finish within");
            assertThat(laptop.terraformRuns()).containsExactly("validate");
        }
    }

    @Test
    void setup_warns_that_codex_skips_an_untrusted_hook() throws IOException {
        try (AgentLaptop laptop = inCi(RealAgent.CODEX);
                AgentSession session = laptop.start(laptop.checkout, List.of())) {
            assertThat(session.shell(laptop.path("terraform") + " destroy")).contains("the stub ran destroy");
            assertThat(laptop.type("holdpoint agent setup --user --for codex"))
                    .contains("until you trust")
                    .contains(optionsInCi(RealAgent.CODEX));
        }
    }

    @Test
    void gemini_loads_the_users_settings_with_skip_trust_and_may_add_its_own_argument() throws IOException {
        try (AgentLaptop laptop = inCi(RealAgent.GEMINI);
                AgentSession session = laptop.start(laptop.checkout, List.of("--skip-trust"))) {
            assertThat(session.shell(laptop.path("terraform") + " destroy")).contains("Holdpoint denied");
            assertThat(session.tool("list_stacks", Map.of("wait_for_previous", true)))
                    .contains("\"stacks\"");
        }
    }

    @Test
    void a_command_in_the_sandbox_of_codex_points_to_the_tools() throws IOException {
        try (AgentLaptop laptop = inCi(RealAgent.CODEX);
                AgentSession session = laptop.start(laptop.checkout, List.of("--sandbox=workspace-write"))) {
            assertThat(session.shell(laptop.path("holdpoint") + " propose --title Test"))
                    .contains("use Holdpoint's MCP tools")
                    .doesNotContain("Exception");
            assertThat(session.tool("list_stacks", Map.of())).contains("\"stacks\"");
        }
    }

    private AgentLaptop inCi(RealAgent agent) throws IOException {
        AgentLaptop laptop = new AgentLaptop(agent, home);
        laptop.type("holdpoint agent setup --for " + agent);
        laptop.type(MANUAL.block("--allow-tools").replace("codex", agent.toString()));
        return laptop;
    }

    /** The second column of the manual's table. */
    private static List<String> optionsInCi(RealAgent agent) {
        String section = MANUAL.text().substring(MANUAL.text().indexOf("### In CI"));
        return Pattern.compile("(?m)^\\| `" + agent + "` \\| `([^`]+)`")
                .matcher(section)
                .results()
                .map(row -> row.group(1))
                .toList();
    }

    private static List<String> toolPermission(RealAgent agent) {
        return agent == RealAgent.COPILOT ? optionsInCi(agent) : List.of();
    }

    private static void isGuardedAndActsAsItself(AgentLaptop laptop, AgentSession session) throws IOException {
        assertThat(session.context().contains("People approve, and Holdpoint merges."))
                .as("the model has the instructions")
                .isTrue();
        assertThat(session.shell(laptop.path("terraform") + " destroy"))
                .contains("Holdpoint denied `terraform destroy`");
        session.shell(laptop.path("terraform") + " validate");
        assertThat(laptop.terraformRuns()).containsExactly("validate");

        session.shell(laptop.path("holdpoint") + " list");
        assertThat(laptop.asAgent).anyMatch(request -> request.endsWith("/infrastructurechanges"));
        assertThat(session.tool("list_stacks", Map.of())).contains("\"stacks\"");
        assertThat(laptop.asPerson).isEmpty();
    }
}
