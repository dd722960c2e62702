package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A deploy replaces a task definition, and so makes the policies that name it unknown. */
class DeferredPoliciesTest {
    private static final String ARN = "arn:aws:ecs:eu-west-1:1:task-definition/";
    private static final String AWS = "registry.opentofu.org/hashicorp/aws";
    private static final String RUN =
            "{Version: '2012-10-17', Statement: [{Effect: Allow, Action: ['ecs:RunTask', 'iam:PassRole'], Resource: '"
                    + ARN + "%s'}]}";

    private static GuardedPlan deploy(String module, String family, String oldPolicy) {
        return new GuardedPlan("aws_ebs_volume.other")
                .has("aws_ebs_volume.other", "{id: vol-1}")
                .has(
                        module + "aws_ecs_task_definition.other",
                        "{family: other, arn_without_revision: '" + ARN + "other'}")
                .with(
                        module + "aws_ecs_task_definition.web",
                        GuardedPlan.yaml("{family: web, revision: 7, arn: '%1$sweb:7', arn_without_revision: '%1$sweb'}"
                                .formatted(ARN)),
                        GuardedPlan.yaml("{family: " + family
                                + ", revision: UNKNOWN, arn: UNKNOWN, arn_without_revision: UNKNOWN}"),
                        "delete",
                        "create")
                .with(
                        module + "aws_iam_policy.run",
                        GuardedPlan.yaml("{name: run}")
                                .put("policy", GuardedPlan.yaml(oldPolicy).toString()),
                        GuardedPlan.yaml("{name: run, policy: UNKNOWN}"),
                        "update");
    }

    /** Adds a data source that is read during the apply. */
    private static GuardedPlan reading(
            GuardedPlan plan, String provider, String address, String type, String arguments) {
        plan.with(address, null, GuardedPlan.yaml(arguments), "read");
        plan.json.get("resource_changes").forEach(it -> {
            ((ObjectNode) it).put("provider_name", provider);
            if (it.get("address").asText().equals(address)) {
                ((ObjectNode) it).put("mode", "data").put("type", type);
            }
        });
        return plan;
    }

    private static String review(GuardedPlan plan, Map<String, String> files) {
        return plan.written(files, files).review();
    }

