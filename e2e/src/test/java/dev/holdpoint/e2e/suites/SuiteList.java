package dev.holdpoint.e2e.suites;

import dev.holdpoint.devtools.cluster.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The contents of {@code e2e/suites.txt}, whose header describes the format. */
record SuiteList(List<Entry> entries) {
    static final Path ROOT = Path.of(System.getProperty("holdpoint.root", "."));
    static final List<String> DEFAULT_RUN = List.of("fast", "default");
    static final List<String> CI = List.of("fast", "default", "integration");
    static final List<String> RUNS =
            List.of("fast", "default", "integration", "release", "exhaustive", "+exhaustive", "manual");

    /** From the smallest dependency to the largest. */
    static final List<String> NEEDS =
            List.of("nothing", "tools", "engine", "mock-cloud", "gitea", "api-server", "pods");

    private static final String CLUSTERS = "clusters";
    private static final String OTHERS = "others";

    /** The processes that run a suite side by side. */
    static final List<String> PARTS = List.of(CLUSTERS, OTHERS);

    record Entry(String run, List<String> suites, String needs, Pattern pattern) {
        boolean repeats() {
            return run.startsWith("+");
        }

        /** A suite is named "release" too, so the long runs are selected as {@code release-run} and {@code exhaustive-run}. */
        boolean isIn(String selection) {
            return suites.contains(selection)
                    || selection.equals(CI.contains(run) ? run : run.replace("+", "") + "-run");
        }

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
            if (words.size() < 4 || !RUNS.contains(words.get(0)) || !NEEDS.contains(words.get(2))) {
                throw new IllegalArgumentException("e2e/suites.txt: expected one of " + RUNS + ", a suite, one of "
                        + NEEDS + " and patterns, found: " + line);
            }
            for (String glob : words.subList(3, words.size())) {
                String regex = (glob.contains("#") ? glob : glob + "#*").replace("*", "[^#]*");
                entries.add(new Entry(
                        words.get(0), List.of(words.get(1).split(",")), words.get(2), Pattern.compile(regex)));
            }
        });
        return new SuiteList(entries);
    }

    /** The entry that assigns the test to its one run. */
    Optional<Entry> entryOf(TestMethod test) {
        return entries.stream()
                .filter(entry -> !entry.repeats() && entry.matches(test))
                .findFirst();
    }

    /** One part has all tests with a cluster, so that only one cluster runs at a time. */
    String partOf(TestMethod test) {
        return entryOf(test)
                        .map(Entry::needs)
                        .filter(List.of("api-server", "pods")::contains)
                        .isPresent()
                ? CLUSTERS
                : OTHERS;
    }

    boolean runs(String selection, TestMethod test) {
        return entryOf(test).filter(entry -> entry.isIn(selection)).isPresent()
                || entries.stream().anyMatch(entry -> entry.repeats() && entry.isIn(selection) && entry.matches(test));
    }
}
