package dev.holdpoint.core.verdict.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Intent;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplaceRequestedTest {
    private static final Effect REPLACE = Effect.REPLACE_DESTROY_FIRST;

    @Test
    void a_requested_replacement_is_declared_and_keeps_its_tier() {
        Verdict verdict = judge(new Cases().with("server.a", "server", REPLACE), "server.a");

        assertThat(rules(verdict)).containsExactly("ask destroy", "note replace-requested");
        assertThat(verdict.tier()).isEqualTo(Tier.HIGH);
    }

    @Test
    void guards_and_stored_data_still_refuse_it() {
        assertThat(rules(judge(new Cases().guarded("server.a").with("server.a", "server", REPLACE), "server.a")))
                .contains("refuse guarded");
        assertThat(rules(judge(new Cases().with("db.a", "db", REPLACE), "db.a")))
                .contains("refuse stateful-destroy");
    }

    @Test
    void a_replacement_that_follows_from_it_is_not_declared() {
        Cases plan = new Cases().with("server.a", "server", REPLACE).with("server.b", "server", REPLACE);

        assertThat(judge(plan, "server.a").findings())
                .filteredOn(finding -> finding.rule().equals("undeclared-effect"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.address()).isEqualTo("server.b"));
    }

    @Test
    void it_uses_up_no_declared_effect() {
        Intent intent = new Intent(false, List.of(new Intent.Allowance(Intent.Kind.REPLACE, "", 1)))
                .replacing(List.of("server.a", "task.a"));
        Cases plan = new Cases()
                .with("server.a", "server", REPLACE)
                .with("task.a", "task", REPLACE)
                .with("server.b", "server", REPLACE);

        assertThat(rules(Checks.judge(plan.seen().declaring(Optional.of(intent)))))
                .doesNotContain("refuse undeclared-effect");
    }

    @Test
    void a_tainted_resource_needs_no_declaration_and_stored_data_still_refuses_it() {
        assertThat(rules(judgeTainted("server"))).containsExactly("ask destroy");
        assertThat(rules(judgeTainted("db"))).contains("refuse stateful-destroy");
    }

    private static Verdict judgeTainted(String type) {
        Cases plan = new Cases()
                .with(new PlannedAction(
                        type + ".a",
                        Optional.empty(),
                        PlannedAction.Mode.MANAGED,
                        type,
                        "p",
                        REPLACE,
                        false,
                        "replace_because_tainted",
                        Value.nothing(),
                        Value.nothing(),
                        List.of()));
        return Checks.judge(plan.seen().declaring(Optional.of(Intent.nothing())));
    }

    @Test
    void it_does_not_declare_a_delete() {
        assertThat(rules(judge(new Cases().with("server.a", "server", Effect.DELETE), "server.a")))
                .contains("refuse undeclared-effect", "refuse replace-requested");
    }

    @Test
    void a_plan_that_leaves_the_resource_alone_is_refused() {
        assertThat(rules(judge(new Cases(), "server.still0"))).containsExactly("refuse replace-requested");
    }

    @Test
    void a_resource_that_is_missing_is_created() {
        assertThat(rules(judge(new Cases().with("server.a", "server", Effect.CREATE), "server.a")))
                .containsExactly("note replace-requested");
    }

    private static Verdict judge(Cases plan, String address) {
        return Checks.judge(plan.seen().declaring(Optional.of(Intent.nothing().replacing(List.of(address)))));
    }

    private static List<String> rules(Verdict verdict) {
        return verdict.findings().stream()
                .map(finding -> finding.severity().word() + " " + finding.rule())
                .toList();
    }
}
