package dev.holdpoint.e2e.agents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.testing.KubeServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A new home folder with a checkout and a stub {@code terraform}. The person's and the agent's kubeconfigs lead to separate API servers. */
final class AgentLaptop implements AutoCloseable {
    final Path home;
    final Path checkout;
    final Path stack;
    final List<String> asPerson = new CopyOnWriteArrayList<>();
    final List<String> asAgent = new CopyOnWriteArrayList<>();

    private final RealAgent agent;
    private final AgentPrograms programs = AgentPrograms.install();
    private final KubeServer personsServer = new KubeServer();
    private final KubeServer agentsServer = new KubeServer();
    private final OfflineMachine machine;

    AgentLaptop(RealAgent agent, Path home) throws IOException {
        this.agent = agent;
        this.home = home;
        checkout = home.resolve("infra");
        stack = Files.createDirectories(checkout.resolve("live/prod"));
        personsServer.whenAsked(asPerson::add);
        agentsServer.whenAsked(asAgent::add);
        machine = new OfflineMachine(
                programs,
                home,
                Map.of("KUBECONFIG", home.resolve(".kube/config").toString()),
                List.of(kubeconfig(".kube/config", personsServer), kubeconfig("agent.kubeconfig", agentsServer)));
        program("terraform", "echo \"the stub ran $*\"; echo \"$*\" >>" + ShellWord.of(home.resolve("terraform.log")));
        program(
                "holdpoint",
                "exec " + ShellWord.of(Path.of(System.getProperty("java.home"), "bin", "java"))
                        + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Duser.home=\"$HOME\" -cp "
                        + ShellWord.of(System.getProperty("java.class.path"))
                        + " dev.holdpoint.app.main.Holdpoint \"$@\"");
        agent.signIn(home);
        type("git init -q . && git init -q ../other");
    }

    void program(String name, String script) {
        assertThat(TextFile.write(home.resolve("bin").resolve(name), "#!/bin/sh\n" + script + "\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
    }

    /** The full path of a program, because Copilot's shell resets the PATH. */
    String path(String program) {
        return ShellWord.of(home.resolve("bin").resolve(program));
    }

    /** The arguments of each run of the stub. */
    List<String> terraformRuns() {
        return TextFile.readIfThere(home.resolve("terraform.log"))
                .orElse("")
                .lines()
                .toList();
    }

    private URI kubeconfig(String name, KubeServer server) {
        String url = server.client().getMasterUrl().toString();
        TextFile.secret(home.resolve(name), """
            clusters: [{name: test, cluster: {server: "%s"}}]
            users: [{name: test, user: {token: dummy}}]
            contexts: [{name: test, context: {cluster: test, user: test}}]
            current-context: test
            """.formatted(url));
        return URI.create(url);
    }

    /** Runs a line of the person's, which must succeed, in the checkout. */
    String type(String line) throws IOException {
        Process process = machine.prepare(checkout, List.of("sh", "-ec", line)).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue())
                .as("%s%n%s", line, output)
                .isZero();
        return output;
    }

    AgentSession start(Path folder, List<String> options) throws IOException {
        return new AgentSession(agent, machine, folder, options);
    }

    /** Stores what the agent stores when its person trusts a folder and, in Codex, the hooks. */
    void trust(Path folder) throws IOException {
        String name = folder.toString();
        switch (agent) {
            case CLAUDE ->
                store(".claude.json", Map.of("projects", Map.of(name, Map.of("hasTrustDialogAccepted", true))));
            case COPILOT -> store(".copilot/config.json", Map.of("trustedFolders", List.of(name)));
            case GEMINI -> store(".gemini/trustedFolders.json", Map.of(name, "TRUST_FOLDER"));
            case CODEX -> {
                addCodexTable("projects." + ModelProtocol.json(name), "trust_level = \"trusted\"");
                for (JsonNode hook : codexHooks(folder)) {
                    addCodexTable("hooks.state." + hook.get("key"), "trusted_hash = " + hook.get("currentHash"));
                }
            }
        }
    }

    private void store(String name, Object value) {
        TextFile.write(home.resolve(name), ModelProtocol.json(value));
    }

    private void addCodexTable(String name, String line) throws IOException {
        Path file = home.resolve(".codex/config.toml");
        if (!Files.readString(file).contains("[" + name + "]")) {
            Files.writeString(file, "\n[" + name + "]\n" + line + "\n", StandardOpenOption.APPEND);
        }
    }

    /** Asks Codex itself, so that the hashes do not come from the code under test. */
    private JsonNode codexHooks(Path folder) throws IOException {
        Process codex = machine.prepare(folder, List.of("codex", "app-server")).start();
        try {
            ask(codex, "initialize", Map.of("clientInfo", Map.of("name", "test", "version", "1")));
            return ask(codex, "hooks/list", Map.of("cwds", List.of(folder.toString())))
                    .requiredAt("/result/data/0/hooks");
        } finally {
            codex.destroy();
            codex.onExit().join();
        }
    }

    private static JsonNode ask(Process codex, String method, Object parameters) throws IOException {
        codex.outputWriter(StandardCharsets.UTF_8)
                .append(ModelProtocol.json(Map.of("id", method, "method", method, "params", parameters)) + "\n")
                .flush();
        return new ObjectMapper()
                .readTree(codex.inputReader(StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.contains("\"id\":\"" + method + "\""))
                        .findFirst()
                        .orElseThrow());
    }

    @Override
    public void close() {
        personsServer.close();
        agentsServer.close();
    }
}
