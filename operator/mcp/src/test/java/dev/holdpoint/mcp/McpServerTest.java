package dev.holdpoint.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DraftsSpec;
import dev.holdpoint.api.DriftResult;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.FeedbackStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.InventoryResource;
import dev.holdpoint.api.InventorySpec;
import dev.holdpoint.api.MemberStatus;
import dev.holdpoint.api.ObstacleName;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackInventory;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.cli.propose.ProposeCommand;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.review.text.WaitStatuses;
import dev.holdpoint.testing.KubeServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Speaks the protocol to {@code holdpoint mcp} over pipes. */
@Timeout(90)
@Tag("slow")
final class McpServerTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final KubeServer cluster = new KubeServer();
    private OutputStream requests;
    private BufferedReader answers;
    private FutureTask<Integer> server;
    private int id;

    @TempDir
    Path folder;

    @BeforeEach
    void start() throws IOException {
        Path checkout = Files.createDirectory(folder.resolve("infra"));
        Pipe in = Pipe.open();
        Pipe out = Pipe.open();
        requests = Channels.newOutputStream(in.sink());
        answers = new BufferedReader(Channels.newReader(out.source(), UTF_8));
        McpCommand command = new McpCommand(Channels.newInputStream(in.source()), Channels.newOutputStream(out.sink()));
        server = new FutureTask<>(() -> new CommandLine(command)
                .execute("--kubeconfig", folder.resolve("kubeconfig").toString(), "-C", checkout.toString()));
        Thread.ofPlatform().daemon().start(server);
        ask(
                "initialize",
                Map.of(
                        "protocolVersion",
                        "2025-06-18",
                        "capabilities",
                        Map.of(),
                        "clientInfo",
                        Map.of("name", "test", "version", "1")));
        send(Map.of("jsonrpc", "2.0", "method", "notifications/initialized"));
    }

    @AfterEach
    void the_server_ends_with_its_input() throws Exception {
        requests.close();
        assertThat(server.get()).isZero();
        cluster.close();
    }

    @Test
    void tools_are_listed_without_a_cluster() throws IOException {
        List<String> tools = new ArrayList<>();
        for (JsonNode tool : ask("tools/list", Map.of()).path("tools")) {
            assertThat(tool.at("/outputSchema/properties")).isNotEmpty();
            tools.add(tool.path("name").asText() + " " + tool.at("/annotations/readOnlyHint") + " "
                    + tool.at("/annotations/destructiveHint"));
        }
        assertThat(tools)
                .containsExactly(
                        "list_stacks true false",
                        "list_resources true false",
                        "list_changes true false",
                        "check_plan true false",
                        "propose_change false false",
                        "ready_change false false",
                        "get_change true false",
                        "get_change_log true false",
                        "wait_for_change true false",
                        "revise_change false true",
                        "withdraw_change false true");
        assertThat(error("list_stacks", Map.of())).contains("cannot read the kubeconfig");
        assertThat(error("get_change", Map.of())).contains("change");
    }

    @Test
    void only_the_argument_that_gemini_adds_is_ignored() throws IOException {
        install();
        assertThat(call("list_stacks", Map.of("wait_for_previous", true)).path("stacks"))
                .hasSize(1);
        assertThat(error("propose_change", Map.of("title", "A", "reason", "B.", "stak", "shop")))
                .contains("no argument `stak`", "stack");
    }

    @Test
    void a_repeated_proposal_opens_no_second_change() throws IOException {
        install();
        Path file = folder.resolve("infra/shop/main.tf");
        Map<String, String> proposal = Map.of("title", "A", "reason", "B.");
        Files.writeString(file, "locals {\n  size = 2\n");
        assertThat(error("propose_change", proposal)).contains("main.tf:3", "a } is missing", "Correct the syntax");

        Files.writeString(file, "locals {\n  size = 2\n}\n");
        String first = call("propose_change", proposal).at("/status/change").asText();
        assertThat(call("propose_change", proposal).at("/status/change").asText())
                .isEqualTo(first);

        Files.writeString(file, "locals {\n  size = 3\n}\n");
        assertThat(error("propose_change", proposal)).contains(first, "Revise that change");
    }

    @Test
    void a_credential_does_not_reach_the_cluster() throws IOException {
        ChangePolicy policy = new ChangePolicy();
        policy.getMetadata().setName("default");
        policy.setSpec(new PolicySpec());
        policy.getSpec().maintenance = true;
        cluster.client().resource(policy).create();
        install(stack -> stack.policies = List.of("default"));
        String random = "q7zp2lmx9vb4";
        String token = "ghp" + "_" + random.repeat(3);
        Map<String, String> proposal = Map.of("title", token, "reason", token);
        Files.writeString(folder.resolve("infra/shop/main.tf"), "locals {\n  a = \"" + token + "\"\n}\n");

        assertThat(error("propose_change", proposal))
                .contains("shop/main.tf:2", "secrets.variables")
                .doesNotContain(random);

        Files.writeString(folder.resolve("infra/shop/main.tf"), "locals { a = 1 }\n");
        assertThat(call("propose_change", proposal).toString()).doesNotContain(random);
    }

    @Test
    void parallel_calls_are_all_answered() throws IOException {
        for (int i = 0; i < 40; i++) {
            send(Map.of("jsonrpc", "2.0", "id", ++id, "method", "tools/call", "params", Map.of("name", "list_stacks")));
        }
        Set<Integer> answered = new HashSet<>();
        for (int i = 0; i < 40; i++) {
            answered.add(JSON.readTree(answers.readLine()).path("id").asInt());
        }
        assertThat(answered).hasSize(40);
    }

    @Test
    void a_plan_is_checked_and_no_other_file_is_quoted() throws IOException {
        Files.writeString(folder.resolve("plan.json"), "\uFEFF" + """
                {"format_version": "1.2", "terraform_version": "1.9.0", "planned_values": {}, "configuration": {}, "resource_changes": [
                  {"address": "aws_db_instance.main", "mode": "managed", "type": "aws_db_instance", "name": "main",
                   "provider_name": "registry.terraform.io/hashicorp/aws",
                   "change": {"actions": ["delete"], "before": {"password": "hunter2hunter2"}, "after": null,
                              "after_unknown": {}, "before_sensitive": {"password": true}, "after_sensitive": false}}]}
                """.replace("\n", "\r\n"));
        JsonNode checked = call("check_plan", Map.of("planFile", "../plan.json"));
        assertThat(checked.at("/counts/delete").asInt()).isOne();
        assertThat(checked.toString()).contains("aws_db_instance.main").doesNotContain("hunter2");
        Files.writeString(folder.resolve("other.json"), "{\"format_version\": hunter2}");
        assertThat(error("check_plan", Map.of("planFile", "../other.json")))
                .contains("not a readable plan")
                .doesNotContain("hunter2");
        assertThat(error("check_plan", Map.of("planFile", "-"))).contains("there is no file");
    }

    @Test
    void a_refused_change_is_revised_and_withdrawn() throws IOException {
        install();
        assertThat(call("list_stacks", Map.of()).at("/stacks/0/path").asText()).isEqualTo("shop");
        Map<String, Object> proposal = Map.of("title", "Größe", "reason", "Unused.", "directory", "shop");
        assertThat(error("propose_change", proposal)).contains("no edits", "`reapply`");

        new GitWork(folder).run("init", "-q", "other");
        assertThat(error("propose_change", Map.of("title", "A", "reason", "B.", "directory", "../other")))
                .contains("must be in the checkout in which the server runs");

        Files.writeString(folder.resolve("infra/shop/main.tf"), "locals {\n  size = 2\n}\n");
        JsonNode refused = call("propose_change", proposal);
        assertThat(refused.at("/status/state").asText()).isEqualTo("needs_revision");
        assertThat(refused.at("/status/findings/0/remedy/0").asText()).isEqualTo("Declare it.");
        assertThat(refused.at("/expect/0").asText()).isEqualTo("delete=1");
        String first = refused.at("/status/change").asText();
        assertThat(call("get_change_log", Map.of("change", first)).path("lines").toString())
                .contains("Status: Refused");
        assertThat(cluster.secretsGivenOut()).isEmpty();

        JsonNode revised =
                call("revise_change", Map.of("change", first, "expect", List.of("delete=1"), "directory", "shop"));
        String second = revised.at("/status/change").asText();
        assertThat(revised.at("/status/title").asText()).isEqualTo("Größe");
        assertThat(stored(second).getSpec().supersedes)
                .isEqualTo(stored(first).getMetadata().getName());
        assertThat(stored(second).getSpec().source.files.getFirst().content).contains("size = 2");
        assertThat(call("wait_for_change", Map.of("change", second, "waitSeconds", 0))
                        .at("/status/state")
                        .asText())
                .isEqualTo("needs_approval");

        call("withdraw_change", Map.of("change", second, "reason", "Not now."));
        assertThat(stored(second).getSpec().withdrawal.reason).isEqualTo("Not now.");
        assertThat(error("revise_change", Map.of("change", second, "directory", "shop")))
                .contains("cannot be revised");
    }

    @Test
    void an_agent_is_told_first_that_its_plan_undoes_a_hand_fix() throws IOException {
        install();
        Files.writeString(folder.resolve("infra/shop/main.tf"), "locals {\n  size = 2\n}\n");
        String name = call("propose_change", Map.of("title", "A", "reason", "B.", "expect", List.of("update=1")))
                .at("/status/change")
                .asText();
        InfrastructureChange change = stored(name);
        FindingStatus finding = new FindingStatus();
        finding.rule = "hand-fix-undone";
        finding.severity = "ask";
        finding.saw = "`size` was changed outside Holdpoint.";
        change.getStatus().findings = List.of(finding);
        cluster.client().resource(change).updateStatus();

        assertThat(call("get_change", Map.of("change", name)).path("next").asText())
                .startsWith("The plan undoes changes that were made outside Holdpoint. Tell the user")
                .contains("People must approve");
    }

    @Test
    void an_agent_is_told_when_one_stack_of_its_change_undoes_a_hand_fix() throws IOException {
        install();
        Files.writeString(folder.resolve("infra/shop/main.tf"), "locals {\n  size = 2\n}\n");
        String name = call("propose_change", Map.of("title", "A", "reason", "B.", "expect", List.of("update=1")))
                .at("/status/change")
                .asText();
        InfrastructureChange parent = stored(name);
        InfrastructureChange part = new InfrastructureChange();
        part.getMetadata().setNamespace(parent.getMetadata().getNamespace());
        part.getMetadata().setName("part");
        part.setSpec(parent.getSpec());
        part = cluster.client().resource(part).create();
        FindingStatus finding = new FindingStatus();
        finding.rule = "hand-fix-undone";
        finding.severity = "ask";
        finding.saw = "`size` was changed outside Holdpoint.";
        part.setStatus(new ChangeStatus());
        part.getStatus().findings = List.of(finding);
        cluster.client().resource(part).updateStatus();
        MemberStatus member = new MemberStatus();
        member.stack = "prod";
        member.change = parent.getMetadata().getNamespace() + "/part";
        member.phase = Phase.AwaitingApproval;
        parent.getStatus().members = List.of(member);
        cluster.client().resource(parent).updateStatus();

        var result = call("get_change", Map.of("change", name));

        assertThat(result.path("next").asText())
                .startsWith("The plan undoes changes that were made outside Holdpoint.");
        assertThat(result.at("/status/findings/0/saw").asText())
                .isEqualTo("Stack prod: `size` was changed outside Holdpoint.");
    }

    @Test
    void a_draft_and_its_revisions_show_their_diff_until_one_is_marked_ready() throws IOException {
        install(stack -> stack.drafts = new DraftsSpec());
        Path file = Files.writeString(folder.resolve("infra/shop/main.tf"), "locals {\n  size = 2\n}\n");
        JsonNode first = call("propose_change", Map.of("title", "A", "reason", "B.", "draft", true));
        assertThat(first.at("/status/state").asText()).isEqualTo("draft");
        assertThat(first.path("diff").asText()).contains("size = 1", "size = 2");
        assertThat(first.path("next").asText()).contains("ready_change");

        Files.writeString(file, "locals {\n  size = 3\n}\n");
        String second = call(
                        "revise_change",
                        Map.of("change", first.at("/status/change").asText()))
                .at("/status/change")
                .asText();
        assertThat(stored(second).getSpec().draft).isTrue();
        assertThat(call("get_change", Map.of("change", second, "resource", "a.two"))
                        .path("diff")
                        .asText())
                .contains("size = 2")
                .doesNotContain("size = 1");
        assertThat(call("list_changes", Map.of()).findValuesAsText("change")).contains(second);
        assertThat(Cli.run(
                                new ProposeCommand(),
                                "--draft",
                                "-C",
                                file.getParent().toString(),
                                "--kubeconfig=" + folder.resolve("kubeconfig"))
                        .output())
                .contains("+ size = 2", "holdpoint ready " + second);

        assertThat(call("ready_change", Map.of("change", second, "waitSeconds", 0))
                        .at("/status/state")
                        .asText())
                .isEqualTo("working");
        assertThat(stored(second).getSpec().draft).isFalse();
    }

    @Test
    void drafts_and_the_inventory_need_the_stacks_consent() throws IOException {
        install();
        assertThat(error(
                        "propose_change",
                        Map.of("title", "A", "reason", "B.", "stack", "shop", "reapply", true, "draft", true)))
                .contains("does not allow drafts", "`draft`");
        assertThat(error("list_resources", Map.of("stack", "shop"))).contains("publishInventory");
        assertThat(error("list_resources", Map.of("stack", "shpo"))).contains("one of these stacks: shop");
    }

    @Test
    void a_long_inventory_is_cut_and_filtered() throws IOException {
        StackInventory inventory = new StackInventory();
        inventory.getMetadata().setName("shop");
        inventory.setSpec(new InventorySpec());
        inventory.getSpec().total = 300;
        inventory.getSpec().resources = IntStream.range(0, 300)
                .mapToObj(i -> {
                    InventoryResource resource = new InventoryResource();
                    resource.address = "a.b" + i;
                    return resource;
                })
                .toList();
        cluster.client().resource(inventory).create();
        install(stack -> stack.publishInventory = true);
        InfrastructureStack stack = cluster.client()
                .resources(InfrastructureStack.class)
                .withName("shop")
                .require();
        stack.setStatus(new SettingsStatus());
        stack.getStatus().drift = new DriftStatus();
        stack.getStatus().drift.result = DriftResult.Drifted;
        cluster.client().resource(stack).updateStatus();

        JsonNode all = call("list_resources", Map.of("stack", "shop"));
        assertThat(all.at("/notes/0").asText()).startsWith("200 of 300");
        assertThat(all.at("/drift/result").asText()).isEqualTo("Drifted");
        assertThat(call("list_resources", Map.of("stack", "shop", "filter", "b299"))
                        .findValuesAsText("address"))
                .containsExactly("a.b299");
    }

    @Test
    void a_failed_change_is_superseded_only_until_its_pull_request_is_merged() throws IOException {
        install();
        Files.writeString(folder.resolve("infra/shop/main.tf"), "locals {\n  size = 2\n}\n");
        InfrastructureChange first = failed(proposed(), PullRequestState.Open);
        InfrastructureChange second = failed(proposed(), PullRequestState.Merged);

        assertThat(second.getSpec().supersedes).isEqualTo(first.getMetadata().getName());
        assertThat(proposed().getSpec().supersedes).isNull();
    }

    @Test
    void the_change_of_another_requester_is_named_and_not_revised() throws IOException {
        install();
        Files.writeString(folder.resolve("infra/shop/main.tf"), "locals {\n  size = 2\n}\n");
        InfrastructureChange first = proposed();
        first.getSpec().requester = "ben";
        cluster.client().resource(first).update();

        assertThat(propose().output())
                .contains(
                        "Edited file: shop/main.tf",
                        first.getMetadata().getName() + " is not revised, because it belongs to ben and you are agent")
                .doesNotContain("it replaces");
    }

    private InfrastructureChange proposed() {
        return stored(propose().output().replaceFirst("(?s).*?Change: (\\S+) .*", "$1"));
    }

    private Cli propose() {
        return Cli.run(
                new ProposeCommand(),
                "--title",
                "A",
                "-C",
                folder.resolve("infra").toString(),
                "--kubeconfig",
                folder.resolve("kubeconfig").toString());
    }

    private InfrastructureChange failed(InfrastructureChange change, PullRequestState state) {
        change.getStatus().phase = Phase.Failed;
        change.getStatus().pullRequest = new PullRequestStatus();
        change.getStatus().pullRequest.state = state;
        return cluster.client().resource(change).updateStatus();
    }

    @Test
    void a_wait_for_another_change_is_no_rejection() throws IOException {
        install();
        Files.writeString(folder.resolve("infra/shop/main.tf"), "locals {\n  size = 2\n}\n");
        String name = call("propose_change", Map.of("title", "A", "reason", "B."))
                .at("/status/change")
                .asText();
        InfrastructureChange change = stored(name);
        change.getStatus().phase = Phase.Planning;
        change.getStatus().nextActor = "holdpoint";
        change.getStatus().obstacle = ObstacleName.LockHeld;
        change.getStatus().waiting =
                WaitStatuses.write(WaitReason.LOCK.cause().behind("a/first")).orElseThrow();
        cluster.client().resource(change).updateStatus();

        JsonNode result = call("get_change", Map.of("change", name));

        assertThat(result.at("/status/waiting/reason").asText()).isEqualTo("Lock");
        assertThat(result.at("/next").asText()).startsWith("The change waits for a/first");
    }

    @Test
    void a_rejection_is_read_and_revised_by_its_pull_request() throws IOException {
        install();
        Files.writeString(folder.resolve("infra/shop/main.tf"), "locals {\n  size = 2\n}\n");
        InfrastructureChange first = stored(call("propose_change", Map.of("title", "A", "reason", "B."))
                .at("/status/change")
                .asText());
        FeedbackStatus review = new FeedbackStatus();
        review.person = "ben";
        review.kind = "request-changes";
        review.text = "Too small.\nUse 3.";
        first.getStatus().phase = Phase.Rejected;
        first.getStatus().pullRequest = new PullRequestStatus();
        first.getStatus().pullRequest.number = 7L;
        first.getStatus().pullRequest.feedback = List.of(review);
        cluster.client().resource(first).updateStatus();

        JsonNode rejected = call("get_change", Map.of("change", "#7"));
        assertThat(rejected.at("/status/feedback/0/quote").asText()).isEqualTo("> Too small.\n> Use 3.");
        assertThat(rejected.path("next").asText()).contains("revise_change", "same pull request");

        Cli revised = Cli.run(
                new ProposeCommand(),
                "--supersedes",
                "7",
                "--expect",
                "update=1",
                "-C",
                folder.resolve("infra").toString(),
                "--kubeconfig",
                folder.resolve("kubeconfig").toString());
        assertThat(revised.output())
                .contains("; it replaces " + first.getMetadata().getName());
        assertThat(call("get_change", Map.of("change", "7"))
                        .at("/status/supersedes")
                        .asText())
                .isEqualTo(first.getMetadata().getName());
    }

    private InfrastructureChange stored(String change) {
        return new StateClient(cluster.client())
                .change(change.substring(0, change.indexOf('/')), change.substring(change.indexOf('/') + 1))
                .orElseThrow();
    }

    private void install() throws IOException {
        install(stack -> {});
    }

    /** A checkout that is its own remote, and a cluster that refuses changes without an intent. */
    private void install(Consumer<StackSpec> edit) throws IOException {
        StateCli.on(cluster, folder);
        Path checkout = folder.resolve("infra");
        Files.writeString(Files.createDirectories(checkout.resolve("shop")).resolve("main.tf"), "locals {}\n");
        GitWork git = new GitWork(checkout);
        git.run("init", "-q", "-b", "main");
        git.run("add", "-A");
        git.run(
                "-c",
                "user.name=a",
                "-c",
                "user.email=a@example.com",
                "-c",
                "commit.gpgsign=false",
                "commit",
                "-qm",
                "Start");
        git.run("remote", "add", "origin", checkout.toString());

        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName("infra");
        repository.setSpec(new RepositorySpec());
        repository.getSpec().url = checkout.toString();
        repository.getSpec().baseBranch = "main";
        cluster.client().resource(repository).create();
        InfrastructureStack stack = new InfrastructureStack();
        stack.getMetadata().setName("shop");
        stack.setSpec(new StackSpec());
        stack.getSpec().repository = "infra";
        stack.getSpec().path = "shop";
        edit.accept(stack.getSpec());
        cluster.client().resource(stack).create();

        cluster.whenCreated(object -> {
            var status = object.putObject("status");
            if (object.path("kind").asText().equals("SelfSubjectReview")) {
                status.putObject("userInfo").put("username", "agent");
            } else if (object.at("/spec/draft").asBoolean()) {
                status.put("phase", "Drafted")
                        .put("nextActor", "requester")
                        .put("draft", true)
                        .put(
                                "diff",
                                "  # a.one will be created\n+ size = 1\n\n  # a.two will be created\n+ size = 2\n");
            } else if (object.path("spec").has("intent")) {
                status.put("phase", "AwaitingApproval").put("nextActor", "approvers");
            } else {
                status.put("phase", "Refused").put("nextActor", "requester");
                status.putArray("findings")
                        .addObject()
                        .put("rule", "undeclared-effect")
                        .put("severity", "refuse")
                        .putArray("remedy")
                        .add("Declare it.")
                        .add("Use `--expect delete=1`.");
            }
            return object;
        });
    }

    private JsonNode call(String tool, Map<String, ?> arguments) throws IOException {
        JsonNode result = ask("tools/call", Map.of("name", tool, "arguments", arguments));
        assertThat(result.path("isError").asBoolean(true)).as(result.toString()).isFalse();
        return result.path("structuredContent");
    }

    private String error(String tool, Map<String, ?> arguments) throws IOException {
        JsonNode result = ask("tools/call", Map.of("name", tool, "arguments", arguments));
        assertThat(result.path("isError").asBoolean()).as(result.toString()).isTrue();
        return result.at("/content/0/text").asText();
    }

    private JsonNode ask(String method, Map<String, ?> params) throws IOException {
        send(Map.of("jsonrpc", "2.0", "id", ++id, "method", method, "params", params));
        JsonNode answer = JSON.readTree(answers.readLine());
        assertThat(answer.has("result")).as(answer.toString()).isTrue();
        return answer.path("result");
    }

    private void send(Map<String, ?> message) throws IOException {
        requests.write((JSON.writeValueAsString(message) + "\n").getBytes(UTF_8));
    }
}
