package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;

/** Adds the static scan's findings to the verdict. */
final class Scanned implements Check {
    static final Rule RULE = new Rule(
            "scan",
            Rule.Group.ATTENTION,
            "the static scan of the configuration has a finding; it keeps the scan's own rule name",
            "refuse, ask or note, as the scan decides",
            "The scan checks what a configuration would run or read before anyone has seen its plan.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        return seen.scan().stream()
                .filter(found -> !found.rule().equals(ScanFinding.CREDENTIAL))
                .filter(found -> !found.equals(ScanFinding.BASELINE_UNCHANGED))
                .map(found -> new Finding(
                        found.rule(),
                        severity(found),
                        Tier.HIGH,
                        found.place(),
                        "",
                        "",
                        found.saw(),
                        RULE.why(),
                        List.of(found.remedy()),
                        severity(found) == Severity.REFUSE ? "requester" : "approvers"))
                .toList();
    }

    private static Severity severity(ScanFinding found) {
        return switch (found.weight()) {
            case REFUSE -> Severity.REFUSE;
            case ASK -> Severity.ASK;
            case NOTE -> Severity.NOTE;
        };
    }
}
