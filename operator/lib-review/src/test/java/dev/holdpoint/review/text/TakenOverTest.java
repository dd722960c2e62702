package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a new thing takes from whoever had its name or its role, though no plan shows them. */
class TakenOverTest {
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_route53_record | {"zone_id": "Z1", "name": "www.shop.example", "type": "A", "allow_overwrite": true} | Overwrites any existing record of the same name, and the plan does not show that record.
        aws_route53_record | {"zone_id": "Z1", "name": "_dmarc.shop.example", "type": "TXT", "allow_overwrite": true} | Overwrites any existing record of the same name, and the plan does not show that record.
        aws_iam_policy_attachment | {"name": "a", "policy_arn": "arn:aws:iam::aws:policy/service-role/AmazonECSTaskExecutionRolePolicy", "roles": ["new"]} | Sets all members of a role, and removes the role from everyone else.
        google_storage_bucket_iam_binding | {"bucket": "invoices", "role": "roles/storage.objectViewer", "members": ["group:a"]} | Sets all members of a role, and removes the role from everyone else.
        google_tasks_queue_iam_binding | {"name": "a", "role": "roles/x.viewer", "members": ["group:a"]} | Sets all members of a role, and removes the role from everyone else.
        """)
    void what_takes_a_name_or_a_role_from_others_is_asked_about(String type, String after, String saw) {
        assertThat(ReachRulesTest.found(type, "null", after, "{}", "{}")).containsExactly("adopts: " + saw);
    }

    /** A thing that the same plan makes has nobody yet; of a namesake in another place that is not so. */
    @ParameterizedTest(name = "{0} {3}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        google_storage_bucket | {"name": "fresh"} | google_storage_bucket_iam_binding | {"bucket": "fresh", "role": "r", "members": ["user:a"]} | bucket | google_storage_bucket.new.name | false
        google_storage_bucket | {"name": "fresh"} | google_storage_bucket_iam_binding | {"bucket": "invoices", "role": "r", "members": ["user:a"]} | role | google_storage_bucket.new.name | true
        google_cloud_run_v2_service | {"name": "web"} | google_cloud_run_v2_service_iam_binding | {"name": "web", "role": "r", "members": ["user:a"]} | name | google_cloud_run_v2_service.new.name | false
        google_cloud_run_v2_service | {"name": "web"} | google_cloud_run_v2_service_iam_binding | {"name": "web", "role": "r", "members": ["user:a"]} | role | var.role | true
        google_cloud_run_v2_service | {"name": "web"} | google_cloud_run_v2_service_iam_binding | {"name": "shop", "location": "web", "role": "r", "members": ["user:a"]} | location | google_cloud_run_v2_service.new.name | true
        aws_iam_policy | {"name": "fresh"} | aws_iam_policy_attachment | {"name": "fresh", "policy_arn": "arn:aws:iam::aws:policy/job-function/Billing", "roles": ["a"]} | name | aws_iam_policy.new.name | true
        aws_acm_certificate | {"domain_name": "a"} | aws_route53_record | {"zone_id": "Z1", "name": null, "type": "CNAME", "allow_overwrite": true} | name | each.value.name | false
        aws_acm_certificate | {"domain_name": "a"} | aws_route53_record | {"zone_id": "Z1", "name": null, "type": "CNAME", "allow_overwrite": true} | name | terraform_data.www.output | true
        aws_acm_certificate | {"domain_name": "a"} | aws_route53_record | {"zone_id": "Z1", "name": null, "type": "A", "allow_overwrite": true} | name | each.value.name | true
        aws_sqs_queue | {"name": "a"} | aws_route53_record | {"zone_id": "Z1", "name": null, "type": "CNAME", "allow_overwrite": true} | name | each.value.name | true
        """)
    void what_belongs_to_something_new_takes_nothing_from_others(
            String other, String made, String type, String after, String attribute, String named, boolean asked) {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "OTHER.new", "mode": "managed", "type": "OTHER", "name": "new", "provider_name": "p",
                  "change": {"actions": ["create"], "before": null, "after": MADE, "after_unknown": {"id": true, "arn": true}}},
                 {"address": "TYPE.x", "mode": "managed", "type": "TYPE", "name": "x", "provider_name": "p",
                  "change": {"actions": ["create"], "before": null, "after": AFTER, "after_unknown": UNKNOWN}}],
                 "configuration": {"root_module": {"resources": [{"address": "TYPE.x", "mode": "managed", "type": "TYPE",
                  "expressions": {"ATTRIBUTE": {"references": ["NAMED"]}}}]}}}""".replace("OTHER", other)
                .replace("MADE", made)
                .replace("TYPE", type)
                .replace("AFTER", after)
                .replace("UNKNOWN", after.contains("\"name\": null") ? "{\"name\": true}" : "{}")
                .replace("ATTRIBUTE", attribute)
                .replace("NAMED", named);
        assertThat(Corpus.model(json.getBytes(StandardCharsets.UTF_8), Optional.empty()).verdict().findings().stream()
                        .filter(finding -> finding.severity() != Severity.NOTE)
                        .map(Finding::rule))
                .filteredOn(rule -> rule.equals("adopts"))
                .hasSize(asked ? 1 : 0);
    }

    /** Providers fill in that they do not; who leaves it to the apply may mean that they do. */
    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void whether_it_writes_over_is_not_hidden_in_what_is_not_known_yet(boolean written, int asked) {
        assertThat(ReachRulesTest.found(
                        "aws_route53_record",
                        "null",
                        "{\"zone_id\": \"Z1\", \"name\": \"www.shop.example\", \"type\": \"A\"}",
                        "{\"allow_overwrite\": true}",
                        written ? "{\"allow_overwrite\": {}}" : "{\"name\": {}}"))
                .hasSize(asked);
    }

    /** By such records a domain is proven to be somebody's, and nobody visits them. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        {"zone_id": "Z1", "name": "_ab12.shop.example", "type": "CNAME", "allow_overwrite": true}
        {"zone_id": "Z1", "name": "www.shop.example", "type": "A", "allow_overwrite": false}
        """)
    void the_proof_of_a_certificate_is_not(String after) {
        assertThat(ReachRulesTest.found("aws_route53_record", "null", after, "{}", "{}"))
                .isEmpty();
    }
}
