package dev.holdpoint.e2e.suites;

import dev.holdpoint.e2e.cluster.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The contents of {@code e2e/suites.txt}, whose header describes the format. */
record SuiteList(List<Entry> entries) {
    static final Path ROOT = Path.of(System.getProperty("holdpoint.root", "."));
    static final List<String> DEFAULT_RUN = List.of("fast", "default");

    /** From the smallest dependency to the largest. */
    static final List<String> NEEDS =
            List.of("nothing", "tools", "engine", "mock-cloud", "gitea", "api-server", "pods");

    record Entry(String suite, String needs, Pattern pattern) {
        boolean matches(TestMethod test) {
            return pattern.matcher(test.name()).matches();
        }
    }

    static SuiteList read() {
        return parse(TextFile.readIfThere(ROOT.resolve("e2e/suites.txt")).orElseThrow());
    }

    static SuiteList parse(String text) {
        List<Entry> entries = new ArrayList<>();
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(line -> {
            List<String> words = List.of(line.strip().split("\\s+"));
            if (words.size() < 3 || !NEEDS.contains(words.get(1))) {
                throw new IllegalArgumentException(
                        "e2e/suites.txt: expected a suite, one of " + NEEDS + " and patterns, found: " + line);
            }
            for (String glob : words.subList(2, words.size())) {
                String regex = (glob.contains("#") ? glob : glob + "#*").replace("*", "[^#]*");
                entries.add(new Entry(words.get(0), words.get(1), Pattern.compile(regex)));
            }
        });
        return new SuiteList(entries);
    }

    /** The entry that assigns the test to its one suite. */
    Optional<Entry> entryOf(TestMethod test) {
        return entries.stream()
                .filter(entry -> !entry.suite().startsWith("+") && entry.matches(test))
                .findFirst();
    }

    boolean runs(String suite, TestMethod test) {
        return entryOf(test).filter(entry -> entry.suite().equals(suite)).isPresent()
                || entries.stream().anyMatch(entry -> entry.suite().equals("+" + suite) && entry.matches(test));
    }
}
