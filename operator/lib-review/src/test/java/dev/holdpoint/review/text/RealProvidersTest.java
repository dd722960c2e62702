package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Plans by the real providers, with their defaults and their unknown values, made without any cloud from states that were written
 * by hand.
 */
class RealProvidersTest {
    private static final Path CASES =
            Path.of(System.getProperty("holdpoint.root"), "operator/lib-review/src/test/resources/plans/providers");

    private static final Map<String, List<Finding>> JUDGED = new HashMap<>();

    @ParameterizedTest(name = "{1}: {4}")
    @CsvFileSource(resources = "/plans/providers/expected.txt", delimiter = '|')
    void it_is_judged_by_what_it_does(String folder, String address, String rule, String severity, String what)
            throws IOException {
        CheckInput seen = DisguisedTest.read(CASES.resolve(folder));
        assertThat(seen.plan().actions()).extracting(PlannedAction::address).contains(address);
        List<Finding> grave = JUDGED
                .computeIfAbsent(folder, any -> Checks.judge(seen).findings())
                .stream()
                .filter(finding -> finding.address().equals(address) && finding.severity() != Severity.NOTE)
                .filter(finding -> finding.tier().compareTo(Tier.HIGH) >= 0)
                .toList();
        if (rule.equals("-")) {
            assertThat(grave).as(what).isEmpty();
        } else {
            assertThat(grave)
                    .as(what)
                    .extracting(finding -> finding.severity().word() + " " + finding.rule())
                    .contains(severity + " " + rule);
        }
    }
}
