package dev.holdpoint.review;

import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.check.Checks;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains finding ids to callers that have only the id, which is all that the ledger records of a refusal. */
public final class RuleBook {
    private static final String BESIDE = "/findings/beside-the-verdict.txt";
    private static final Map<String, Rule.Group> GROUPS =
            Checks.rules().stream().collect(Collectors.toMap(Rule::name, Rule::group));

    private RuleBook() {}

    /**
     * What is known of a name.
     *
     * @param when the finding is made
     * @param remedy what to do; empty for the verdict's own rules, whose steps depend on the plan and stand in its review
     */
    public record Entry(String when, Optional<String> remedy) {}

    /** Empty for a name that no finding has. */
    public static Optional<Entry> entry(String name) {
        return Checks.rules().stream()
                .filter(rule -> rule.name().equals(name))
                .map(rule -> new Entry(rule.when(), Optional.empty()))
                .findFirst()
                .or(() -> beside().lines()
                        .map(line -> line.split(" \\| ", 3))
                        .filter(parts -> parts.length == 3 && parts[0].equals(name))
                        .map(parts -> new Entry(parts[1], Optional.of(parts[2])))
                        .findFirst());
    }

    /** The review's section for a finding. Findings of the scan have no {@link Rule}, and need attention. */
    public static Rule.Group group(String name) {
        return GROUPS.getOrDefault(name, Rule.Group.ATTENTION);
    }

    /** Whether a finding says that the plan takes back what a person did outside Holdpoint. */
    public static boolean undoesWork(String name) {
        return group(name) == Rule.Group.UNDONE_WORK;
    }

    /** The names of the verdict's rules, in the order of judging. */
    public static List<String> names() {
        return Checks.rules().stream().map(Rule::name).toList();
    }

    /** All that is known of a name that a finding has, as text for a terminal; empty when none has it. */
    public static Optional<String> page(String name) {
        return Checks.rules().stream()
                .filter(rule -> rule.name().equals(name))
                .map(rule -> rule.name() + "\n\nWhen:  " + rule.when() + ".\nThen:  " + rule.outcome() + ".\nWhy:   "
                        + rule.why() + "\n")
                .findFirst()
                .or(() -> entry(name)
                        .map(entry -> name + "\n\nWhen:  " + entry.when() + ".\nDo:    "
                                + entry.remedy().orElseThrow() + ".\n"));
    }

    /** The findings that are none of the verdict's: by chapter, a line {@code name | when | what to do} for each. */
    public static String beside() {
        try (InputStream text = RuleBook.class.getResourceAsStream(BESIDE)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(BESIDE + " cannot be read from the jar", e);
        }
    }
}
