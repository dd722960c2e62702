package dev.holdpoint.cli.propose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.FindingStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeclaringCommandTest {
    private static final List<String> TYPED =
            List.of("propose", "--expect", "update=1", "--title", "Drop $it", "--new", "--expect=create=1");

    private static FindingStatus refusal(String rule) {
        FindingStatus finding = new FindingStatus();
        finding.rule = rule;
        finding.severity = "refuse";
        finding.remedy = List.of("Propose the change again with `--expect update=2 --expect delete=1`.");
        return finding;
    }

    @Test
    void the_declaration_replaces_an_earlier_one() {
        assertThat(DeclaringCommand.of(TYPED, List.of(refusal("undeclared-effect"))))
                .contains("holdpoint propose --title 'Drop $it' --expect update=2 --expect delete=1");
    }

    /** One declaration covers all stacks of a proposal. */
    @Test
    void the_flags_of_one_stack_are_not_offered_if_another_undoes_an_emergency() {
        FindingStatus emergency = new FindingStatus();
        emergency.rule = "emergency-undone";
        emergency.severity = "ask";

        assertThat(DeclaringCommand.of(TYPED, List.of(refusal("undeclared-effect"), emergency)))
                .isEmpty();
    }

    @Test
    void no_command_is_offered_that_would_be_refused_again() {
        assertThat(DeclaringCommand.of(TYPED, List.of(refusal("undeclared-effect"), refusal("guarded"))))
                .isEmpty();
    }
}
