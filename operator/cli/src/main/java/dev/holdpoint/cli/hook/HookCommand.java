package dev.holdpoint.cli.hook;

import dev.holdpoint.cli.Exit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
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
    @Parameters(paramLabel = "claude|codex|cursor|gemini", description = "the agent that calls the hook")
    private CodingAgent agent;

    /** The command without the option parser, which would take longer than the answer. Agents wait for every call. */
    public static Optional<HookCommand> literally(String... args) {
        if (args.length == 2 && args[0].equals("hook")) {
            for (CodingAgent agent : CodingAgent.values()) {
                if (agent.toString().equals(args[1])) {
                    HookCommand command = new HookCommand();
                    command.agent = agent;
                    return Optional.of(command);
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public Integer call() {
        System.out.writeBytes(answer(agent, System.in).getBytes(StandardCharsets.UTF_8));
        // Agents block on exit code 2, and run the command after any other failure.
        return System.out.checkError() ? Exit.BAD_INPUT : Exit.DONE;
    }

    /** The text for standard output. Every failure is a denial. */
    public static String answer(CodingAgent agent, InputStream call) {
        // Claude Code starts the hook in the folder to which the agent last changed.
        return answer(
                agent, call, () -> HookExceptions.of(Path.of(System.getenv().getOrDefault("CLAUDE_PROJECT_DIR", "."))));
    }

    static String answer(CodingAgent agent, InputStream call, Supplier<HookExceptions> exceptions) {
        String cause;
        try {
            Exemptions exemptions = new Exemptions(exceptions);
            for (String command : HookInput.commands(call)) {
                Optional<HookDenial> denial = CommandInspector.inspect(command, exemptions);
                if (denial.isPresent()) {
                    return agent.deny(denial.get().message() + exemptions.problem());
                }
            }
            return exemptions.notice().map(agent::passWithNotice).orElse(agent.pass());
        } catch (UnreadableCall e) {
            cause = e.getMessage();
        } catch (StackOverflowError | OutOfMemoryError e) {
            cause = "the command is too large or too deeply nested";
        } catch (IOException | RuntimeException e) {
            cause = "the hook failed with " + e.getClass().getName();
        }
        return agent.deny(new HookDenial(HookDenial.Kind.UNREADABLE, cause).message());
    }
}
