package dev.holdpoint.cli.clone;

import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
        ProgramCall.Result raw = fed("", words);
        return new Result(raw.exit(), raw.output(), raw.errors());
    }

    /** What git printed, such as an ID, without the line end. */
    public String value(String... words) {
        return run(words).strip();
    }

    /** The same, or empty if git failed. */
    public Optional<String> find(String... words) {
        Result result = attempt(words);
        return result.exit() == 0 ? Optional.of(result.output().strip()) : Optional.empty();
    }

    public Result fetch(String remote, String refs) {
        return attempt("fetch", "--quiet", "--no-tags", "--", remote, refs);
    }

    public boolean succeeds(String... words) {
        return attempt(words).exit() == 0;
    }

    /** The same as {@link #run}, for output that need not be text. */
    public byte[] bytes(String... words) {
        return checked("", words).bytes();
    }

    /** The same as {@link #value}, with this standard input. */
    String valueFor(String input, String... words) {
        return checked(input, words).output().strip();
    }

    private ProgramCall.Result checked(String input, String... words) {
        ProgramCall.Result raw = fed(input, words);
        if (raw.exit() != 0) {
            throw new Unavailable(
                    "git " + String.join(" ", words) + ": " + raw.errors().strip());
        }
        return raw;
    }

    /** The password that the user's credential helper has for a URL. Nobody is asked for one. */
    public Optional<String> storedPassword(String url) {
        ProgramCall.Result answer = new GitWork(
                        clone,
                        program,
                        Map.of("GIT_TERMINAL_PROMPT", "0", "GIT_ASKPASS", "", "GCM_INTERACTIVE", "never"))
                .fed("url=" + url.replaceAll("\\s", "") + "\n\n", "credential", "fill");
        return answer.output()
                .lines()
                .filter(line -> line.startsWith("password="))
                .map(line -> line.substring("password=".length()))
                .findFirst();
    }

    private ProgramCall.Result fed(String input, String... words) {
        List<String> all = new ArrayList<>(List.of(program, "-C", clone.toString()));
        all.addAll(List.of(words));
        ProgramCall git = new ProgramCall(all).input(input);
        git.environment().putAll(environment);
        try {
            return git.run();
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
