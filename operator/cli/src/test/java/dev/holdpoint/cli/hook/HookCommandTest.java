package dev.holdpoint.cli.hook;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.testing.ProjectFolders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HookCommandTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param denial part of the reason; empty if the command passes */
    private record Row(String denial, String command) {}

    private static List<Row> table() throws IOException {
        List<Row> rows = new ArrayList<>();
        try (InputStream in = HookCommandTest.class.getResourceAsStream("/hook/commands.txt")) {
            for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
                if (line.startsWith("| ")) {
                    Row last = rows.removeLast();
                    rows.add(new Row(last.denial(), last.command() + "\n" + line.substring(2)));
                } else if (!line.isEmpty() && !line.startsWith("#")) {
                    int colon = line.indexOf(": ");
                    rows.add(new Row(line.substring("deny".length(), colon).strip(), line.substring(colon + 2)));
                }
            }
        }
        return rows;
    }

    private static String call(CodingAgent agent, String command) throws IOException {
        String form = switch (agent) {
            case CLAUDE -> """
                    {"session_id": "s", "cwd": "/w", "permission_mode": "default", "hook_event_name": "PreToolUse",
                     "tool_name": "Bash", "tool_input": {"command": @, "description": "terraform destroy"},
                     "tool_use_id": "t"}""";
            case CODEX -> """
                    {"session_id": "s", "turn_id": "1", "transcript_path": null, "cwd": "/w",
                     "hook_event_name": "PreToolUse", "tool_name": "Bash", "tool_input": {"command": @}}""";
            case COPILOT -> """
                {"sessionId": "s", "timestamp": 1, "cwd": "/w", "toolName": "bash", "toolArgs": {"command": @}}""";
            case CURSOR -> """
                    {"conversation_id": "c", "hook_event_name": "beforeShellExecution", "workspace_roots": ["/w"],
                     "command": @, "cwd": "/w"}""";
            case GEMINI -> """
                    {"session_id": "s", "cwd": "/w", "hook_event_name": "BeforeTool",
                     "tool_name": "run_shell_command", "tool_input": {"command": @, "dir_path": "."}}""";
        };
        return form.replace("@", JSON.writeValueAsString(command));
    }

    /** The reason of a denial. Fails unless the answer has exactly the fields that the agent expects. */
    private static Optional<String> reason(CodingAgent agent, byte[] call) throws IOException {
        String answer = HookCommand.answer(agent, new ByteArrayInputStream(call), () -> HookExceptions.NONE);
        if (answer.equals(agent == CodingAgent.CURSOR ? "{\"permission\":\"allow\"}\n" : "")) {
            return Optional.empty();
        }
        JsonNode read = JSON.readTree(answer);
        JsonNode reason = read.findValue(
                switch (agent) {
                    case CLAUDE, CODEX, COPILOT -> "permissionDecisionReason";
                    case CURSOR -> "agent_message";
                    case GEMINI -> "reason";
                });
        String form = switch (agent) {
            case CLAUDE, CODEX -> """
                    {"hookSpecificOutput":
                      {"hookEventName": "PreToolUse", "permissionDecision": "deny", "permissionDecisionReason": @}}""";
            case CURSOR -> "{\"permission\": \"deny\", \"user_message\": @, \"agent_message\": @}";
            case COPILOT -> "{\"permissionDecision\": \"deny\", \"permissionDecisionReason\": @}";
            case GEMINI -> "{\"decision\": \"deny\", \"reason\": @}";
        };
        assertThat(read).isEqualTo(JSON.readTree(form.replace("@", reason.toString())));
        return Optional.of(reason.asText());
    }

    private static Optional<String> claude(String call) throws IOException {
        return reason(CodingAgent.CLAUDE, call.getBytes(UTF_8));
    }

    @TestFactory
    Stream<DynamicTest> each_command_gets_its_answer_in_every_format() throws IOException {
        List<Row> table = table();
        assertThat(table).hasSizeGreaterThan(60);
        return table.stream()
                .map(row -> DynamicTest.dynamicTest(row.command(), () -> {
                    for (CodingAgent agent : CodingAgent.values()) {
                        for (String command :
                                List.of(row.command(), row.command().replace("\n", "\r\n") + "\r\n")) {
                            Optional<String> reason =
                                    reason(agent, call(agent, command).getBytes(UTF_8));
                            if (row.denial().isEmpty()) {
                                assertThat(reason).as(command).isEmpty();
                            } else {
                                assertThat(reason.orElse("passed")).as(command).contains(row.denial());
                            }
                        }
                    }
                }));
    }

    @Test
    void a_denial_names_propose_and_repeats_no_argument() throws IOException {
        assertThat(claude(call(CodingAgent.CLAUDE, "terraform apply -var password=hunter2"))
                        .orElseThrow())
                .contains("holdpoint propose")
                .doesNotContain("hunter2");
    }

    @Test
    void unreadable_input_is_denied_in_every_format() throws IOException {
        List<String> calls = List.of(
                "",
                "ls",
                "[]",
                "{}",
                "{\"command\": \"ls\"",
                "{\"command\": \"ls\"} {}",
                "{\"command\": [\"ls\", 1]}",
                "{\"tool_name\": \"Bash\", \"tool_input\": {\"command\": null}}",
                "{\"tool_name\": \"run_shell_command\", \"tool_input\": \"ls\"}",
                "{\"command\": \"" + "$(".repeat(50_000) + "\"}",
                "{\"command\": \"" + "a".repeat(8 << 20) + "\"}");
        for (CodingAgent agent : CodingAgent.values()) {
            for (String call : calls) {
                assertThat(reason(agent, call.getBytes(UTF_8)).orElse("passed")).contains("cannot read it");
            }
        }
    }

    @Test
    void copilot_may_send_its_arguments_as_a_string() throws IOException {
        byte[] call = JSON.writeValueAsBytes(Map.of(
                "toolName",
                "powershell",
                "toolArgs",
                JSON.writeValueAsString(Map.of("command", ".\\tofu.exe destroy"))));
        assertThat(reason(CodingAgent.COPILOT, call).orElseThrow()).contains("`tofu destroy`");
    }

    @Test
    void a_call_that_is_not_judged_in_time_is_denied() throws IOException {
        try (PipedOutputStream silent = new PipedOutputStream()) {
            assertThat(HookCommand.literally("hook", "gemini")
                            .orElseThrow()
                            .answerWithin(Duration.ZERO, new PipedInputStream(silent), Map.of()))
                    .contains("\"deny\"", "did not finish");
        }
    }

    @Test
    void a_byte_order_mark_changes_nothing() throws IOException {
        for (var charset : List.of(UTF_8, UTF_16LE)) {
            assertThat(reason(CodingAgent.CURSOR, "\uFEFF{\"command\": \"ls\"}\r\n".getBytes(charset)))
                    .isEmpty();
        }
    }

    @Test
    void tools_that_run_no_command_pass() throws IOException {
        assertThat(claude("{\"tool_name\": \"Write\", \"tool_input\": {\"content\": \"terraform apply\"}}"))
                .isEmpty();
        assertThat(claude("{\"tool_input\": {\"command\": \"+it's\"}, \"tool_name\": \"apply_patch\"}"))
                .isEmpty();
    }

    @Test
    void a_monitor_is_a_shell_if_it_has_a_command() throws IOException {
        assertThat(claude(call(CodingAgent.CLAUDE, "terraform apply").replace("Bash", "Monitor")))
                .isPresent();
        assertThat(claude("{\"tool_name\": \"Monitor\", \"tool_input\": {\"description\": \"events\"}}"))
                .isEmpty();
    }

    private static Optional<String> powerShell(String command) throws IOException {
        return claude(call(CodingAgent.CLAUDE, command).replace("Bash", "PowerShell"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".\\terraform.exe apply",
                "& 'C:\\Program Files\\terraform.exe' apply",
                "terraform `\r\n  apply",
                "cd \"C:\\infra\\\"; $out = terraform apply",
                "ls | ForEach-Object {terraform -chdir=$_ apply}",
                "if ($?) { Invoke-Expression 'terraform apply' }",
                "<# it's time #> cmd /c terraform apply"
            })
    void a_command_is_found_in_powershell(String command) throws IOException {
        assertThat(powerShell(command).orElse("passed")).contains("`terraform apply`");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "terraform plan `\n  -destroy # it's safe",
                "Write-Host \"Never `\"terraform apply`\"`n\"",
                "git commit -m @'\nDon't\nterraform apply\n'@",
                "Get-ChildItem \"C:\\infra\\\" | select Name"
            })
    void harmless_powershell_passes(String command) throws IOException {
        assertThat(powerShell(command)).isEmpty();
    }

    /** A new command must be denied, or be listed here. */
    @Test
    void every_command_of_ours_is_for_people_or_for_agents() throws IOException {
        List<String> all = Files.readAllLines(ProjectFolders.ROOT.resolve("docs/reference/cli-reference.md")).stream()
                .filter(line -> line.startsWith("## holdpoint "))
                .map(line -> line.substring("## holdpoint ".length()))
                .toList();
        List<String> passing = new ArrayList<>();
        for (String command : all) {
            if (all.stream().noneMatch(other -> other.startsWith(command + " "))
                    && claude(call(CodingAgent.CLAUDE, "holdpoint " + command)).isEmpty()) {
                passing.add(command);
            }
        }

        assertThat(passing)
                .containsExactlyInAnyOrder(
                        ("adopt,cdk export,agent setup,notifications test,doctor,propose,ready,resources,status,wait,list,cancel,output,show,why,console,"
                                        + "roster add,roster remove,stack add,stack move,stack retire,stack inputs,settings pull,settings verify,settings release,state list,state show,state diff,state unlock,policies,check,review,scan,verify,report,"
                                        + "vote verify,mcp,hook,completion,version")
                                .split(","));
    }

    @Test
    void a_command_may_be_a_list_of_arguments() throws IOException {
        assertThat(claude("{\"tool_input\": {\"command\": [\"bash\", \"-lc\", \"cd x; tofu destroy\"]}}")
                        .orElseThrow())
                .contains("`tofu destroy`");
    }

    @Test
    void no_cut_or_joined_command_makes_the_hook_itself_fail() throws IOException {
        List<Row> table = table();
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String head = table.get(random.nextInt(table.size())).command();
            String tail = table.get(random.nextInt(table.size())).command();
            String command = head.substring(0, random.nextInt(head.length() + 1))
                    + tail.substring(random.nextInt(tail.length() + 1));
            byte[] call = call(CodingAgent.CURSOR, command).getBytes(UTF_8);
            assertThat(HookCommand.answer(
                            CodingAgent.CURSOR, new ByteArrayInputStream(call), () -> HookExceptions.NONE))
                    .as(command)
                    .doesNotContain("the hook failed", "too large");
        }
    }
}
