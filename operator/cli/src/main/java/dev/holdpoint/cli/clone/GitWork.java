package dev.holdpoint.cli.clone;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs the git command in a user's clone, with the user's own keys and credentials, so it does nothing that they could
 * not type themselves.
 */
public final class GitWork {
    private final Path clone;
    private final String program;
    private final Map<String, String> environment;

    public GitWork(Path clone) {
        this(clone, "git");
    }

    GitWork(Path clone, String program) {
        this(clone, program, Map.of());
    }

    /** @param environment added to the user's own */
    public GitWork(Path clone, Map<String, String> environment) {
        this(clone, "git", environment);
    }

    private GitWork(Path clone, String program, Map<String, String> environment) {
        this.clone = clone;
        this.program = program;
        this.environment = environment;
    }

    /** What git printed, or {@link Unavailable} with git's own words. */
    public String run(String... words) {
        Result result = attempt(words);
        if (result.exit() != 0) {
            throw new Unavailable("git " + String.join(" ", words) + ": " + result.said());
        }
        return result.output();
    }

    /**
     * Runs git; a failure is a value.
     *
     * @throws Stalled if there is no git on this machine
     */
    public Result attempt(String... words) {
        Raw raw = raw(words);
        return new Result(raw.exit(), new String(raw.output(), StandardCharsets.UTF_8), raw.errors());
    }

    /** The same as {@link #run}, for output that need not be text. */
    public byte[] bytes(String... words) {
        Raw raw = raw(words);
        if (raw.exit() != 0) {
            throw new Unavailable(
                    "git " + String.join(" ", words) + ": " + raw.errors().strip());
        }
        return raw.output();
    }

    private record Raw(int exit, byte[] output, String errors) {}

    /** The password that the user's credential helper has for a URL. Nobody is asked for one. */
    public Optional<String> storedPassword(String url) {
        Raw answer = new GitWork(
                        clone,
                        program,
                        Map.of("GIT_TERMINAL_PROMPT", "0", "GIT_ASKPASS", "", "GCM_INTERACTIVE", "never"))
                .fed("url=" + url.replaceAll("\\s", "") + "\n\n", "credential", "fill");
        return new String(answer.output(), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("password="))
                .map(line -> line.substring("password=".length()))
                .findFirst();
    }

    private Raw raw(String... words) {
        return fed("", words);
    }

    private Raw fed(String input, String... words) {
        List<String> all = new ArrayList<>(List.of(program, "-C", clone.toString()));
        all.addAll(List.of(words));
        try {
            Process process = start(all);
            process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().close();
            // Apart from what it was asked for: a warning must not end up in the id of a commit. Read at the same time,
            // since git waits when one of the two is full.
            var errors = new FutureTask<>(() -> text(process.getErrorStream()));
            Thread.ofVirtual().start(errors);
            byte[] output = process.getInputStream().readAllBytes();
            return new Raw(process.waitFor(), output, errors.get());
        } catch (IOException e) {
            throw new UncheckedIOException("git broke off", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("git's messages cannot be read", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted while git ran", e);
        }
    }

    private static String text(InputStream in) throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    private Process start(List<String> command) {
        try {
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().putAll(environment);
            return builder.start();
        } catch (IOException e) {
            throw new Stalled("git cannot be started; install it, or put it on the PATH: " + e.getMessage(), e);
        }
    }

    /**
     * How git ended.
     *
     * @param output what it was asked for
     * @param errors what it remarked, also when all went well
     */
    public record Result(int exit, String output, String errors) {
        /** All that it said, for people. */
        public String said() {
            return (output + errors).strip();
        }
    }
}
