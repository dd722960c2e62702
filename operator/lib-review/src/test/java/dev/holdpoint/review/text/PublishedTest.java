package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.engine.PlanJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A password that a secret holds, and where else it comes to stand. */
class PublishedTest {
    private static final EffectivePolicy TERMS = new EffectivePolicy(
            true, List.of(), EffectivePolicy.MassDestroy.DEFAULT, EffectivePolicy.Permits.NONE, CatalogFiles.load());

    private static String change(String type, String before, String after, String sensitive) {
        return """
                {"address": "%s.x", "mode": "managed", "type": "%s", "name": "x", "provider_name": "p",
                 "change": {"actions": ["update"], "before": %s, "after": %s, "after_sensitive": %s}}""".formatted(type, type, before, after, sensitive);
    }

    @ParameterizedTest(name = "{0} {2} {3}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_instance | {"tags": {"pw": "none"}} | {"tags": {"pw": "hunter2-Hunter2"}} | {} | refuse
        aws_instance | {"tags": {"pw": "none"}} | {"tags": {"pw": "hunter2-Hunter2"}} | {"tags": {"pw": true}} | refuse
        aws_instance | {"user_data": "a"} | {"user_data": "export PW=hunter2-Hunter2"} | {} | ask
        aws_ecs_task_definition | {"container_definitions": "[{\\"env\\": \\"a\\"}]"} | {"container_definitions": "[{\\"env\\": \\"hunter2-Hunter2\\"}]"} | {} | ask
        aws_instance | {"tags": {"pw": "hunter2-Hunter2"}} | {"tags": {"pw": "hunter2-Hunter2"}, "ami": "b"} | {} | ~~
        aws_lambda_function | {"environment": [{"variables": {"PW": "a"}}]} | {"environment": [{"variables": {"PW": "hunter2-Hunter2"}}]} | {"environment": [{"variables": {"PW": true}}]} | ~~
        aws_instance | {"tags": {"region": "a"}} | {"tags": {"region": "eu-west-1"}} | {"tags": {"region": true}} | ~~
        kubernetes_deployment_v1 | {"spec": [{"template": [{"metadata": [{"annotations": {"a": "b"}}]}]}]} | {"spec": [{"template": [{"metadata": [{"annotations": {"a": "hunter2-Hunter2"}}]}]}]} | {} | refuse
        kubernetes_deployment_v1 | {"spec": [{"template": [{"spec": [{"container": [{"env": [{"value": "a"}]}]}]}]}]} | {"spec": [{"template": [{"spec": [{"container": [{"env": [{"value": "hunter2-Hunter2"}]}]}]}]}]} | {} | ask
        kubernetes_secret_v1 | {"data": {"name": "a"}} | {"data": {"name": "hunter2-Hunter2"}} | {"data": {"name": true}} | ~~
        aws_lambda_function | {} | {"environment": [{"variables": {"PW": "hunter2-Hunter2"}}], "tags": {"pw": "hunter2-Hunter2"}} | {} | refuse ask
        aws_db_instance | {"password": "a"} | {"password": "hunter2-Hunter2"} | {} | ~~
        cloudflare_dns_record | {"content": "a"} | {"name": "t", "type": "TXT", "content": "hunter2-Hunter2"} | {} | refuse
        azurerm_dns_txt_record | {"name": "asuid.shop", "record": []} | {"name": "asuid.shop", "record": [{"value": "hunter2-Hunter2"}]} | {} | ~~
        azurerm_dns_txt_record | {"name": "_dnsauth.www", "record": []} | {"name": "_dnsauth.www", "record": [{"value": "hunter2-Hunter2"}]} | {} | ~~
        azurerm_dns_txt_record | {"name": "_dnsauthor", "record": []} | {"name": "_dnsauthor", "record": [{"value": "hunter2-Hunter2"}]} | {} | refuse
        github_repository_file | {"content": "a"} | {"content": "PW=hunter2-Hunter2"} | {} | refuse
        github_actions_variable | {"value": "a"} | {"value": "hunter2-Hunter2"} | {"value": true} | ask
        kubernetes_config_map_v1 | {"data": {}} | {"data": {"PW": "hunter2-Hunter2"}} | {"data": {"PW": true}} | ask
        helm_release | {"values": ["a: b"]} | {"values": ["pw: hunter2-Hunter2"]} | {} | ask
        aws_ssm_parameter | {"insecure_value": "a"} | {"insecure_value": "hunter2-Hunter2"} | {} | ask
        aws_glue_job | {} | {"default_arguments": {"--db-password": "hunter2-Hunter2"}} | {} | ask
        aws_apprunner_service | {} | {"source_configuration": [{"image_repository": [{"image_configuration": [{"runtime_environment_variables": {"PW": "hunter2-Hunter2"}}]}]}]} | {} | ask
        aws_launch_template | {"user_data": "start a"} | {"user_data": "export PW=hunter2-Hunter2"} | {"user_data": true} | ask
        aws_launch_template | {"user_data": "start a"} | {"user_data": "ZXhwb3J0IFBXPWh1bnRlcjItSHVudGVyMgo="} | {"user_data": true} | ask
        aws_launch_template | {"user_data": "export PW=hunter2-Hunter2"} | {"user_data": "export PW=hunter2-Hunter2; start a"} | {"user_data": true} | ~~
        azurerm_linux_virtual_machine | {"custom_data": "a"} | {"custom_data": "start something with no secret in it"} | {"custom_data": true} | ~~
        aws_s3_bucket | {} | {"bucket": "hunter2-Hunter2"} | {"bucket": true} | ask
        aws_db_instance | {} | {"identifier": "hunter2-Hunter2"} | {"identifier": true} | ask
        aws_lambda_function | {} | {"function_name": "hunter2-Hunter2"} | {} | ask
        aws_sqs_queue | {} | {"name_prefix": "hunter2-Hunter2"} | {} | ask
        aws_db_instance | {} | {"db_name": "hunter2-Hunter2", "username": "hunter2-Hunter2"} | {"db_name": true, "username": true} | ~~
        aws_instance | {} | {"tags": {"hunter2-Hunter2": "a"}, "tags_all": {"hunter2-Hunter2": "a"}} | {"tags": true} | refuse
        aws_instance | {"tags": {"hunter2-Hunter2": "a"}} | {"tags": {"hunter2-Hunter2": "b"}} | {} | ~~
        """)
    void a_secret_may_stand_where_it_belongs(
            String type, String before, String after, String sensitive, String outcome) {
        String json =
                "{\"format_version\": \"1.2\", \"terraform_version\": \"1.11.4\", \"errored\": false, \"resource_changes\": ["
                        + change(
                                "aws_ssm_parameter",
                                "{\"value\": \"old\"}",
                                "{\"value\": \"hunter2-Hunter2\"}",
                                "{\"value\": true}")
                        + ", " + change(type, before, after, sensitive) + "]}";
        assertThat(published(json))
                .containsExactlyInAnyOrderElementsOf(outcome.isEmpty() ? List.of() : List.of(outcome.split(" ")));
    }

    /** Teams mark the number of an account as sensitive, and show it in the name of every bucket. */
    @ParameterizedTest(name = "{0} in {1}")
    @CsvSource(delimiter = '|', textBlock = """
        123456789012 | "shop-123456789012-logs" | ask
        vpc-0a1b2c3d4e5f67890 | {"network": "vpc-0a1b2c3d4e5f67890"} | ask
        arn:aws:iam::123456789012:role/App | "arn:aws:iam::123456789012:role/App" | ask
        203.0.113.10 | "https://203.0.113.10/" | ask
        https://api.example.com/v1 | "https://api.example.com/v1" | ask
        AKIAIOSFODNN7EXAMPLE | "AKIAIOSFODNN7EXAMPLE" | refuse
        https://app:hunter2@example.com/ | "https://app:hunter2@example.com/" | refuse
        123456789012 | {"account": "123456789012", "password": "hunter2-Hunter2"} | refuse
        """)
    void an_output_may_show_what_people_say_is_no_secret(String secret, String output, String outcome) {
        String changes = change("aws_ssm_parameter", "{\"value\": \"old\"}", value(secret), "{\"value\": true}") + ", "
                + change(
                        "aws_db_instance",
                        "{\"password\": \"a\"}",
                        "{\"password\": \"hunter2-Hunter2\"}",
                        "{\"password\": true}");
        assertThat(published(changes, "null", output)).containsExactly(outcome);
        assertThat(published(changes, "\"123456789012\"", output))
                .as("a name that stood there opens no place for a password")
                .containsExactly(outcome);
    }

    /** By its shape a UUID may be a token; the variable that holds it says whether it is an id of Azure. */
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
        subscription_id | region          | ask
        azure_tenant_id | region          | ask
        heroku_api_key  | region          | refuse
        vault_secret_id | region          | refuse
        tenant_id       | vault_secret_id | refuse
        """)
    void a_uuid_is_an_id_where_its_variable_says_so(String variable, String other, String outcome) {
        String id = "0b1f6471-1bf0-4dda-aec3-cb9272f09590";
        String variables = "{\"" + variable + "\": {\"value\": \"" + id + "\"}, \"" + other + "\": {\"value\": \""
                + (other.equals("region") ? "westeurope" : id) + "\"}}";
        assertThat(published("""
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [],
                 "variables": %s,
                 "configuration": {"root_module": {"variables": {"%s": {"sensitive": true}}}},
                 "output_changes": {"shown": {"actions": ["update"], "before": null, "after_unknown": false,
                  "after": "/subscriptions/%s/resourceGroups/Shop"}}}""".formatted(variables, variable, id))).containsExactly(outcome);
    }

