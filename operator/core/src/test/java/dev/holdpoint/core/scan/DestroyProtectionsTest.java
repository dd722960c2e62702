package dev.holdpoint.core.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.Tree;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DestroyProtectionsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | var.stage == "prod" |
            true  | var.stage == "prod" | var.stage == "test"
            true  | var.stage == "prod" | var.unset
            true  | var.unset           |
            true  | var.unset           | !var.unset
            false | var.unset           | var.unset
            false | var.unset           | true
            false | var.stage == "test" |
            false | true                | contains(["prod", "test"], var.stage)
            """)
    void an_expression_that_may_be_true_is_a_protection(boolean lowered, String before, String after) {
        assertThat(between(Scans.tree("main.tf", module(before)), Scans.tree("main.tf", module(after))))
                .isEqualTo(lowered ? List.of(new QuietChange.Unprotected("db.orders")) : List.of());
    }

    @Test
    void a_value_that_flows_into_it_can_lower_it() {
        String call = "module \"m\" {\n source = \"./m\"\n for_each = { a = \"prod\" }\n stage = each.value\n}\n";
        String called = module("var.stage == \"prod\"");

        assertThat(between(
                        Scans.tree("main.tf", call, "m/main.tf", called),
                        Scans.tree("main.tf", call.replace("prod", "test"), "m/main.tf", called)))
                .containsExactly(new QuietChange.Unprotected("module.m.db.orders"));
    }

    private static String module(String condition) {
        return "variable \"stage\" { default = \"prod\" }\nvariable \"unset\" {}\nresource \"db\" \"orders\" {\n"
                + (condition == null ? "" : "lifecycle { prevent_destroy = " + condition + " }\n") + "}\n";
    }

    private static List<QuietChange> between(Tree before, Tree after) {
        return QuietChanges.between(before, after, new Loading("", true, Scans.NO_JSON, SharedModules.none("")));
    }
}
