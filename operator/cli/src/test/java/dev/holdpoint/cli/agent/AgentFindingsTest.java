package dev.holdpoint.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.hook.CodingAgent;
import dev.holdpoint.cli.workstation.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentFindingsTest {
    @TempDir
    Path project;

    @TempDir
    Path home;

    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void install() throws IOException {
        assertThat(Files.createFile(home.resolve("holdpoint")).toFile().setExecutable(true))
                .isTrue();
        environment.putAll(Map.of("HOME", home.toString(), "PATH", home.toString()));
    }

    private String setup(String... options) {
        Cli run = Cli.run(
                new AgentSetupCommand(new Login(home, environment)),
                Stream.concat(Stream.of(project.toString()), Stream.of(options)).toArray(String[]::new));
        assertThat(run.exit()).as(run.output()).isZero();
        return run.output();
    }

    private String finding(CodingAgent agent) {
        return new AgentFindings(new Login(home, environment), Optional.of(project))
                .of(List.of(agent))
                .getFirst()
                .what();
    }

    @Test
    void setup_names_each_gap_until_it_is_closed() throws IOException {
        assertThat(finding(CodingAgent.CLAUDE)).isEqualTo("claude has no hook");
        assertThat(setup("--for=claude"))
                .contains("in a subfolder", "--for claude --user`", "propose with your kubeconfig");

        assertThat(setup("--for=claude", "--user", "--kubeconfig=" + Files.createFile(home.resolve("agent"))))
                .doesNotContain("→");
        assertThat(finding(CodingAgent.CLAUDE)).contains("has the hook");
    }

    @Test
    void a_users_settings_may_be_elsewhere_and_leave_the_project_alone(@TempDir Path elsewhere) throws IOException {
        environment.put("CODEX_HOME", elsewhere.toString());
        Files.createSymbolicLink(home.resolve(".claude"), elsewhere);

        assertThat(setup("--user")).contains("AGENTS.md has no Holdpoint section", "type /hooks");

        assertThat(elsewhere.toFile().list()).containsExactlyInAnyOrder("hooks.json", "settings.json");
        assertThat(project).isEmptyDirectory();
    }

    @Test
    void a_hook_that_is_turned_off_unreadable_or_without_its_program_is_reported() throws IOException {
        setup("--for=claude", "--user");
        Path local = Files.createDirectory(project.resolve(".claude")).resolve("settings.local.json");

        Files.writeString(local, "{\"disableAllHooks\": true}");
        assertThat(finding(CodingAgent.CLAUDE)).contains("disableAllHooks in .claude/settings.local.json");
        Files.writeString(local, "{");
        assertThat(finding(CodingAgent.CLAUDE)).contains("not checked: .claude/settings.local.json: invalid JSON");
        Files.delete(home.resolve("holdpoint"));
        assertThat(finding(CodingAgent.CLAUDE)).contains("can run no command");
    }

    @Test
    void the_nearest_rule_decides_whether_gemini_trusts_a_folder() throws IOException {
        assertThat(setup("--for=gemini", "--user")).contains("GEMINI_CLI_TRUST_WORKSPACE=true");
        Path rules = home.resolve(".gemini/trustedFolders.json");
        String parent = project.getParent().toString();

        Files.writeString(rules, JsonConfig.literal(Map.of(parent, "TRUST_FOLDER")));
        assertThat(finding(CodingAgent.GEMINI)).contains("has the hook");
        Files.writeString(
                rules, JsonConfig.literal(Map.of(parent, "TRUST_FOLDER", project.toString(), "DO_NOT_TRUST")));
        assertThat(finding(CodingAgent.GEMINI)).contains("until you trust");
    }
}
