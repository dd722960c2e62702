package dev.holdpoint.review.cel;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.api.OwnRule;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.RuleOutcome;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.CustomFinding;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.engine.PlanJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules of a company's own: what cannot be known, or cannot be read, is never a yes. */
class CelRulesTest {
    private static final String AFTER =
            "{\"region\": \"eu-west-1\", \"size\": 3, \"share\": 0.5, \"off\": false, \"none\": null, \"blocks\": [{\"open\": false}],"
                    + " \"ports\": [80, 443], \"tags\": {\"team\": \"shop\"}}";

    private static CheckInput plan(String after, String unknown) {
        String json = """
            {"format_version": "1.2", "terraform_version": "1.11.4", "complete": true, "applyable": true, "errored": false,
             "resource_changes": [{"address": "aws_instance.a", "mode": "managed", "type": "aws_instance", "name": "a",
              "provider_name": "registry.terraform.io/hashicorp/aws",
              "change": {"actions": ["create"], "before": null, "after": %s, "after_unknown": %s,
               "before_sensitive": false, "after_sensitive": {}}}]}
            """.formatted(after, unknown);
        if (PlanJson.read(json.getBytes(StandardCharsets.UTF_8)) instanceof PlanReading.Sound(var plan)) {
            return CheckInput.of(
                    plan,
                    new EffectivePolicy(
                            true,
                            List.of(),
                            EffectivePolicy.MassDestroy.DEFAULT,
                            EffectivePolicy.Permits.NONE,
                            CatalogFiles.load()));
        }
        throw new AssertionError(PlanJson.read(json.getBytes(StandardCharsets.UTF_8)));
    }

    private static PolicySpec policy(String when) {
        OwnRule rule = new OwnRule();
        rule.name = "house";
        rule.when = when;
        rule.outcome = RuleOutcome.Ask;
        rule.tier = TierName.High;
        rule.message = "Not here.";
        PolicySpec policy = new PolicySpec();
        policy.rules = List.of(rule);
        return policy;
    }

    private static List<CustomFinding> judge(String when, String unknown) {
        return new CelRules().judge(List.of(policy(when)), plan(AFTER, unknown));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "resource.after.region == 'eu-west-1' | true",
                "resource.after.region.startsWith('us-') | false",
                "resource.after.size > 2 && resource.after.share < 1 | true",
                "resource.after.size == 3.0 | true",
                "resource.after.off | false",
                "has(resource.after.none) | false",
                "resource.importing | false",
                "443 in resource.after.ports | true",
                "resource.after.ports.exists(port, port < 80) | false",
                "'owner' in resource.after.tags | false",
                "has(resource.after.other) | false",
                "resource.after.?other.orValue('') == '' | true",
                "resource.effect == 'create' && resource.type == 'aws_instance' | true",
                "has(resource.before.region) | false",
                "'compute' in resource.holds && production | true",
            })
    void a_rule_sees_the_thing_as_the_plan_has_it(String when, boolean fires) {
        assertThat(judge(when, "{}")).as(when).hasSize(fires ? 1 : 0);
    }

    /** A plan that hides a value behind another resource must not get around the rule. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "resource.after.region == 'us-east-1' | {\"region\": true} | true",
                "resource.after.region.startsWith('us-') | {\"region\": true} | true",
                "!(resource.after.region in ['eu-west-1']) | {\"region\": true} | true",
                "resource.type == 'aws_vpc' && resource.after.region == 'us-east-1' | {\"region\": true} | false",
                "resource.after.size > 4 | {\"region\": true} | false",
                "22 in resource.after.ports | {\"ports\": [false, true]} | true",
                "resource.after.ports.exists(port, port == 22) | {\"ports\": [false, true]} | true",
                "resource.after.blocks[0].open == true | {\"blocks\": [{\"open\": true}]} | true",
                "resource.after.blocks[0].open == true | {\"blocks\": [{\"other\": true}]} | true",
                "resource.after.tags.exists(key, key == 'x') | {\"tags\": true} | true",
                "resource.after.tags.exists(key, resource.after.tags[key] == 'x') | {\"tags\": {\"team\": true}} | true",
                "resource.after.exists(key, resource.after[key] == 'x') | {\"region\": true} | true",
            })
    void what_is_known_only_after_apply_may_be_anything(String when, String unknown, boolean fires) {
        List<CustomFinding> found = judge(when, unknown);
        assertThat(found).as(when).hasSize(fires ? 1 : 0);
        assertThat(found).allSatisfy(one -> assertThat(one.saw()).contains("only after apply"));
    }

    @Test
    void a_rule_that_fails_on_a_thing_counts_as_true_and_says_what_to_write() {
        assertThat(judge("resource.after.other == 'x'", "{}"))
                .singleElement()
                .satisfies(one -> assertThat(one.saw())
                        .startsWith("Not here. (The rule fails")
                        .contains("has(…)"));
        assertThat(judge("resource.after.region", "{}"))
                .as("a text is no answer")
                .hasSize(1);
        assertThat(judge("resource.after.none == false", "{}"))
                .as("what nobody set is not on the safe side")
                .hasSize(1);
    }

    @Test
    void a_rule_that_cannot_be_read_refuses_and_says_where() {
        PolicySpec policy = policy("resource.after.region ==");
        assertThat(new CelRules().problem(policy))
                .hasValueSatisfying(why -> assertThat(why).contains("house", "1:25"));
        CheckInput seen = plan(AFTER, "{}");
        assertThat(Checks.judge(seen.ruled(new CelRules().judge(List.of(policy), seen))))
                .isInstanceOf(Verdict.Refused.class);
        assertThat(new CelRules().problem(policy("1 + 1"))).isPresent();
        assertThat(new CelRules().problem(policy("resource.type.matches('^(?!aws_)')")))
                .as("a pattern that is only read when it is used")
                .isPresent();
        assertThat(new CelRules().problem(policy("true"))).isEmpty();
    }

    @Test
    void a_loop_in_a_loop_ends() {
        String loop = "resource.after.ports.exists(a, ";
        String when = loop.repeat(20) + "false" + ")".repeat(20);
        assertThat(judge(when, "{}")).hasSize(1);
    }

    /** What stands in the documentation is what people copy. */
    @Test
    void the_examples_in_the_documentation_do_what_they_say() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("holdpoint.root"), "docs/policy/custom-rules.md"));
        String yaml = page.substring(page.indexOf("```yaml\n") + 8, page.indexOf("```\n\n|"));
        PolicySpec policy =
                new YAMLMapper().treeToValue(new YAMLMapper().readTree(yaml).path("spec"), PolicySpec.class);
        CelRules rules = new CelRules();
        assertThat(rules.problem(policy)).isEmpty();
        assertThat(rules.judge(
                        List.of(policy),
                        plan("{\"region\": \"us-east-1\", \"instance_type\": \"m7i.24xlarge\", \"tags\": {}}", "{}")))
                .extracting(CustomFinding::rule)
                .containsExactly("only-in-europe", "large-machines", "owner");
        assertThat(rules.judge(
                        List.of(policy),
                        plan(
                                "{\"region\": \"eu-west-1\", \"instance_type\": \"m7i.large\", \"tags\": {\"owner\": \"a\"}}",
                                "{}")))
                .isEmpty();
    }
}
