package dev.holdpoint.runner;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.run.RunApi.Assignment;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The configuration that the sidecar writes for the processes that start the engine. It has one {@code key=value} per
 * line, so that they start without a JSON parser.
 *
 * @param stop why there is nothing to do; empty when there is
 * @param port the port of the sidecar's loopback server
 * @param statePassword the engine's password for the state backend
 * @param controlToken for the wrapper and the render container; the engine never gets it
 * @param engineSha256 digest that the engine's binary must have
 * @param planSha256 digest that the plan file must have; empty in a plan run
 * @param stackPath folder of the stack in the tree; empty for the root
 * @param limitSeconds how long a plan or render may take
 * @param environment the stack's cloud settings and secret environment
 * @param options of the engine's commands
 */
record RunConfig(
        String stop,
        int port,
        String statePassword,
        String controlToken,
        String engineSha256,
        String planSha256,
        String stackPath,
        int limitSeconds,
        Map<String, String> environment,
        Engine.Options options) {
    /** What a variable's line begins with. */
    private static final String VARIABLE = "cloud.";

    private static final long PAUSE_MILLIS = 10;

    /** A brief that says there is nothing to do. */
    static RunConfig stop(String why) {
        return new RunConfig(why.replace('\n', ' '), 0, "", "", "", "", "", 0, Map.of(), Engine.Options.NONE);
    }

    static RunConfig of(Assignment assignment, Engine.Options options, String statePassword, String controlToken) {
        Map<String, String> environment = new HashMap<>(assignment.environment());
        environment.putAll(assignment.inputs().secrets().environment());
        return new RunConfig(
                "",
                0,
                statePassword,
                controlToken,
                assignment.engineSha256(),
                assignment
                        .plan()
                        .flatMap(PlanBundle::read)
                        .map(bundle -> Sha256.of(bundle.planFile()).hex())
                        .orElse(""),
                assignment.stackPath(),
                assignment.limitSeconds(),
                environment,
                options);
    }

    RunConfig withEnvironment(Map<String, String> other) {
        return new RunConfig(
                stop,
                port,
                statePassword,
                controlToken,
                engineSha256,
                planSha256,
                stackPath,
                limitSeconds,
                other,
                options);
    }

    RunConfig withPort(int open) {
        return new RunConfig(
                stop,
                open,
                statePassword,
                controlToken,
                engineSha256,
                planSha256,
                stackPath,
                limitSeconds,
                environment,
                options);
    }

    /** Appears whole or not at all: the wrapper may be waiting for it. */
    void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder("stop=" + stop + "\nport=" + port + "\nstatePassword=" + statePassword
                + "\ncontrolToken="
                + controlToken + "\nengineSha256=" + engineSha256 + "\nplanSha256=" + planSha256 + "\nstackPath="
                + stackPath + "\nlimitSeconds=" + limitSeconds + "\n");
        environment.forEach((name, value) -> text.append(VARIABLE)
                .append(name)
                .append('=')
                .append(encode(value))
                .append('\n'));
        text.append("init=" + encode(options.init()) + "\nplan=" + encode(options.plan()) + "\napply="
                + encode(options.apply()) + "\n");
        Path unfinished = file.resolveSibling(file.getFileName() + ".unfinished");
        Files.writeString(unfinished, text);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Waits for it, because the containers of a pod start side by side.
     *
     * @throws NoSuchFileException if it does not appear in time
     */
    static RunConfig await(Path file, Duration within) throws IOException, InterruptedException {
        long end = System.nanoTime() + within.toNanos();
        while (!Files.exists(file)) {
            if (System.nanoTime() > end) {
                throw new NoSuchFileException(
                        file.toString(), null, "the sidecar did not write the run's configuration");
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        return read(file);
    }

    static RunConfig read(Path file) throws IOException {
        Map<String, String> words = new HashMap<>();
        for (String line : Files.readAllLines(file, StandardCharsets.UTF_8)) {
            int equals = line.indexOf('=');
            words.put(line.substring(0, equals), line.substring(equals + 1));
        }
        return new RunConfig(
                words.get("stop"),
                Integer.parseInt(words.get("port")),
                words.get("statePassword"),
                words.get("controlToken"),
                words.get("engineSha256"),
                words.get("planSha256"),
                words.get("stackPath"),
                Integer.parseInt(words.get("limitSeconds")),
                environment(words),
                new Engine.Options(list(words.get("init")), list(words.get("plan")), list(words.get("apply"))));
    }

    /** Values may contain line breaks and spaces. */
    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private static String encode(List<String> values) {
        return values.stream().map(RunConfig::encode).collect(Collectors.joining(" "));
    }

    private static String decode(String encoded) {
        return URLDecoder.decode(encoded, StandardCharsets.UTF_8);
    }

    private static List<String> list(String encoded) {
        return encoded.isEmpty()
                ? List.of()
                : Arrays.stream(encoded.split(" ", -1)).map(RunConfig::decode).toList();
    }

    /** The environment and the tokens are secret. */
    @Override
    public String toString() {
        return "Brief[stop=" + stop + ", port=" + port + ", stackPath=" + stackPath + "]";
    }

    private static Map<String, String> environment(Map<String, String> words) {
        Map<String, String> environment = new HashMap<>();
        words.forEach((word, value) -> {
            if (word.startsWith(VARIABLE)) {
                environment.put(word.substring(VARIABLE.length()), decode(value));
            }
        });
        return environment;
    }
}
