package dev.holdpoint.e2e.agents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One run of a real agent, in which the test plays the model: it makes a tool call, and gets what the model would read. */
public final class AgentSession implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private final RealAgent agent;
    private final ScriptedModel model;
    private final Path log;
    private final Process process;

    /** Starts the agent in a folder. Each option is a flag, or a variable as {@code NAME=VALUE}. */
    public AgentSession(RealAgent agent, OfflineMachine machine, Path folder, List<String> options) throws IOException {
        this.agent = agent;
        model = new ScriptedModel(agent.protocol);
        log = Files.createTempFile(machine.home(), agent.toString(), ".log");
        List<String> command = new ArrayList<>(List.of("env"));
        options.stream().filter(option -> !option.startsWith("-")).forEach(command::add);
        command.addAll(agent.command(model.url()));
        options.stream().filter(option -> option.startsWith("-")).forEach(command::add);
        process = machine.with(agent.environment(model.url()), model.url())
                .prepare(folder, command)
                .redirectOutput(log.toFile())
                .start();
        process.getOutputStream().close();
    }

    /** Everything that the agent has told its model so far, as JSON. */
    public String context() {
        awaitRequest();
        return model.request().toString();
    }

    public String shell(String command) throws IOException {
        return call(agent.shell(command));
    }

    /** Calls one of Holdpoint's MCP tools. */
    public String tool(String name, Map<String, ?> arguments) throws IOException {
        return call(agent.tool(name, arguments));
    }

    private String call(ModelProtocol.Call call) throws IOException {
        awaitRequest();
        model.reply(Optional.of(call));
        awaitRequest();
        String result = agent.protocol.result(model.request());
        System.err.println(agent + ": " + call.tool() + " " + call.arguments() + "\n" + result);
        return result;
    }

    private void awaitRequest() {
        Wait.until(agent + " asks its model", LIMIT, () -> model.isAsked() || !process.isAlive());
        assertThat(model.isAsked())
                .as(
                        "%s still runs; it printed:%n%s",
                        agent, TextFile.readIfThere(log).orElseThrow())
                .isTrue();
    }

    @Override
    public void close() {
        process.toHandle().destroy();
        process.onExit().join();
        model.close();
        System.err.println(TextFile.readIfThere(log).orElseThrow());
    }
}
