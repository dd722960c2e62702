package dev.holdpoint.cli.propose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** An agent's clone of a repository with the stack {@code shop}. The test plays the operator. */
abstract class OnAgentCheckout {
    static final String OLD = block("old");

    final KubeServer server = new KubeServer();

    @TempDir
    Path folder;

    Path origin;
    Path agent;

    static String block(String name) {
        return "resource \"terraform_data\" \"%s\" {\n  input = \"%s\"\n}\n".formatted(name, name);
    }

    @BeforeEach
    void install() throws IOException {
        origin = Files.createDirectories(folder.resolve("origin/shop")).getParent();
        agent = folder.resolve("agent");
        String identity = "git config user.name Ada && git config user.email ada@shop.example";
        Files.writeString(origin.resolve("shop/main.tf"), OLD);
        shell(origin, "git init -qb main && " + identity + " && git add -A && git commit -qm Start");
        shell(folder, "git clone -q origin agent && cd agent && " + identity);

        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName("infra");
        repository.setSpec(new RepositorySpec());
        repository.getSpec().url = shell(agent, "git remote get-url origin").strip();
        repository.getSpec().baseBranch = "main";
        server.client().resource(repository).create();
        InfrastructureStack stack = new InfrastructureStack();
        stack.getMetadata().setName("shop");
        stack.setSpec(new StackSpec());
        stack.getSpec().repository = "infra";
        stack.getSpec().path = "shop";
        server.client().resource(stack).create();
        server.whenCreated(object -> {
            if (object.path("kind").asText().equals("SelfSubjectReview")) {
                object.putObject("status").putObject("userInfo").put("username", "agent");
            } else if (object.path("kind").asText().equals("InfrastructureChange")) {
                object.putObject("status")
                        .put("phase", "AwaitingApproval")
                        .put("round", 1)
                        .put("message", "waiting for approvals")
                        .putObject("pullRequest")
                        .put("number", 1)
                        .put("reviewersRound", 1)
                        .put("url", "https://git.example/shop/infra/pulls/1");
            }
            return object;
        });
    }

    @AfterEach
    void close() {
        server.close();
    }

    void write(String name, String text) throws IOException {
        Files.writeString(agent.resolve("shop").resolve(name), text);
    }

    static String shell(Path where, String commands) {
        return Processes.must(where, "sh", "-ec", commands);
    }

    Cli propose(String title) throws IOException {
        String kubeconfig = StateCli.on(server, folder).kubeconfig().toString();
        return Cli.run(
                new ProposeCommand(),
                "-C",
                agent.toString(),
                "--kubeconfig",
                kubeconfig,
                "--title",
                title,
                "--wait",
                "20",
                "--no-scan");
    }

    InfrastructureChange proposed(String title) throws IOException {
        Cli said = propose(title);
        assertThat(said.exit()).as(said.output()).isEqualTo(Exit.DONE);
        return changes()
                .filter(it -> it.getSpec().title.equals(title))
                .findFirst()
                .orElseThrow();
    }

    Stream<InfrastructureChange> changes() {
        return server.client().resources(InfrastructureChange.class).inAnyNamespace().list().getItems().stream();
    }

    static Stream<String> edits(InfrastructureChange change) {
        return change.getSpec().source.files.stream().map(it -> it.operation + " " + it.path);
    }
}
