package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.StateFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One new security group in a list hides the whole list until apply, and with it the open one beside it. */
class JoinedGroupsTest {
    private static final String LIST = "vpc_security_group_ids";
    private static final String BOTH = "[aws_security_group.new.id, aws_security_group.other.id]";

    /** The database is in {@code sg-db}; {@code sg-web} lets everybody in, as it always did. */
    private static CheckInput plan(String actions, String id, String more) {
        return WrittenNamesTest.read(json(actions, id, more));
    }

    private static String json(String actions, String id, String more) {
        String rules = id.equals("sg-web")
                ? "[{\"from_port\": 0, \"to_port\": 0, \"protocol\": \"-1\", \"cidr_blocks\": [\"0.0.0.0/0\"]}]"
                : "[]";
        return """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "aws_security_group.new", "mode": "managed", "type": "aws_security_group",
                  "change": {"actions": ["create"], "before": null, "after": {"ingress": []}, "after_unknown": {"id": true}}},
                 {"address": "aws_security_group.other", "mode": "managed", "type": "aws_security_group", MORE
                  "change": {"actions": ACTIONS, "before": OTHER, "after": OTHER}},
                 {"address": "aws_db_instance.x", "mode": "managed", "type": "aws_db_instance",
                  "change": {"actions": ["update"], "before": {"LIST": ["sg-db"]}, "after": {}, "after_unknown": {"LIST": true}}}],
                 "configuration": {"root_module": {"resources": [{"address": "aws_db_instance.x", "mode": "managed",
                  "type": "aws_db_instance", "expressions": {"LIST": {"references": ["aws_security_group.new.id"]}}}]}}}""".replace("MORE", more)
                .replace("ACTIONS", actions)
                .replace("OTHER", "{\"id\": \"" + id + "\", \"ingress\": " + rules + "}")
                .replace("LIST", LIST);
    }

    private static CheckInput registered(CheckInput seen, String id) {
        String address = "aws_security_group.other";
        Map<String, ResourceIdentity> resources = Map.of(address, new ResourceIdentity("aws_security_group", id, ""));
        RegisteredState state = new RegisteredState("ours", 1, Set.of(address), resources, Map.of(), Set.of());
        return seen.on(new StateFacts.At(state, true), Optional.empty());
    }

    private static List<Finding> exposures(CheckInput seen) {
        return Checks.judge(seen).findings().stream()
                .filter(finding -> finding.rule().equals("network-exposure"))
                .toList();
    }

    private static List<Finding> exposures(CheckInput seen, String expression) {
        return exposures(WrittenNamesTest.written(seen, "aws_db_instance", LIST, expression));
    }

    private static void assertAsked(List<Finding> found, boolean asked) {
        assertThat(found).hasSize(asked ? 1 : 0).allSatisfy(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.ASK);
            assertThat(finding.address()).isEqualTo("aws_db_instance.x");
            assertThat(finding.saw()).startsWith("It joins another security group by `" + LIST + "`");
        });
    }

    @ParameterizedTest(name = "{0} of {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        ["no-op"] | sg-web | true
        ["update"] | sg-web | true
        ["create", "delete"] | sg-web | true
        ["no-op"] | sg-db | false
        ["update"] | sg-db | false
        ["create", "delete"] | sg-db | false
        """)
    void beside_a_new_group_may_stand_only_one_that_it_was_in(String actions, String id, boolean asked) {
        assertAsked(exposures(registered(plan(actions, id, ""), id), BOTH), asked);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        [aws_security_group.new.id] | false
        [aws_security_group.new.id, "sg-web"] | true
        [aws_security_group.new.id, aws_security_group.unlisted.id] | true
        [aws_security_group.new.description] | true
        """)
    void what_the_plan_does_not_make_can_be_any_group(String expression, boolean asked) {
        assertAsked(exposures(plan("[\"no-op\"]", "sg-web", ""), expression), asked);
    }

    @Test
    void a_new_replica_may_join_the_new_group_alone() {
        CheckInput replica = WrittenNamesTest.read(json("[\"update\"]", "sg-db", "")
                .replace(
                        "[\"update\"], \"before\": {\"" + LIST + "\": [\"sg-db\"]}, \"after\": {}",
                        "[\"create\"], \"before\": null, \"after\": {\"replicate_source_db\": \"orders\"}"));
        assertThat(exposures(replica, "[aws_security_group.new.id]")).isEmpty();
        assertThat(exposures(replica, BOTH))
                .singleElement()
                .extracting(Finding::saw)
                .asString()
                .contains("does not create");
    }

    @Test
    void a_group_that_moved_is_not_the_one_that_stood_at_its_address() {
        CheckInput moved = plan("[\"no-op\"]", "sg-web", "\"previous_address\": \"aws_security_group.web\",");
        assertAsked(exposures(registered(moved, "sg-db"), BOTH), true);
    }

    @Test
    void without_the_state_nobody_knows_which_group_stays_as_it_is() {
        assertAsked(exposures(plan("[\"no-op\"]", "sg-db", ""), BOTH), true);
    }

    @Test
    void without_the_tree_the_verdict_says_where_it_took_the_plans_word() {
        assertThat(exposures(plan("[\"no-op\"]", "sg-web", ""))).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.NOTE);
            assertThat(finding.address()).isEqualTo("aws_db_instance.x");
            assertThat(finding.saw()).startsWith("Not checked:").contains(LIST);
        });
    }
}