    /** The engine marks the whole sentence. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Logs of the AWS account 123456789012 | ask
        Logs of 123456789012, hunter2-Hunter2 | refuse
        Logs of 123456789012, aHVudGVyMi1IdW50ZXIy | refuse
        """)
    void a_sentence_is_as_secret_as_what_was_put_into_it(String text, String outcome) {
        String changes =
                change("aws_ssm_parameter", "{\"value\": \"old\"}", value("123456789012"), "{\"value\": true}") + ", "
                        + change(
                                "aws_db_instance",
                                "{\"password\": \"a\"}",
                                "{\"password\": \"hunter2-Hunter2\"}",
                                "{\"password\": true}")
                        + ", "
                        + change(
                                "aws_iam_role",
                                "{\"description\": \"a\"}",
                                "{\"description\": \"" + text + "\"}",
                                "{\"description\": true}");
        assertThat(published(changes, "null", "null")).containsExactly(outcome);
    }

    private static String value(String text) {
        return "{\"value\": \"" + text + "\"}";
    }

    private static List<String> published(String changes, String before, String output) {
        return published("""
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [%s],
                 "output_changes": {"shown": {"actions": ["update"], "before": %s, "after": %s, "after_unknown": false}}}""".formatted(changes, before, output));
    }

    private static List<String> published(String json) {
        if (!(PlanJson.read(json.getBytes(StandardCharsets.UTF_8)) instanceof PlanReading.Sound(var plan))) {
            throw new AssertionError("not a plan: " + json);
        }
        return Checks.judge(CheckInput.of(plan, TERMS)).findings().stream()
                .filter(finding -> finding.rule().equals("secret-published"))
                .map(finding -> finding.severity().word())
                .toList();
    }
}
