package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.DriftSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.PlanDerivation;
import dev.holdpoint.review.derive.PlanDrift;
import dev.holdpoint.review.engine.EngineFormats;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DerivedSecretsTest {
    private static final String SPELLED = "P l a n t";
    private static final String NOTE = "terraform_data.note";

    private static Map<String, String> files(String expression) {
        return Map.of("main.tf", """
                resource "random_password" "db" { length = 16 }
                resource "terraform_data" "copy" { input = substr(local.secret, 0, 1) }
                data "aws_iam_policy_document" "echo" { policy_id = substr(local.secret, 0, 1) }
                resource "random_shuffle" "letters" { input = split("", local.secret) }
                resource "random_id" "start" { prefix = substr(local.secret, 0, 5) }
                resource "random_id" "kept" { keepers = { password = local.secret } }
                data "cloudinit_config" "boot" {
                  part { content = local.secret }
                }
                data "aws_iam_policy_document" "copy" { policy_id = local.secret }
                variable "users" { sensitive = true }
                locals {
                  secret = random_password.db.result
                  both   = merge({ size = 1 }, { password = local.secret })
                }
                module "spell" {
                  source   = "./spell"
                  for_each = { a = local.both }
                  given    = each.value
                }
                resource "terraform_data" "note" { input = { text = %s, size = "visible" } }
                """.formatted(expression), "spell/main.tf", """
                variable "given" {}
                output "bit" { value = can(regex("^P", var.given.password)) }
                output "size" { value = try(var.given.size, 0) }
                """);
    }

    private static GuardedPlan plan() {
        return new GuardedPlan("none.none")
                .has("random_password.db", "{id: none, length: 16, result: Planted0Example7}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            can(regex("^P", local.secret)) | true
            try([regex("^P", local.secret), "a"][1], "b") | true
            nonsensitive(substr(local.secret, 0, 1)) | true
            length([for c in split("", local.secret) : c if c == "P"]) | true
            "%{ if can(regex("^P", local.secret)) }a%{ endif }" | true
            can(regex("P", jsonencode(random_password.db))) | true
            can(regex("P", random_password.db[*]["result"][0])) | true
            can(regex("P", var.users.ada)) | true
            module.spell["a"].bit | true
            [for m in module.spell : m.bit][0] | true
            terraform_data.copy.output | true
            random_shuffle.letters.result[0] | true
            random_id.start.hex | true
            data.cloudinit_config.boot.rendered | true
            random_id.kept.hex | false
            data.aws_iam_policy_document.copy.json | false
            data.aws_iam_policy_document.echo.json | true
            keys({ (substr(local.secret, 0, 1)) = 1 })[0] | true
            module.spell["a"].size | false
            try(random_password.db.length, 0) | false
            lookup(local.both, "size", 0) | false
            one(nonsensitive(toset(keys(var.users)))) | false
            """)
    void a_new_value_is_masked_if_it_depends_on_a_secret(String expression, boolean masked) {
        String review = plan().creates(NOTE, "{input: {text: " + SPELLED + ", size: visible}}")
                .written(files("1"), files(expression))
                .review();
        assertThat(review).contains("visible");
        assertThat(review.contains(SPELLED)).as(review).isEqualTo(!masked);
    }

    @Test
    void an_old_value_stays_masked_when_its_expression_is_gone() {
        String old = "{input: {text: " + SPELLED + "}, output: {text: " + SPELLED + "}}";
        assertThat(plan().updates(NOTE, old, "{input: {text: plain}, output: UNKNOWN}")
                        .written(files("can(regex(\"^P\", local.secret))"), files("1"))
                        .review())
                .contains(NOTE, "(sensitive)")
                .doesNotContain(SPELLED);
    }

    private static Map<String, String> deriving(String type, String attributes) {
        return Map.of(
                "main.tf",
                "resource \"random_password\" \"db\" {}\nresource \"" + type + "\" \"a\" {\n"
                        + attributes.replaceAll("\\w+", "$0 = nonsensitive(substr(random_password.db.result, 0, 3))\n")
                        + "}\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        aws_vpc_security_group_ingress_rule | from_port to_port | ip_protocol: tcp, cidr_ipv4: 0.0.0.0/0, from_port: @, to_port: @ | network-exposure
        google_compute_firewall | allow | direction: INGRESS, source_ranges: [0.0.0.0/0], allow: [{protocol: tcp, ports: [@-9000]}] | network-exposure
        aws_sqs_queue | message_retention_seconds | message_retention_seconds: @ | backup-lowered
        aws_db_instance | engine_version | engine: postgres, engine_version: '@' | engine_version
        aws_iam_policy | policy | policy: '{"Statement": [{"Effect": "Allow", "Action": "X@:*", "Resource": "*"}]}' | identity-widened
        """)
    void a_finding_quotes_no_short_value_that_depends_on_a_secret(
            String type, String attributes, String values, String shown) {
        String review = plan().updates(
                        type + ".a", "{" + values.replace("@", "93") + "}", "{" + values.replace("@", "87") + "}")
                .written(deriving(type, attributes), deriving(type, attributes))
                .review();

        assertThat(review).contains(shown).doesNotContain("87", "93");
    }

    @ParameterizedTest
    @CsvSource({"name, (computed)", "policy, Pla"})
    void a_drift_report_shows_no_key_that_depends_on_a_secret(String derived, String key) {
        StackSpec stack = new StackSpec();
        stack.drift = new DriftSpec();
        byte[] json = plan().creates("aws_sqs_queue.a[\"Pla\"]", "{name: Pla}")
                .json
                .toString()
                .getBytes(StandardCharsets.UTF_8);

        DriftReport report = new PlanDerivation(new EngineFormats(), GuardedPlan.CATALOG, new CelRules())
                .drift(
                        new PlanDrift(
                                json,
                                Optional.empty(),
                                Set.of(),
                                stack,
                                GuardedPlan.tree(deriving("aws_sqs_queue", derived))),
                        List.of());

        assertThat(report.resources).extracting(it -> it.address).containsExactly("aws_sqs_queue.a[\"" + key + "\"]");
    }
}
