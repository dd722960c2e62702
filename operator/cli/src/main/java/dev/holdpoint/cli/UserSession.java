package dev.holdpoint.cli;

import java.io.BufferedReader;
import java.io.Console;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * The environment, clock and input of the person who runs a command. {@link UserTerminal} does the asking.
 *
 * @param keyboard empty when input or output is redirected
 */
public record UserSession(
        Map<String, String> environment, InstantSource clock, BufferedReader input, Optional<Keyboard> keyboard) {
    public interface Keyboard {
        /** Shows the prompt and reads one line; null at the end of input. */
        String read(String prompt, boolean hidden);
    }

    public UserSession(Map<String, String> environment, InstantSource clock, BufferedReader input) {
        this(environment, clock, input, Optional.empty());
    }

    public static UserSession ofProcess() {
        return new UserSession(
                System.getenv(),
                InstantSource.system(),
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)),
                Optional.ofNullable(System.console()).map(ConsoleKeyboard::new));
    }

    public UserSession with(Map<String, String> variables) {
        return new UserSession(variables, clock, input, keyboard);
    }

    private record ConsoleKeyboard(Console console) implements Keyboard {
        @Override
        public String read(String prompt, boolean hidden) {
            if (!hidden) {
                return console.readLine("%s", prompt);
            }
            char[] typed = console.readPassword("%s", prompt);
            return typed == null ? null : new String(typed);
        }
    }
}
