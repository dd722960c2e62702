package dev.holdpoint.e2e.dev;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * What a long run saw to hold is not played again for the very same files. All of it takes five hours on two processors, which
 * few machines have in one piece. The launcher names the book ({@code -Dholdpoint.held=FILE}) when nothing is uncommitted; without one
 * every test runs.
 */
public final class HeldBefore implements ExecutionCondition, TestWatcher {
    private static final Optional<HeldBefore> NAMED = Optional.ofNullable(System.getProperty("holdpoint.held"))
            .map(Path::of)
            .map(HeldBefore::new);

    private final Optional<Path> book;
    private final Map<String, String> held;

    /** For JUnit, which makes one by itself. */
    public HeldBefore() {
        book = NAMED.flatMap(one -> one.book);
        held = NAMED.map(one -> one.held).orElseGet(Map::of);
    }

    HeldBefore(Path book) {
        this.book = Optional.of(book);
        this.held = read(book);
    }

    /** A line for each test: when it held, a blank, and JUnit's name of it, which counts the inputs of a parameterized one. */
    private static Map<String, String> read(Path book) {
        Map<String, String> held = new HashMap<>();
        try {
            if (Files.exists(book)) {
                Files.readAllLines(book).stream()
                        .map(line -> line.split(" ", 2))
                        .filter(words -> words.length == 2)
                        .forEach(words -> held.put(words[1], words[0]));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return held;
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return Optional.ofNullable(held.get(context.getUniqueId()))
                .map(when -> ConditionEvaluationResult.disabled("held before, at " + when + ", with these very files"))
                .orElseGet(() -> ConditionEvaluationResult.enabled("not seen to hold with these files"));
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        book.ifPresent(file -> note(file, context.getUniqueId()));
    }

    /** One write each, so that lines of tests that end together do not mix, and none is lost when the run is stopped. */
    private static void note(Path file, String test) {
        String line = Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + test + "\n";
        try {
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
