package dev.holdpoint.core.verdict.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Program;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.Edition;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnchangedProgramTest {
    private static final String ADDRESS = "module.lambda.data.external.archive";
    private static final List<ScanFinding> UNCHANGED = List.of(ScanFinding.BASELINE_UNCHANGED);

    private final Cases cases = new Cases()
            .program(new Program(ADDRESS, Program.Kind.EXTERNAL, "external"))
            .with("server.a", "server", Effect.CREATE);

    private CheckInput seen(Edition edition, List<ScanFinding> scan) {
        return CheckInput.of(cases.seen().plan(), cases.seen().terms().withEdition(edition))
                .after(List.of())
                .scanned(scan);
    }

    private List<String> findings(Edition edition, List<ScanFinding> scan) {
        return Checks.judge(seen(edition, scan)).findings().stream()
                .map(it -> it.severity().word() + " " + it.rule())
                .toList();
    }

    @Test
    void it_is_a_note_only_with_the_permit_the_edition_and_the_baseline() {
        assertThat(findings(Edition.SECOND, UNCHANGED)).containsExactly("refuse code-runs");
        cases.permitting();
        assertThat(findings(Edition.FIRST, UNCHANGED)).containsExactly("ask code-runs");
        assertThat(findings(Edition.SECOND, List.of())).containsExactly("ask code-runs");
        assertThat(findings(Edition.SECOND, UNCHANGED)).containsExactly("note code-runs");
    }

    @Test
    void an_instance_that_is_read_during_the_apply_still_requires_approval() {
        cases.permitting().with("module.lambda[\"a\"].data.external.archive[0]", "external", Effect.READ);

        assertThat(findings(Edition.SECOND, UNCHANGED))
                .contains("ask code-runs")
                .doesNotContain("note code-runs");
    }

    @Test
    void a_provisioner_of_the_baseline_still_requires_approval() {
        cases.permitting().program(new Program("server.a", Program.Kind.PROVISIONER, "local-exec"));

        assertThat(findings(Edition.SECOND, UNCHANGED)).containsExactly("ask code-runs", "note code-runs");
    }

    @Test
    void no_auto_approval_rule_covers_the_note() {
        cases.permitting();
        CheckInput seen = seen(Edition.SECOND, UNCHANGED);
        AutoApprovalRule rule =
                new AutoApprovalRule("servers", Set.of("server"), Set.of(Effect.CREATE), Set.of(), List.of(), 5);

        assertThat(rule.objection(seen, Checks.judge(seen)))
                .contains("the rule code-runs has a finding, which takes precedence");
    }
}
