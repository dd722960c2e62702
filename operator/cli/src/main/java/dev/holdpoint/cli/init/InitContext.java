package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.settings.SettingsFolder;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The inputs of one run: flags, environment, files and answers.
 *
 * @param tokenFiles the text of those that were read
 */
record InitContext(InitOptions options, UserTerminal terminal, Map<Path, String> tokenFiles) {
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]+-----END CERTIFICATE-----");
    private static final Pattern LINE = Pattern.compile("\\S.{0,110}(?=\\s|$)|\\S+");
    private static final int MAX_BUNDLE = 65_536;

    InitContext(InitOptions options, UserTerminal terminal) {
        this(options, terminal, new HashMap<>());
    }

    /** For a command that reuses a part of {@code init}. */
    static InitContext of(InitOptions options, UserTerminal terminal) {
        ProxyProperties.of(terminal.user().environment()).forEach(System.getProperties()::putIfAbsent);
        return new InitContext(options, terminal);
    }

    Map<String, String> environment() {
        return terminal.user().environment();
    }

    /** Prints one line. It may contain names from the forge or the repository. */
    void say(String line) {
        terminal.say(line.stripTrailing());
    }

    /** Prints a warning as a paragraph. */
    void warn(String text) {
        String indent = "! ";
        for (MatchResult line : LINE.matcher(text).results().toList()) {
            say(indent + line.group());
            indent = "  ";
        }
    }

    /** Prints one line of a summary. */
    void row(String title, String text) {
        say(rowText(title, text));
    }

    static String rowText(String title, String text) {
        return "%-11s %s".formatted(title, text);
    }

    boolean asks() {
        return terminal.isInteractive() && !options.yes;
    }

    /**
     * A value from a flag, or else from the person, who may correct an answer that {@code parse} refuses.
     *
     * @param given the flag's value; null if it is absent
     * @param missing the error when there is neither a value nor a person
     */
    <T> T value(String given, String question, Optional<String> usual, String missing, Function<String, T> parse) {
        if (given != null) {
            return parse.apply(given);
        }
        if (!asks()) {
            return parse.apply(usual.orElseThrow(() -> UserError.badInputLine(missing)));
        }
        String prompt =
                Sentences.visible(question + usual.map(it -> " [" + it + "]").orElse("") + ": ");
        return repeated(() -> terminal.prompt(prompt), usual, parse);
    }

    /** The person's answer, or without a person the usual one. */
    boolean yesOrNo(String question, boolean usual) {
        return value(null, question + " (yes or no)", Optional.of(usual ? "yes" : "no"), "", answer -> {
            if (!answer.matches("(?i)y(es)?|no?")) {
                throw UserError.badInput("type yes or no");
            }
            return answer.matches("(?i)y(es)?");
        });
    }

    /** Asks without showing the answer. */
    <T> T secret(String question, Optional<String> usual, Function<String, T> parse) {
        return repeated(() -> terminal.secret(question + ": "), usual, parse);
    }

    private <T> T repeated(Supplier<Optional<String>> ask, Optional<String> usual, Function<String, T> parse) {
        while (true) {
            String typed = ask.get().orElseThrow(() -> UserError.badInput("the input ended; nothing was written"));
            Optional<String> answer = typed.isBlank() ? usual : Optional.of(typed.strip());
            try {
                if (answer.isPresent()) {
                    return parse.apply(answer.get());
                }
            } catch (UserError | Stalled | Unavailable e) {
                say("  " + e.getMessage());
            }
        }
    }

    /** Returns only if the user agrees. */
    void confirm(String question) {
        if (options.yes) {
            return;
        }
        if (!terminal.isInteractive()) {
            throw UserError.badInput("nothing was written; check the summary, then run the command again with --yes");
        }
        if (!terminal.prompt(question + " [y/N]: ").orElse("").strip().matches("(?i)y(es)?")) {
            throw UserError.badInput("cancelled; nothing was written");
        }
    }

    /** A path that no shell has expanded, because it was typed at a prompt or follows an equals sign. */
    Path path(String text) {
        return text.startsWith("~/")
                ? Path.of(environment().getOrDefault("HOME", System.getProperty("user.home")), text.substring(2))
                : Path.of(text);
    }

    /** Reads the file once, because it may be a pipe. */
    String tokenFile(Path file) {
        return tokenFiles.computeIfAbsent(file, any -> {
            if (!Files.exists(file)) {
                // The name is not repeated: it may be the token itself.
                throw UserError.badInput(
                        "a token file does not exist; these flags take the name of a file, not the token");
            }
            return SettingsReader.text(file);
        });
    }

    /** Only the certificates of a PEM file, because it may also contain a private key. */
    String certificates(Path file) {
        String pem = CERTIFICATE
                .matcher(SettingsReader.text(file))
                .results()
                .map(block -> block.group().replaceAll("\\s*[\r\n]\\s*", "\n") + "\n")
                .collect(Collectors.joining());
        if (pem.length() > MAX_BUNDLE) {
            throw UserError.badInputLine(
                    file + " has more than " + MAX_BUNDLE + " bytes of certificates; give only your own CA");
        }
        try {
            Trust.context(pem);
        } catch (Stalled e) {
            throw UserError.badInputLine(
                    file + " has no readable certificate; give it in PEM format (-----BEGIN CERTIFICATE-----)");
        }
        return pem;
    }

    /** All settings of a folder. */
    List<HasMetadata> settings(InstallFolder folder) {
        return SettingsFolder.files(folder.settings()).stream()
                .flatMap(file -> SettingsReader.objects(file).stream())
                .toList();
    }
}
