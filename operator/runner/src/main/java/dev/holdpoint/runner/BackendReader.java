package dev.holdpoint.runner;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunVariables;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateOutputs;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.ports.state.UpstreamStates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Reads the state of an observing stack, and those of any stack's observing upstreams, before any code from the change runs. The engine does
 * that with {@code state pull}, which takes no lock, in a folder that has only the signed backend. The plan then gets the state
 * from the sidecar as usual, so it can neither write to the team's backend nor start a remote run.
 */
final class BackendReader {
    private static final String PHASE = "init";
    private static final int MAX_SAID = 500;

    private final RunPaths paths;
    private final Engine engine;
    private final Map<String, String> environment;
    private final TerragruntRun.Waiter waiter;

    /** Ends the run. */
    private static final class Unread extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient WrapperResult result;

        Unread(WrapperResult result) {
            this.result = result;
        }
    }

    /** @param environment the engine's, with the stack's secrets */
    BackendReader(RunPaths paths, Engine engine, Map<String, String> environment, TerragruntRun.Waiter waiter) {
        this.paths = paths;
        this.engine = engine;
        this.environment = environment;
        this.waiter = waiter;
    }

    /** The environment for the change's code, which gets no secret argument of the backend. */
    static Map<String, String> withoutSecretArguments(Map<String, String> environment) {
        Map<String, String> rest = new HashMap<>(environment);
        rest.keySet()
                .removeIf(name ->
                        name.startsWith(StateBackend.SECRET_PREFIX) && environment.containsKey(RunVariables.BACKEND));
        return rest;
    }

    /** Leaves the states where {@link ObservedStates} finds them. Returns why the run ends; empty if it goes on. */
    Optional<WrapperResult> readAll() throws IOException, InterruptedException {
        try {
            if (ObservedStates.areNeededIn(environment)) {
                Optional<Map.Entry<String, StateBackend>> own =
                        ObservedStates.backends(environment, RunVariables.BACKEND).entrySet().stream()
                                .findFirst();
                Optional<byte[]> state = own.isPresent()
                        ? pull(own.get().getKey(), own.get().getValue(), secretArguments())
                        : Optional.empty();
                Files.createDirectories(ObservedStates.own(paths).getParent());
                Files.write(ObservedStates.own(paths), state.orElse(new byte[0]));
                readUpstreams(own.map(Map.Entry::getValue));
            }
            return Optional.empty();
        } catch (Unread e) {
            return Optional.of(e.result);
        }
    }

    /** @param own empty if the stack enforces, and so has no secret arguments for a backend */
    private void readUpstreams(Optional<StateBackend> own) throws IOException, InterruptedException, Unread {
        for (Map.Entry<String, StateBackend> upstream : ObservedStates.backends(
                        environment, RunVariables.UPSTREAM_BACKENDS)
                .entrySet()) {
            String name = upstream.getKey();
            Optional<byte[]> state = pull(
                    name,
                    upstream.getValue(),
                    own.filter(upstream.getValue()::sharesLogin).isPresent() ? secretArguments() : Map.of());
            if (state.isPresent()) {
                String outputs = StateOutputs.of(state.get(), engine.secrets(state.get()));
                boolean masked = List.of(
                                environment.get(RunVariables.MASKED_UPSTREAMS).split(" ", -1))
                        .contains(name);
                Files.writeString(
                        ObservedStates.outputs(paths, name), masked ? StateOutputs.allMasked(outputs) : outputs);
                Files.createDirectories(WorkDir.upstreamState(paths, name).getParent());
                Files.writeString(
                        WorkDir.upstreamState(paths, name),
                        new UpstreamStates(Map.of(name, outputs)).states().get(name));
            }
        }
    }

    private Map<String, String> secretArguments() {
        Map<String, String> arguments = new TreeMap<>();
        environment.forEach((name, value) -> {
            if (name.startsWith(StateBackend.SECRET_PREFIX)) {
                arguments.put(
                        name.substring(StateBackend.SECRET_PREFIX.length()).toLowerCase(Locale.ROOT), value.strip());
            }
        });
        return arguments;
    }

    /** Empty if the backend has no state at this address. */
    private Optional<byte[]> pull(String stack, StateBackend backend, Map<String, String> secrets)
            throws IOException, InterruptedException, Unread {
        Path folder = Files.createDirectories(paths.run().resolve("backend"));
        try {
            Files.writeString(folder.resolve("backend.tf.json"), backend.configuration());
            EngineProcess process = new EngineProcess(
                    paths.engine(), folder, engine.backendEnvironment(environment, folder.resolve(".data"), backend));
            Path init = folder.resolve("init");
            Path pulled = folder.resolve("pulled");
            // Once the backend is set up, init fails for lack of the state's providers. Reading the state needs none.
            int initialized = code(waiter.exitCode(process.start(engine.initBackend(secrets), init)));
            if (code(waiter.exitCode(process.start(engine.pullState(), pulled))) != 0) {
                throw unread(stack, backend, said(initialized == 0 ? pulled : init, secrets));
            }
            if (Files.size(pulled) > StateStore.MAX_STATE) {
                throw unread(stack, backend, "it is larger than " + (StateStore.MAX_STATE >> 20) + " MiB");
            }
            byte[] state = Files.readAllBytes(pulled);
            if (state.length < MAX_SAID && new String(state, StandardCharsets.UTF_8).isBlank()) {
                return Optional.empty();
            }
            StateHead head = StateHead.read(state)
                    .orElseThrow(() -> unread(stack, backend, "the engine printed no state of format 4"));
            return Optional.of(state).filter(any -> !head.lineage().isEmpty());
        } finally {
            // The engine saves the secret arguments there, and an upstream's state has more than its outputs.
            WorkDir.clear(folder);
        }
    }

    private static int code(OptionalInt exit) throws Unread {
        return exit.orElseThrow(() -> new Unread(WrapperResult.timedOut(PHASE)));
    }

    /** Secrets are masked before the text is cut, because the operator would not recognize a part of one. */
    private String said(Path output, Map<String, String> secrets) throws IOException {
        String text = new String(Files.readAllBytes(EngineProcess.errors(output)), StandardCharsets.UTF_8);
        for (String secret : secrets.values()) {
            text = text.replace(secret, "(secret)");
        }
        return Excerpt.marked(text.replaceAll("\\s+", " ").strip(), MAX_SAID);
    }

    private static Unread unread(String stack, StateBackend backend, String why) {
        return new Unread(WrapperResult.trouble(
                PHASE,
                "cannot read the state of " + stack + " from " + backend.address()
                        + "; check its `observe`, and that plans may read there. " + why));
    }
}
