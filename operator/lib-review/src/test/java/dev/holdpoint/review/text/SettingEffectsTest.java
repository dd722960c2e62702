package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings that restart a resource, lock clients out, remove rules or cannot be undone, each beside a harmless neighbour. */
class SettingEffectsTest {
    private static GuardedPlan plan() {
        return new GuardedPlan("aws_ebs_volume.other").has("aws_ebs_volume.other", "{id: vol-1}");
    }

    private static void assertReview(GuardedPlan plan, String tier, String words) {
        String review = plan.review();
        assertThat(review).contains("(tier " + tier + ")");
        if (words == null) {
            assertThat(review).doesNotContain("disruptive-update", "acts-later", "identity-widened", "adopts");
        } else {
            assertThat(review).contains(words);
        }
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_db_instance | {instance_class: small} | {instance_class: large} | normal | database restarts
        aws_db_instance | {allocated_storage: 20} | {allocated_storage: 40} | normal |
        aws_instance | {instance_type: small} | {instance_type: large} | normal | server restarts
        google_compute_instance | {machine_type: small} | {machine_type: large} | normal | server restarts
        google_sql_database_instance | {settings: [{tier: small}]} | {settings: [{tier: large}]} | normal | database restarts
        google_sql_database_instance | {settings: [{disk_size: 10}]} | {settings: [{disk_size: 20}]} | normal |
        azurerm_linux_virtual_machine | {size: small} | {size: large} | normal | server restarts
        azurerm_postgresql_flexible_server | {sku_name: small} | {sku_name: large} | normal | database restarts
        google_storage_bucket | {uniform_bucket_level_access: false} | {uniform_bucket_level_access: true} | normal | only an ACL grants
        google_storage_bucket | {ip_filter: []} | {ip_filter: [{mode: Enabled}]} | high | locked out
        google_storage_bucket | {ip_filter: []} | {ip_filter: [{mode: Disabled}]} | normal |
        azurerm_storage_account | {network_rules: [{default_action: Allow}]} | {network_rules: [{default_action: Deny}]} | high | locked out
        azurerm_storage_account | {shared_access_key_enabled: true} | {shared_access_key_enabled: false} | normal | access key
        azurerm_key_vault | {rbac_authorization_enabled: false} | {rbac_authorization_enabled: true} | high | locked out
        azurerm_key_vault | {} | {rbac_authorization_enabled: false} | normal |
        aws_s3_bucket_object_lock_configuration | {rule: [{default_retention: [{mode: COMPLIANCE, days: 1}]}]} | {rule: [{default_retention: [{mode: COMPLIANCE, days: 900}]}]} | high | days` becomes `900`, so nobody
        aws_s3_bucket_object_lock_configuration | {rule: [{default_retention: [{mode: GOVERNANCE, days: 1}]}]} | {rule: [{default_retention: [{mode: COMPLIANCE, days: 1}]}]} | high | mode` becomes `COMPLIANCE`, so nobody
        aws_s3_bucket_object_lock_configuration | {rule: [{default_retention: [{mode: GOVERNANCE, days: 1}]}]} | {rule: [{default_retention: [{mode: GOVERNANCE, days: 900}]}]} | normal |
        google_storage_bucket | {retention_policy: [{is_locked: false, retention_period: 9}]} | {retention_policy: [{is_locked: true, retention_period: 9}]} | high | nobody can ever shorten
        google_storage_bucket | {retention_policy: [{is_locked: true, retention_period: 9}]} | {retention_policy: [{is_locked: true, retention_period: 99}]} | high | can never be shortened
        google_storage_bucket | {retention_policy: [{is_locked: false, retention_period: 9}]} | {retention_policy: [{is_locked: false, retention_period: 99}]} | normal |
        google_logging_project_bucket_config | {locked: false} | {locked: true} | high | nobody can ever
        azurerm_recovery_services_vault | {immutability: Unlocked} | {immutability: Locked} | high | nobody can ever
        azurerm_recovery_services_vault | {immutability: Disabled} | {immutability: Unlocked} | normal |
        azurerm_storage_account | {immutability_policy: [{state: Unlocked}]} | {immutability_policy: [{state: UNKNOWN}]} | critical | With another value, nobody
        cloudflare_workers_script | {migrations: {deleted_classes: [Cart]}} | {migrations: {deleted_classes: [Order]}} | critical | now names `Order`
        cloudflare_workers_script | {migrations: {steps: []}} | {migrations: {steps: [{deleted_classes: [Cart]}]}} | critical | now names `Cart`
        cloudflare_workers_script | {content: a, migrations: {deleted_classes: [Cart]}} | {content: b, migrations: {deleted_classes: [Cart]}} | normal |
        """)
    void an_update_says_what_it_does(String type, String before, String after, String tier, String words) {
        assertReview(plan().updates(type + ".it", before, after), tier, words);
    }

    /** The first is the type of the resource that the setting is for, and the second the attribute that names it. */
    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_vpc | vpc_id | aws_default_security_group | tags: {} | high | removes all existing rules |
        aws_lightsail_instance | instance_name | aws_lightsail_instance_public_ports | port_info: [] | high | are closed |
        google_storage_bucket | bucket | google_storage_default_object_acl | role_entity: [] | high | Overwrites the existing permissions |
        azurerm_storage_account | storage_account_id | azurerm_storage_account_network_rules | default_action: Deny | high | locked out |
        azurerm_subnet | subnet_id | azurerm_subnet_network_security_group_association | network_security_group_id: g | normal | is blocked |
        aws_s3_bucket | bucket | aws_s3_bucket_ownership_controls | rule: [{object_ownership: BucketOwnerEnforced}] | normal | only an ACL grants |
        aws_s3_bucket | bucket | aws_s3_bucket_object_lock_configuration | rule: [{default_retention: [{mode: COMPLIANCE, years: 6}]}] | high | root user | root user
        aws_backup_vault | backup_vault_name | aws_backup_vault_lock_configuration | changeable_for_days: 3 | high | becomes permanent | becomes permanent
        aws_backup_vault | backup_vault_name | aws_backup_vault_lock_configuration | min_retention_days: 7 | normal | |
        """)
    void a_new_setting_matters_more_to_an_existing_resource(
            String target, String link, String type, String values, String tier, String words, String wordsIfNew) {
        Map<String, String> files = Map.of("main.tf", """
                resource "%1$s" "it" {}
                resource "%2$s" "it" { %3$s = %1$s.it.id }
                """.formatted(target, type, link));

        assertReview(
                plan().has(target + ".it", "{id: old}")
                        .creates(type + ".it", "{" + link + ": old, " + values + "}")
                        .written(Map.of("main.tf", ""), files),
                tier,
                words);
        assertReview(
                plan().creates(target + ".it", "{id: UNKNOWN}")
                        .creates(type + ".it", "{" + link + ": UNKNOWN, " + values + "}")
                        .written(Map.of("main.tf", ""), files),
                "normal",
                wordsIfNew);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        s3:*         | {ArnNotLike: {'aws:PrincipalArn': 'arn:aws:iam::1:role/a'}} | high | nearly everything to all but the callers
        s3:*         | {StringNotLike: {'aws:userId': 'a:*'}, Bool: {'aws:ViaAWSService': 'false'}} | high | nearly everything to all but the callers
        s3:*         | {StringNotEquals: {'aws:PrincipalArn': a, 'aws:SourceVpce': b}} | high | nearly everything from other sources
        s3:GetObject | {StringNotEquals: {'aws:PrincipalAccount': '1'}} | high | existing readers can lose access
        s3:Get*      | {} | high | to everyone, so existing readers
        s3:*         | {Bool: {'aws:SecureTransport': 'false'}} | normal |
        s3:PutObject | {StringNotEquals: {'s3:x-amz-server-side-encryption': AES256}} | normal |
        s3:DeleteBucket | {StringNotEquals: {'aws:PrincipalArn': a}} | normal |
        """)
    void a_denial_that_spares_few_is_a_lock_out(String action, String condition, String tier, String words) {
        ObjectNode policy = GuardedPlan.yaml(
                "{Statement: [{Effect: Deny, Principal: '*', Action: '%s', Resource: 'arn:aws:s3:::b/*', Condition: %s}]}"
                        .formatted(action, condition));

        assertReview(
                plan().with(
                                "aws_s3_bucket_policy.it",
                                null,
                                GuardedPlan.yaml("{bucket: b}").put("policy", policy.toString()),
                                "create"),
                tier,
                words);
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', textBlock = """
        aws_s3_bucket_server_side_encryption_configuration | {rule: [{blocked_encryption_types: [NONE]}]} | {rule: [{blocked_encryption_types: [SSE-C]}]}
        aws_opensearch_domain | {domain_endpoint_options: [{tls_security_policy: Policy-Min-TLS-1-0-2019-07}]} | {domain_endpoint_options: [{tls_security_policy: Policy-Min-TLS-1-2-2019-07}]}
        aws_cognito_user_pool | {password_policy: [{minimum_length: 8}]} | {password_policy: [{minimum_length: 14}]}
        google_storage_bucket | {encryption: []} | {encryption: [{customer_supplied_encryption_enforcement_config: [{restriction_mode: FullyRestricted}]}]}
        google_container_cluster | {security_posture_config: [{mode: DISABLED}]} | {security_posture_config: [{mode: BASIC}]}
        azurerm_storage_account | {default_to_oauth_authentication: false} | {default_to_oauth_authentication: true}
        azurerm_cosmosdb_account | {local_authentication_disabled: false} | {local_authentication_disabled: true}
        """)
    void a_guard_lets_hardening_pass_in_one_direction(String type, String weak, String strong) {
        GuardedPlan hardened = new GuardedPlan(type + ".it").updates(type + ".it", weak, strong);
        GuardedPlan weakened = new GuardedPlan(type + ".it").updates(type + ".it", strong, weak);

        assertThat(hardened.outcome(hardened.terms)).isEqualTo("NORMAL");
        assertThat(weakened.outcome(weakened.terms)).isEqualTo("HIGH");
    }

    @Test
    void a_note_does_not_make_an_attribute_routine_under_a_guard() {
        assertThat(new GuardedPlan("aws_instance.it")
                        .updates("aws_instance.it", "{user_data: a}", "{user_data: b}")
                        .review())
                .contains("guarded-update", "server restarts");
    }

    @Test
    void a_guard_on_data_covers_a_worker_whose_objects_are_deleted() {
        GuardedPlan plan = new GuardedPlan("cloudflare_workers_script.it")
                .updates("cloudflare_workers_script.it", "{id: a}", "{id: a, migrations: {deleted_classes: [Cart]}}");
        EffectivePolicy onData = new EffectivePolicy(
                true,
                List.of(new Guard("shop-data", List.of(), List.of(), Set.of(Holds.DATA))),
                plan.terms.massDestroy(),
                plan.terms.permits(),
                GuardedPlan.CATALOG);

        plan.assertNeedsLift(true);
        assertThat(plan.outcome(onData)).contains("guarded");
    }
}
