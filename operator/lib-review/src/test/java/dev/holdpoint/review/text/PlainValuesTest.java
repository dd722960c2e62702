package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings and names that only look like credentials are shown, and their dangerous neighbours are not. */
class PlainValuesTest {
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
        aws_cognito_user_pool_client | {token_validity_units: [{refresh_token: VALUE}]}               | days     | true
        aws_cognito_user_pool_client | {token_validity_units: [{refresh_token: VALUE}]}               | hunter   | false
        aws_elasticache_user         | {auth_token_update_strategy: VALUE}                            | ROTATE   | true
        aws_elasticache_user         | {auth_token: VALUE}                                            | ROTATE   | false
        google_sql_database_instance | {password_validation_policy: [{complexity: VALUE}]}            | COMPLEXITY_DEFAULT | true
        google_sql_database_instance | {password_validation_policy: [{password_change_interval: VALUE}]} | 3600s | true
        azurerm_key_vault_access_policy | {secret_permissions: [Get, VALUE]}                          | Recover  | true
        azurerm_key_vault_access_policy | {secret_permissions: [Get, VALUE]}                          | hunter22 | false
        acme_app                     | {password_mode: VALUE}                                         | xK9mQ2vL | false
        acme_app                     | {password_options: [{words: [VALUE]}]}                         | hunter   | false
        acme_app                     | {secret_config: {VALUE: true}}                                 | hunter   | false
        aws_iam_role                 | {name: VALUE}                     | Deploy-Role-20261102091544731200000001  | true
        aws_iam_role                 | {description: VALUE}              | xK9mQ2vLp7Rt4WzB-20261102091544731200000001 | false
        google_storage_bucket        | {name: VALUE}                     | shop-exports-9f86d081884c7d65           | true
        google_storage_bucket        | {name: b, labels: {key: VALUE}}   | shop-exports-9f86d081884c7d65           | false
        google_storage_bucket_object | {name: VALUE}                     | shop-exports-9f86d081884c7d65           | false
        azurerm_storage_account      | {name: VALUE}                     | stshopexports8f3k2j9x                   | true
        azurerm_storage_account      | {name: VALUE}                     | a94a8fe5ccb19ba61c4c0873d391e987        | false
        azurerm_storage_account      | {name: VALUE}                     | xK9mQ2vLp7Rt4WzB8nYc                    | false
        acme_app                     | {name: VALUE}                     | stshopexports8f3k2j9x                   | false
        """)
    void a_value_is_shown_only_if_it_is_no_credential(String type, String values, String value, boolean shown) {
        String review = new GuardedPlan("aws_ebs_volume.other")
                .creates(type + ".it", values.replace("VALUE", value))
                .review();

        assertThat(review.contains(value)).as(review).isEqualTo(shown);
    }

    @Test
    void a_key_in_a_path_stays_masked_beside_a_generated_name() {
        String key = "7d0083097330ff0b9726038ef9c1f002";
        String review = new GuardedPlan("aws_ebs_volume.other")
                .creates("google_storage_bucket.it", "{name: shopk3x9q2mz7vw4ty8b}")
                .creates("acme_app.it", "{source: shopk3x9q2mz7vw4ty8b/db/" + key + "}")
                .review();

        assertThat(review).contains("shopk3x9q2mz7vw4ty8b").doesNotContain(key);
    }

    @Test
    void a_generated_name_is_shown_in_ids_too_unless_it_is_sensitive() {
        GuardedPlan plan = new GuardedPlan("aws_ebs_volume.other")
                .with("azurerm_storage_account.it", GuardedPlan.yaml("{name: stshopexports8f3k2j9x}"), null, "delete")
                .creates(
                        "azurerm_role_assignment.it",
                        "{scope: /providers/Microsoft.Storage/storageAccounts/stshopexports8f3k2j9x}");
        assertThat(plan.review()).contains("(`\"stshopexports8f3k2j9x\"`)", "storageAccounts/stshopexports8f3k2j9x");

        plan.json.withObject("/resource_changes/0/change/before_sensitive").put("name", true);
        assertThat(plan.review()).doesNotContain("stshopexports8f3k2j9x");
    }
}