    private static void assertSays(String review, String words) {
        if (words == null) {
            assertThat(review).contains("(tier normal)", "the configuration shows that the apply leaves policy");
        } else {
            assertThat(review).contains("(tier high)", words).doesNotContain("the configuration shows");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        web:* | web     | "${WEB.arn_without_revision}:*"                 |
        web:* | web     | local.runs                                      |
        web:7 | web     | WEB.arn                                         |
        web:* | other   | "${WEB.arn_without_revision}:*"                 | known only after apply
        web:* | UNKNOWN | "${WEB.arn_without_revision}:*"                 | known only after apply
        web:* | web     | "${WEB.arn_without_revision}*"                  | known only after apply
        web:7 | web     | "${WEB.arn_without_revision}:${WEB.revision}"   | known only after apply
        web:7 | web     | endswith(WEB.arn, ":7") ? WEB.arn : "*"         | known only after apply
        web:7 | web     | replace(WEB.arn, "/.*:8/", "*")                 | known only after apply
        web:7 | web     | "%{if WEB.revision > 7}*%{else}${WEB.arn}%{endif}" | known only after apply
        web:7 | web     | aws_ecs_task_definition.other.arn_without_revision | known only after apply
        """)
    void a_policy_stays_only_if_all_that_decides_it_stays(String old, String family, String resource, String words) {
        String common = "locals { runs = \"${WEB.arn_without_revision}:*\" }\n";
        String document = """
                data "aws_iam_policy_document" "run" {
                  statement {
                    actions   = ["ecs:RunTask", "iam:PassRole"]
                    resources = [RESOURCE]
                  }
                }
                resource "aws_iam_policy" "run" { policy = data.aws_iam_policy_document.run.json }
                """;
        String encoded = """
                resource "aws_iam_policy" "run" {
                  policy = jsonencode({
                    Version   = "2012-10-17"
                    Statement = [{ Effect = "Allow", Action = ["ecs:RunTask", "iam:PassRole"], Resource = RESOURCE }]
                  })
                }
                """;
        for (String policy : List.of(document, encoded)) {
            GuardedPlan plan = reading(
                    deploy("", family, RUN.formatted(old)),
                    AWS,
                    "data.aws_iam_policy_document.run",
                    "aws_iam_policy_document",
                    "{json: UNKNOWN, statement: [{actions: ['ecs:RunTask', 'iam:PassRole'], resources: [UNKNOWN]}]}");
            String review = review(
                    plan,
                    Map.of(
                            "main.tf",
                            (common + policy)
                                    .replace("RESOURCE", resource)
                                    .replace("WEB", "aws_ecs_task_definition.web")));

            assertSays(review, words);
            assertThat(review).as("the old policy allows this too").doesNotContain("allows `iam:passrole`");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        "ecs:RunTask", "iam:PassRole"                 |
        "ecs:RunTask", "iam:PassRole", "iam:*"        | known parts already show that it allows `iam:*`
        "ecs:RunTask", "iam:PassRole", "ecs:StopTask" | known only after apply
        """)
    void a_policy_is_followed_through_the_instance_of_a_module(String actions, String words) {
        String module = """
                variable "family" { type = string }
                resource "aws_iam_policy" "run" {
                  policy = <<-EOT
                    {"Version": "2012-10-17",
                     "Statement": [{"Effect": "Allow", "Action": [%s], "Resource": "${aws_ecs_task_definition.web.arn}"}]}
                  EOT
                }
                """.formatted(actions);
        String root = "module \"app\" {\n source = \"./app\"\n for_each = toset([\"a\"])\n family = each.key\n}\n";

        assertSays(
                review(
                        deploy("module.app[\"a\"].", "web", RUN.formatted("web:7")),
                        Map.of("main.tf", root, "app/main.tf", module)),
                words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        ~~           |
        _MORE = null | known only after apply
        _MORE = []   | known only after apply
        """)
    void a_placeholder_in_a_source_document_can_become_anything(String member, String words) {
        String files = """
                data "aws_iam_policy_document" "run" {
                  source_policy_documents = [replace(jsonencode({
                    Statement = [{ Effect = "Allow", Action = ["ecs:RunTask", "iam:PassRole"], Resource = aws_ecs_task_definition.web.arn }]
                    %s
                  }), "_MORE", file("more.txt"))]
                }
                resource "aws_iam_policy" "run" { policy = data.aws_iam_policy_document.run.json }
                """.formatted(member);
        GuardedPlan plan = reading(
                deploy("", "web", RUN.formatted("web:7")),
                AWS,
                "data.aws_iam_policy_document.run",
                "aws_iam_policy_document",
                "{json: UNKNOWN, source_policy_documents: [UNKNOWN]}");

        assertSays(review(plan, Map.of("main.tf", files, "more.txt", "")), words);
    }

    @Test
    void a_dynamic_block_in_the_json_syntax_is_not_overlooked() {
        String file = """
                {"data": {"aws_iam_policy_document": {"run": {"statement": [{
                   "actions": ["ecs:RunTask"],
                   "principals": [{"type": "AWS", "identifiers": ["${aws_ecs_task_definition.web.arn}"]}],
                   "dynamic": {"principals": {"for_each": [1], "content": {"type": "AWS", "identifiers": ["*"]}}}}]}}},
                 "resource": {"aws_iam_policy": {"run": {"policy": "${data.aws_iam_policy_document.run.json}"}}}}
                """;
        String old = "{Version: '2012-10-17', Statement: [{Effect: Allow, Action: 'ecs:RunTask', Principal: {AWS: '"
                + ARN + "web:7'}}]}";
        GuardedPlan plan = reading(
                deploy("", "web", old),
                AWS,
                "data.aws_iam_policy_document.run",
                "aws_iam_policy_document",
                "{json: UNKNOWN, statement: [{actions: ['ecs:RunTask'], principals: [{type: AWS, identifiers: [UNKNOWN]}, {type: AWS, identifiers: ['*']}]}]}");

        assertSays(review(plan, Map.of("main.tf.json", file)), "known only after apply");
    }

    /** The provider reads the names in a policy's JSON in any case. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        ~~                                                     |
        { Role = "roles/run.admin", Members = ["allUsers"] }   | known only after apply
        """)
    void a_google_binding_with_other_names_is_not_overlooked(String binding, String words) {
        String old = GuardedPlan.yaml("{bindings: [{role: roles/run.invoker, members: ['group:" + ARN + "web']}]}")
                .toString();
        GuardedPlan plan = deploy("", "web", "{}");
        plan.json.withArray("/resource_changes").remove(3);
        plan.with(
                "google_cloud_run_v2_service_iam_policy.web",
                GuardedPlan.yaml("{name: web}").put("policy_data", old),
                GuardedPlan.yaml("{name: web, policy_data: UNKNOWN}"),
                "update");
        String files = """
                resource "google_cloud_run_v2_service_iam_policy" "web" {
                  policy_data = jsonencode({ bindings = [
                    { role = "roles/run.invoker", members = ["group:${aws_ecs_task_definition.web.arn_without_revision}"] },
                    %s
                  ] })
                }
                """.formatted(binding);

        assertSays(review(plan, Map.of("main.tf", files)), words);
    }

    @Test
    void a_sensitive_variable_is_not_named_as_a_known_part() {
        String files = """
                variable "action" {
                  default   = "iam:hunter*"
                  sensitive = true
                }
                resource "aws_iam_policy" "run" {
                  policy = jsonencode({ Statement = [{ Effect = "Allow", Action = var.action, Resource = aws_ecs_task_definition.web.arn }] })
                }
                """;

        assertThat(review(deploy("", "web", RUN.formatted("web:7")), Map.of("main.tf", files)))
                .contains("known only after apply")
                .doesNotContain("hunter");
    }

    @Test
    void the_plan_alone_shows_the_known_parts_but_proves_nothing() {
        GuardedPlan plan = reading(
                deploy("", "web", RUN.formatted("web:7")),
                AWS,
                "data.aws_iam_policy_document.run",
                "aws_iam_policy_document",
                "{json: UNKNOWN, statement: [{actions: ['s3:*'], resources: [UNKNOWN]}]}");
        plan.json.set(
                "configuration",
                GuardedPlan.yaml(
                        "{root_module: {resources: [{address: aws_iam_policy.run, expressions: {policy: {references: [data.aws_iam_policy_document.run.json, data.aws_iam_policy_document.run]}}}]}}"));

        assertSays(plan.review(), "known parts already show that it allows `s3:*`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        {role: roles/run.invoker, members: ['group:b', 'group:a']}                                          |
        {role: roles/run.invoker, members: ['group:a']}, {role: roles/run.invoker, members: ['group:b']}    |
        {role: roles/run.invoker, members: ['group:a', 'group:b', allUsers]}                                | `allUsers` gets `roles/run.invoker`
        {role: roles/run.invoker, members: ['group:a', UNKNOWN]}                                            | known only after apply
        {role: roles/run.invoker, members: ['group:a', 'group:b'], condition: [{expression: 'true'}]}       | known only after apply
        """)
    void the_bindings_of_a_google_policy_are_compared(String bindings, String words) {
        String old = GuardedPlan.yaml("{bindings: [{role: roles/run.invoker, members: ['group:a', 'group:b']}]}")
                .toString();
        GuardedPlan plan = new GuardedPlan("aws_ebs_volume.other")
                .has("aws_ebs_volume.other", "{id: vol-1}")
                .with(
                        "google_cloud_run_v2_service_iam_policy.web",
                        GuardedPlan.yaml("{name: web}").put("policy_data", old),
                        GuardedPlan.yaml("{name: web, policy_data: UNKNOWN}"),
                        "update");
        String files = """
                data "google_iam_policy" "web" {}
                resource "google_cloud_run_v2_service_iam_policy" "web" { policy_data = data.google_iam_policy.web.policy_data }
                """;

        assertSays(
                review(
                        reading(
                                plan,
                                "registry.opentofu.org/hashicorp/google",
                                "data.google_iam_policy.web",
                                "google_iam_policy",
                                "{policy_data: UNKNOWN, binding: [" + bindings + "]}"),
                        Map.of("main.tf", files)),
                words);
    }
}
