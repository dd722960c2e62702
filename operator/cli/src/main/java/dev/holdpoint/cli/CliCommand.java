package dev.holdpoint.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Gives a command its terminal, and turns its {@link UserError} into a message and an exit code. */
@Command(mixinStandardHelpOptions = true)
public abstract class CliCommand implements Callable<Integer> {
    protected final UserSession user;

    /** Set before {@link #run}. */
    protected UserTerminal terminal;

    /** Null when the command starts without picocli, to save time. */
    @Spec
    private CommandSpec spec;

    protected CliCommand() {
        this(UserSession.ofProcess());
    }

    protected CliCommand(UserSession user) {
        this.user = user;
    }

    /** Returns the exit code. */
    protected abstract int run() throws IOException;

    @Override
    public final Integer call() throws IOException {
        terminal = spec == null
                ? new UserTerminal(
                        new PrintWriter(System.out, true, System.out.charset()),
                        new PrintWriter(System.err, true, System.err.charset()),
                        user)
                : new UserTerminal(
                        spec.commandLine().getOut(), spec.commandLine().getErr(), user);
        try {
            return run();
        } catch (UserError e) {
            return terminal.report(e);
        }
    }

    protected final ParseResult parsed() {
        return spec.commandLine().getParseResult();
    }
}
