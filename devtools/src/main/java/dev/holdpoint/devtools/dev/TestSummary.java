package dev.holdpoint.devtools.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Sums up Surefire's reports: the slowest classes, each skip with its reason, each failure, and one last line
 * {@code N passed, N failed, N skipped}. Started from its source, so that it speaks even when nothing compiled.
 */
public final class TestSummary {
    private static final String ERROR = "[ERROR] ";
    private static final String COMPLAINT = ERROR + "Failed to execute goal ";
    private static final int WORDS = 2_000;
    private static final int SEEN = 600;

    private static final int SLOWEST = 20;

    /** Marks a skip that no machine could avoid, such as a feature that an old engine lacks. */
    public static final String NOT_APPLICABLE = "Assumption failed: not applicable:";

    private final boolean skipsFail;
    private final Map<String, Double> seconds = new TreeMap<>();
    private int passed;
    private final List<String> failed = new ArrayList<>();
    private final Map<String, List<String>> skippedByReason = new TreeMap<>();

    private TestSummary(boolean skipsFail) {
        this.skipsFail = skipsFail;
    }

    /** Arguments: the project's root and Maven's exit code. Exits with 1 after a failure, and with {@code CI=true} after a skip too. */
    public static void main(String[] arguments) throws IOException {
        TestSummary summary = new TestSummary(Boolean.parseBoolean(System.getenv("CI")));
        try (Stream<Path> files = Files.find(Path.of(arguments[0]), 8, (file, attributes) -> isReport(file))) {
            files.sorted().forEach(summary::read);
        }
        if (!arguments[1].equals("0")) {
            summary.build(arguments[1], Path.of(arguments[0], "target", "test.log"));
        }
        if (summary.passed + summary.failed.size() == 0) {
            summary.failed.add("no test ran at all");
        }
        summary.printSlowest();
        Path kills = Path.of(arguments[0], "e2e", "target", "crash-report.md");
        if (Files.exists(kills)) {
            System.out.println("what was killed at which step, and what became of it: " + kills);
        }
        summary.skippedByReason.forEach(
                (reason, tests) -> System.out.println("skipped: " + listed(tests) + ": " + reason));
        int skipped =
                summary.skippedByReason.values().stream().mapToInt(List::size).sum();
        summary.failed.forEach(line -> System.out.println("failed: " + line));
        System.out.println(summary.passed + " passed, " + summary.failed.size() + " failed, " + skipped + " skipped");
        System.exit(summary.failed.isEmpty() ? 0 : 1);
    }

    /** One test by its name, and several by their classes. */
    private static String listed(List<String> tests) {
        return tests.size() == 1
                ? tests.getFirst()
                : tests.size() + " tests in "
                        + String.join(
                                ", ",
                                tests.stream()
                                        .map(name -> name.replaceFirst("(?s)^[a-z0-9.]*(\\w+).*", "$1"))
                                        .distinct()
                                        .toList());
    }

    private void printSlowest() {
        if (!seconds.isEmpty()) {
            System.out.println("slowest classes:");
        }
        seconds.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(SLOWEST)
                .forEach(entry -> System.out.printf(Locale.ROOT, "%8.1f s  %s%n", entry.getValue(), entry.getKey()));
    }

    /** Repeats what Maven said of its own failures: whoever sees the end of a log alone must know why it ended so. */
    private void build(String status, Path log) throws IOException {
        List<String> said = Files.exists(log) ? complaints(Files.readAllLines(log)) : List.of();
        // That tests failed is said by their names.
        said.stream()
                .filter(words -> failed.isEmpty() || !words.contains("maven-surefire-plugin"))
                .map(words -> "the build itself: " + words)
                .toList()
                .forEach(failed::add);
        if (failed.isEmpty()) {
            failed.add("the build itself: Maven ended with " + status + " and its log does not say why: " + log);
        }
    }

    /** From each "Failed to execute goal" to the reference to Maven's help that ends it, cut after some {@value #WORDS} characters. */
    static List<String> complaints(List<String> log) {
        List<String> found = new ArrayList<>();
        for (int i = 0; i < log.size(); i++) {
            if (!log.get(i).startsWith(COMPLAINT)) {
                continue;
            }
            StringBuilder words = new StringBuilder(log.get(i).substring(ERROR.length()));
            while (!log.get(i).contains("-> [Help") && ++i < log.size() && words.length() < WORDS) {
                words.append("\n  ").append(log.get(i).replace(ERROR, ""));
            }
            found.add(words.toString());
        }
        return found;
    }

    private static boolean isReport(Path file) {
        return file.toString().contains("/target/surefire-reports/")
                && file.getFileName().toString().matches("TEST-.*\\.xml");
    }

    private void read(Path report) {
        try {
            Element suite = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(report.toFile())
                    .getDocumentElement();
            double sum = 0;
            NodeList cases = suite.getElementsByTagName("testcase");
            for (int i = 0; i < cases.getLength(); i++) {
                count((Element) cases.item(i));
                sum += time((Element) cases.item(i));
            }
            // The class's time includes its setup, but covers only one engine if the class uses both Jupiter and jqwik.
            seconds.merge(suite.getAttribute("name"), Math.max(time(suite), sum), Double::sum);
        } catch (IOException | SAXException | ParserConfigurationException e) {
            failed.add(report + " cannot be read: " + e.getMessage());
        }
    }

    private static double time(Element element) {
        return element.hasAttribute("time") ? Double.parseDouble(element.getAttribute("time")) : 0;
    }

    private void count(Element test) {
        String name = test.getAttribute("classname") + "." + test.getAttribute("name");
        NodeList skips = test.getElementsByTagName("skipped");
        NodeList failures = test.getElementsByTagName("failure");
        NodeList errors = test.getElementsByTagName("error");
        if (failures.getLength() + errors.getLength() > 0) {
            Element trouble = (Element) (failures.getLength() > 0 ? failures : errors).item(0);
            failed.add(name + ": " + shortly(trouble.getAttribute("message")));
        } else if (skips.getLength() > 0) {
            String reason = reason((Element) skips.item(0));
            if (skipsFail && !reason.contains(NOT_APPLICABLE)) {
                failed.add(name + ": skipped, which CI=true does not allow: " + reason);
            } else {
                skippedByReason
                        .computeIfAbsent(reason, key -> new ArrayList<>())
                        .add(name);
            }
        } else {
            passed++;
        }
    }

    /** The beginning of what a failed test saw: the roles' logs that may follow stand in the report. */
    private static String shortly(String message) {
        String said = message.strip().replaceAll("\\s*\\R\\s*", " ");
        return said.length() <= SEEN ? said : said.substring(0, SEEN) + " …";
    }

    /** A disabled test says why in an attribute, one that gave up in the first line of its exception. */
    private static String reason(Element skip) {
        String message = skip.getAttribute("message");
        return message.isEmpty()
                ? skip.getTextContent().lines().findFirst().orElse("").replaceFirst("^\\S+Exception: ", "")
                : message;
    }
}
