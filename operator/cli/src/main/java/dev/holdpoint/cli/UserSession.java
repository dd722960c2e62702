package dev.holdpoint.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/** The environment, clock and standard input of the person who runs a command. */
public record UserSession(Map<String, String> environment, InstantSource clock, BufferedReader input) {
    public static UserSession ofProcess() {
        return new UserSession(
                System.getenv(),
                InstantSource.system(),
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
    }

    /** One line of input, stripped; empty when there is nobody to ask. */
    public String ask(CommandSpec spec, String prompt) {
        PrintWriter err = spec.commandLine().getErr();
        err.print(prompt);
        err.flush();
        try {
            String line = input.readLine();
            if (line == null) {
                err.println();
                return "";
            }
            return line.strip();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read standard input", e);
        }
    }
}
