package dev.holdpoint.cli;

import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/** Runs one command as a person would, and keeps what it says. */
public record Cli(int exit, String output) {
    public static Cli run(Object command, String... args) {
        StringWriter said = new StringWriter();
        PrintWriter writer = new PrintWriter(said, true);
        int exit = new CommandLine(command).setOut(writer).setErr(writer).execute(args);
        writer.flush();
        return new Cli(exit, said.toString());
    }

    /** A terminal without input that prints all into one writer. */
    public static UserTerminal terminal(StringWriter said) {
        return new UserTerminal(new PrintWriter(said), new PrintWriter(said), session(Map.of(), Optional.empty()));
    }

    public static UserSession session(Map<String, String> environment, Optional<UserSession.Keyboard> keyboard) {
        return new UserSession(environment, InstantSource.system(), new BufferedReader(new StringReader("")), keyboard);
    }
}
