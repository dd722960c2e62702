package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.engine.PlanJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is retired or made anew every week in production must be something that people can approve; and nothing beside it. */
class RetiredTest {
    private static final EffectivePolicy TERMS = new EffectivePolicy(
            true, List.of(), EffectivePolicy.MassDestroy.DEFAULT, EffectivePolicy.Permits.NONE, CatalogFiles.load());
    private static final String BALANCER = "arn:aws:elasticloadbalancing:eu-west-1:1:loadbalancer/app/old/50dc";

    private final List<String> changes = new ArrayList<>(IntStream.range(0, 50)
            .mapToObj(i -> change("aws_ssm_parameter", "still" + i, "[\"no-op\"]", "{}", "{}", "{}", "[]"))
            .toList());

    private static String change(
            String type, String name, String actions, String before, String after, String unknown, String causes) {
        return """
                {"address": "%s.%s", "mode": "managed", "type": "%s", "name": "%s", "provider_name": "p",
                 "action_reason": "delete_because_no_resource_config", "change": {"actions": %s, "before": %s, "after": %s,
                 "after_unknown": %s, "replace_paths": %s}}""".formatted(type, name, type, name, actions, before, after, unknown, causes);
    }

    private RetiredTest gone(String type, String before) {
        changes.add(change(type, "x" + changes.size(), "[\"delete\"]", before, "null", "{}", "[]"));
        return this;
    }

    /** @param unknown the attribute that makes it another thing, and is known only after apply */
    private RetiredTest anew(String type, String before, String unknown) {
        changes.add(change(
                type,
                "x" + changes.size(),
                "[\"delete\", \"create\"]",
                before,
                "{}",
                "{\"id\": true, \"arn\": true, \"" + unknown + "\": true}",
                "[[\"" + unknown + "\"]]"));
        return this;
    }

    private Verdict judged() {
        String json =
                "{\"format_version\": \"1.2\", \"terraform_version\": \"1.11.4\", \"errored\": false, \"resource_changes\": ["
                        + String.join(", ", changes) + "]}";
        if (!(PlanJson.read(json.getBytes(StandardCharsets.UTF_8)) instanceof PlanReading.Sound(var plan))) {
            throw new AssertionError("not a plan: " + json);
        }
        return Checks.judge(CheckInput.of(plan, TERMS));
    }

