package dev.holdpoint.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.adopt.AdoptRun;
import dev.holdpoint.testing.ProjectFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The review names resources so that people can find them, and says only what the plan shows. */
final class ReviewWordingTest {
    private static final String QUEUES = """
        locals {
          %s
        }
        resource "aws_sns_topic" "main" {
          name = "main"
        }
        resource "aws_sqs_queue" "jobs" {
          for_each = local.names
          name     = each.key
        }
        """;

    @TempDir
    private Path folder;

    private static String plan(String name) throws IOException {
        return Files.readString(
                ProjectFolders.ROOT.resolve("operator/cli/src/test/resources/review-wording/" + name + ".json"));
    }

    private String review(String plan, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("plan.json"), plan);
        return Cli.run(
                        new ReviewCommand(),
                        Stream.concat(Stream.of(file.toString()), Stream.of(options))
                                .toArray(String[]::new))
                .output();
    }

    private String reviewWithLocals(String plan, String locals) throws IOException {
        AdoptRun.write(
                folder,
                "base/main.tf",
                QUEUES.formatted("names = toset([])"),
                "head/main.tf",
                QUEUES.formatted(locals));
        return review(
                plan,
                "--base",
                folder.resolve("base").toString(),
                "--head",
                folder.resolve("head").toString());
    }

    @Test
    void a_public_api_endpoint_is_no_open_port() throws IOException {
        ObjectNode plan = (ObjectNode) new ObjectMapper().readTree(plan("public-cluster"));

        assertThat(review(plan.toString()))
                .contains(
                        "the cluster's public API endpoint",
                        "`master_authorized_networks_config.cidr_blocks.cidr_block` limits")
                .doesNotContain("every port");

        // The configuration sets no allow list, so the provider's default applies.
        plan.withObject("/configuration/root_module/resources/1/expressions/name")
                .put("constant_value", "apps");
        assertThat(review(plan.toString())).contains("the cluster's public API endpoint to the whole Internet");
    }

    @Test
    void a_destroyed_resource_has_its_name_and_id_and_no_other_tag() throws IOException {
        String plan = plan("destroyed-server").replace("\"Name\":", "\"Owner\": \"treasury\", \"Name\":");

        assertThat(review(plan))
                .contains("**`aws_instance.node[2]`** (`\"payroll-primary\"`, `\"i-0a1b2c\"`)")
                .containsPattern("- +id += \"i-0a1b2c\"")
                .containsPattern("- .*Name += \"payroll-primary\"")
                .doesNotContain("treasury", "t3.small");
    }

    @ParameterizedTest
    @ValueSource(strings = {"random_string", "acme_deploy_token"})
    void an_id_that_can_be_the_secret_is_not_shown(String type) throws IOException {
        assertThat(review(plan("destroyed-server").replace("aws_instance", type)))
                .contains("payroll-primary")
                .doesNotContain("i-0a1b2c");
    }

    @Test
    void a_sensitive_name_and_id_are_not_shown() throws IOException {
        String plan = plan("destroyed-server")
                .replace(
                        "\"before_sensitive\": {}", "\"before_sensitive\": {\"id\": true, \"tags\": {\"Name\": true}}");

        assertThat(review(plan)).contains("aws_instance.node[2]").doesNotContain("payroll-primary", "i-0a1b2c");
    }

    @Test
    void a_key_that_is_the_resources_name_is_shown() throws IOException {
        String plan = plan("new-queue");

        assertThat(reviewWithLocals(plan, "names = toset([\"billing\"])")).contains("aws_sqs_queue.jobs[\"billing\"]");
        assertThat(review(plan)).contains("aws_sqs_queue.jobs[\"billing\"]");
        assertThat(review(plan.replace("\"after_sensitive\": {}", "\"after_sensitive\": {\"name\": true}")))
                .contains("jobs[\"(computed)\"]")
                .doesNotContain("billing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        billing         | billing         | names = toset(["billing"])
        billing         | billing         | names = { billing = { delay = 5 } }
        billing-eu-west | billing-eu-west | names = toset([for zone in ["eu-west"] : join("-", ["billing", zone])])
        billing:443     | billing:443     | names = toset([for port in [443] : join(":", ["billing", port])])
        billing         | (computed)      | names = toset([strrev("gnillib")])
        billing-hunter  | (computed)      | names = toset([join("-", ["billing", strrev("retnuh")])])
        billing         | (computed)      | names = toset([nonsensitive(sensitive("billing"))])
        """)
    void a_key_is_shown_if_the_configuration_states_it(String key, String shown, String locals) throws IOException {
        String plan = plan("new-queue")
                .replace("\"name\": \"billing\"", "\"name\": \"queue\"")
                .replace("billing", key);

        assertThat(reviewWithLocals(plan, locals)).contains("# aws_sqs_queue.jobs[\"" + shown + "\"] will be created");
    }

    @Test
    void an_old_engine_is_refused_once() throws IOException {
        assertThat(review(plan("old-engine")))
                .contains("engine-unsupported")
                .doesNotContain("plan-incomplete", "read the engine's error");
    }

    @Test
    void a_newer_engine_must_say_whether_planning_failed() throws IOException {
        assertThat(review(plan("old-engine").replace("1.3.9", "1.9.8")))
                .contains("plan-incomplete")
                .doesNotContain("read the engine's error");
    }
}
