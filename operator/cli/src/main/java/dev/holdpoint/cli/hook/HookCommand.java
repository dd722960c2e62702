package dev.holdpoint.cli.hook;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hook AGENT}: answers one call of a coding agent's pre-tool hook. */
@Command(
        mixinStandardHelpOptions = true,
        description = {
            "A coding agent's pre-tool hook: denies shell commands that change infrastructure without a review."
                    + " Reads the agent's JSON on standard input. It prevents accidents, and is no security boundary.",
            "Exit 0, also with a denial, which is printed in the agent's format."
        })
public final class HookCommand implements Callable<Integer> {

    /** An agent runs the command when its hook times out. The shortest known default is Copilot's 30 seconds. */
    private static final Duration DEADLINE = Duration.ofSeconds(20);

    @Parameters(paramLabel = "claude|codex|copilot|cursor|gemini", description = "the agent that calls the hook")
    private CodingAgent agent;

    @Option(names = "--user", description = "deny nothing outside repositories whose AGENTS.md has Holdpoint's section")
    private boolean user;

    /** The command without the option parser, which would take longer than the answer. Agents wait for every call. */
    public static Optional<HookCommand> literally(String... args) {
        boolean user = args.length == 3 && args[2].equals("--user");
        if ((args.length == 2 || user) && args[0].equals("hook")) {
            for (CodingAgent agent : CodingAgent.values()) {
                if (agent.toString().equals(args[1])) {
                    HookCommand command = new HookCommand();
                    command.agent = agent;
                    command.user = user;
                    return Optional.of(command);
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public Integer call() {
        System.out.writeBytes(answerWithin(DEADLINE, System.in, System.getenv()).getBytes(StandardCharsets.UTF_8));
        // Agents block on exit code 2, and run the command after any other failure.
        return System.out.checkError() ? Exit.BAD_INPUT : Exit.DONE;
    }

    /** The text for standard output. Every failure is a denial, and so is a missed deadline. */
    public String answerWithin(Duration deadline, InputStream call, Map<String, String> environment) {
        FutureTask<String> answer =
                new FutureTask<>(() -> answer(agent, call, input -> exceptions(input, environment)));
        Thread.ofPlatform().daemon().start(answer);
        try {
            return answer.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return agent.deny(new HookDenial(HookDenial.Kind.TIMEOUT, deadline.toSeconds() + " seconds").message());
        } catch (ExecutionException e) {
            return unreadable(
                    agent, "the hook failed with " + e.getCause().getClass().getName());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return unreadable(agent, "the hook was interrupted");
        }
    }

    /** The exceptions of the call's project, or nothing if the hook does not apply there. */
    private Optional<Exemptions> exceptions(HookInput input, Map<String, String> environment) {
        // Claude Code starts the hook in the folder to which the agent last changed.
        Path start = Path.of(environment.getOrDefault("CLAUDE_PROJECT_DIR", "."));
        Optional<Path> project = user
                ? HookScope.projectOf(input, start, environment.getOrDefault("HOME", System.getProperty("user.home")))
                : Optional.of(start);
        return project.map(folder -> new Exemptions(() -> HookExceptions.of(folder)));
    }

    static String answer(CodingAgent agent, InputStream call, Supplier<HookExceptions> exceptions) {
        return answer(agent, call, input -> Optional.of(new Exemptions(exceptions)));
    }

    private static String answer(CodingAgent agent, InputStream call, Function<HookInput, Optional<Exemptions>> scope) {
        try {
            HookInput input = HookInput.read(call);
            return scope.apply(input)
                    .map(exemptions -> inspect(agent, input, exemptions))
                    .orElse(agent.pass());
        } catch (UnreadableCall | UserError e) {
            return unreadable(agent, e.getMessage());
        } catch (StackOverflowError | OutOfMemoryError e) {
            return unreadable(agent, "the command is too large or too deeply nested");
        } catch (IOException | RuntimeException e) {
            return unreadable(agent, "the hook failed with " + e.getClass().getName());
        }
    }

    private static String inspect(CodingAgent agent, HookInput input, Exemptions exemptions) {
        for (String command : input.commands()) {
            Optional<HookDenial> denial = CommandInspector.inspect(command, exemptions);
            if (denial.isPresent()) {
                return agent.deny(denial.get().message() + exemptions.problem());
            }
        }
        return exemptions.notice().map(agent::passWithNotice).orElse(agent.pass());
    }

    private static String unreadable(CodingAgent agent, String cause) {
        return agent.deny(new HookDenial(HookDenial.Kind.UNREADABLE, cause).message());
    }
}