    private String refused() {
        return judged().findings().stream()
                .filter(finding -> finding.severity() == Severity.REFUSE)
                .map(Finding::rule)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static String server(int i) {
        return "{\"id\": \"i-0123456789abcde%02d\", \"ami\": \"ami-a\"}".formatted(i);
    }

    private static String target(int i) {
        return "{\"target_group_arn\": \"arn:tg\", \"target_id\": \"i-0123456789abcde%02d\"}".formatted(i);
    }

    @Test
    void a_firewall_ends_with_what_it_stood_before() {
        Verdict verdict = gone("aws_lb", "{\"arn\": \"" + BALANCER + "\", \"internal\": false}")
                .gone("aws_wafv2_web_acl_association", "{\"resource_arn\": \"" + BALANCER + "\"}")
                .gone("azurerm_subnet", "{\"id\": \"/vnet/subnets/old\", \"name\": \"old\"}")
                .gone("azurerm_subnet_network_security_group_association", "{\"subnet_id\": \"/vnet/subnets/old\"}")
                .judged();
        assertThat(verdict).isInstanceOf(Verdict.Humans.class);
        assertThat(verdict.tier()).isEqualTo(Tier.HIGH);
        // Its traffic may go to another one from then on, which has none.
        assertThat(verdict.findings())
                .filteredOn(finding -> finding.rule().equals("protection-lowered"))
                .hasSize(2);
    }

    /** It comes back with another name, and with nothing before it. */
    @Test
    void what_comes_back_without_its_firewall_is_refused() {
        assertThat(anew("aws_lb", "{\"arn\": \"" + BALANCER + "\", \"name\": \"old\"}", "name")
                        .gone("aws_wafv2_web_acl_association", "{\"resource_arn\": \"" + BALANCER + "\"}")
                        .refused())
                .isEqualTo("unprotect-and-destroy");
    }

    /** Two steps are what such a protection is for, whether the other rule refuses as well or not. */
    @Test
    void what_holds_data_does_not_go_with_its_protection() {
        assertThat(gone("aws_s3_bucket", "{\"id\": \"orders\", \"bucket\": \"orders\"}")
                        .gone("aws_s3_bucket_object_lock_configuration", "{\"bucket\": \"orders\"}")
                        .refused())
                .isEqualTo("stateful-destroy unprotect-and-destroy");
    }

    @Test
    void servers_get_their_next_image_with_their_places_behind_the_load_balancer() {
        for (int i = 0; i < 5; i++) {
            anew("aws_instance", server(i), "ami").anew("aws_lb_target_group_attachment", target(i), "target_id");
        }
        assertThat(refused()).isEmpty();
        assertThat(anew("aws_instance", server(5), "ami").refused()).isEqualTo("mass-destroy");
        assertThat(remedy())
                .as("nobody wants to be rid of them")
                .contains("in batches", "at most 5 in each", "`massDestroy`")
                .doesNotContain("delete their blocks");
        assertThat(gone("aws_instance", server(6)).remedy()).contains("delete their blocks");
    }

    private String remedy() {
        return judged().findings().stream()
                .filter(finding -> finding.rule().equals("mass-destroy"))
                .flatMap(finding -> finding.remedy().stream())
                .collect(Collectors.joining(" "));
    }

    @Test
    void a_policy_or_a_role_gets_another_name_with_its_attachments() {
        anew("aws_iam_policy", "{\"arn\": \"arn:aws:iam::1:policy/a\", \"name\": \"a\"}", "name")
                .anew("aws_iam_role", "{\"id\": \"app\", \"name\": \"app\"}", "name");
        for (int i = 0; i < 6; i++) {
            anew("aws_iam_role_policy_attachment", "{\"policy_arn\": \"arn:aws:iam::1:policy/a\"}", "policy_arn")
                    .anew("aws_iam_role_policy_attachment", "{\"role\": \"app\"}", "role");
        }
        assertThat(refused()).isEmpty();
    }

    /** Everything that stands behind the load balancer would be taken out, and nothing of it was made anew. */
    @Test
    void attachments_that_move_away_from_what_stays_count() {
        for (int i = 0; i < 6; i++) {
            anew("aws_lb_target_group_attachment", target(i), "target_id");
        }
        assertThat(refused()).isEqualTo("mass-destroy");
    }

    /** A namesake of another service is made anew, and the role stays. */
    @Test
    void a_namesake_takes_no_attachments_along() {
        anew("aws_sns_topic", "{\"arn\": \"arn:aws:sns:a:1:app\", \"name\": \"app\"}", "name");
        for (int i = 0; i < 6; i++) {
            anew("aws_iam_role_policy_attachment", "{\"role\": \"app\"}", "role");
        }
        assertThat(refused()).isEqualTo("mass-destroy");
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_acm_certificate | {"domain_name": "a.example.com", "type": "AMAZON_ISSUED"} | ~~
        aws_acm_certificate | {"domain_name": "a.example.com", "type": "IMPORTED"} | stateful-destroy
        gitlab_project_variable | {"key": "LOG_LEVEL", "value": "info", "masked": false, "protected": false, "variable_type": "env_var"} | ~~
        gitlab_project_variable | {"key": "TOKEN", "masked": true, "protected": false, "variable_type": "env_var"} | stateful-destroy
        gitlab_project_variable | {"key": "TOKEN", "masked": false, "protected": true, "variable_type": "env_var"} | stateful-destroy
        gitlab_group_variable | {"key": "SSH_KEY", "masked": false, "protected": false, "variable_type": "file"} | stateful-destroy
        github_actions_secret | {"secret_name": "HEROKU_TOKEN"} | stateful-destroy
        tls_private_key | {"algorithm": "RSA"} | stateful-destroy
        aws_glue_catalog_table | {"name": "clicks", "table_type": "EXTERNAL_TABLE"} | ~~
        aws_glue_catalog_table | {"name": "clicks", "table_type": "MANAGED_TABLE"} | stateful-destroy
        aws_glue_catalog_table | {"name": "clicks", "table_type": null} | stateful-destroy
        aws_dms_endpoint | {"endpoint_id": "old"} | ~~
        """)
    void what_can_be_had_again_may_go(String type, String before, String rules) {
        assertThat(gone(type, before).refused()).isEqualTo(rules);
        assertThat(judged().tier()).isGreaterThanOrEqualTo(Tier.HIGH);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        tls_private_key | {"algorithm": "RSA"} | algorithm | HIGH
        aws_acm_certificate | {"domain_name": "a", "type": "IMPORTED"} | validation_method | NORMAL
        """)
    void keys_and_certificates_are_renewed(String type, String before, String cause, Tier tier) {
        assertThat(anew(type, before, cause).refused()).isEmpty();
        assertThat(judged().tier()).isEqualTo(tier);
    }
}
