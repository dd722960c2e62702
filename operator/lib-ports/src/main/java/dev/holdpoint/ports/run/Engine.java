package dev.holdpoint.ports.run;

import dev.holdpoint.core.apply.ApplyProgress;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.ports.state.StateBackend;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Builds the engine's commands and parses its output. It starts no process: it returns file contents, argument vectors
 * (never passed to a shell) and a complete environment (nothing is inherited).
 */
public interface Engine {
    /**
     * Places of one run.
     *
     * @param data {@code TF_DATA_DIR}; outside the tree
     * @param scratch home and temporary files
     * @param cliConfig file with {@link #cliConfig}
     * @param state address of the loopback state endpoint
     * @param password of the endpoint's user {@link #STATE_USER}; random per run
     */
    record Places(Path data, Path scratch, Path cliConfig, URI state, String password) {}

    /** User name at the loopback endpoint. */
    String STATE_USER = "run";

    /** File that overrides every backend of the tree by ours, without a setting: settings come by the environment. */
    String backendOverride();

    /** The operator's CLI configuration: providers come from this mirror and from nowhere else. */
    String cliConfig(Path mirror);

    /** A configuration that requires exactly the providers of a dependency lock, for rendering without the tree. */
    String requirements(ProviderLock lock);

    /** The engine's whole environment. */
    Map<String, String> environment(Places places);

    /** Options for each command of one run, which depend on the engine's version and the stack's variables. */
    record Options(List<String> init, List<String> plan, List<String> apply) {
        public static final Options NONE = new Options(List.of(), List.of(), List.of());
    }

    /** @param secretFile file with {@link #variableFile} of the secret variables; empty if there are none */
    Options options(RunApi.Assignment assignment, Optional<Path> secretFile);

    /** The content of a {@code .tfvars.json} file with these values, typed as the root module declares them. */
    byte[] variableFile(RunApi.Assignment assignment, Map<String, String> values);

    /** Sets a plan run up: backend, modules, providers; the dependency lock loses what the tree does not use. */
    List<String> init(Options options);

    /**
     * Sets rendering or applying up, without a backend: what the plan file stores decides.
     */
    List<String> initWithoutBackend(Options options);

    /**
     * The environment for {@link #initBackend} and {@link #pullState}.
     *
     * @param usual of the run's other commands
     * @param data {@code TF_DATA_DIR}
     */
    Map<String, String> backendEnvironment(Map<String, String> usual, Path data, StateBackend backend);

    /** Sets up a folder that has only a {@link StateBackend}, with these further arguments. */
    List<String> initBackend(Map<String, String> secretArguments);

    /** Writes the backend's state on standard output, without its lock. */
    List<String> pullState();

    List<String> plan(Path planFile, Options options);

    /** Writes the plan as JSON on standard output. */
    List<String> show(Path planFile);

    List<String> apply(Path planFile, Options options);

    /**
     * What is needed to redact an engine's errors.
     *
     * @param stackPath folder that the engine worked in, from the repository's root
     * @param secrets values to mask
     * @param files the tree, by path; text that is written there reveals nothing
     */
    record Context(String stackPath, Set<String> secrets, Map<String, byte[]> files) {
        public static final Context NONE = new Context("", Set.of(), Map.of());
    }

    /**
     * Reads an event stream, whole or cut off; lines that are none of the engine's events are passed over.
     *
     * @throws IOException if the stream cannot be read
     */
    EngineReport read(InputStream events, Context context) throws IOException;

    /**
     * Reads the state of each resource from an apply's event stream, which may still be growing.
     *
     * @param ended whether the engine has exited
     * @throws IOException if the stream cannot be read, or exceeds a limit
     */
    ApplyProgress progress(InputStream events, Context context, boolean ended) throws IOException;

    /** The errors in what a command printed as plain text on standard error, redacted. */
    List<RunApi.Diagnostic> errors(String printed, Context context);

    /** One line of a command's output as text for people, unredacted. The result may have several lines. */
    String logText(String line);

    /** Addresses of the managed resources in a state; none when it cannot be read. */
    Set<String> managed(byte[] state);

    /** The texts that a state marks as sensitive; none when it cannot be read. */
    Set<String> secrets(byte[] state);
}
