package dev.holdpoint.core.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretChangesTest {
    private static final String ROOT = "prod/main.tf";
    private static final String MODULE = "modules/db/main.tf";
    private static final String CALL = """
            module "db" {
              source   = "../modules/db"
              settings = { size = "small", password = var.password }
            }
            """;

    private final Map<String, String> before =
            new TreeMap<>(Map.of(ROOT, """
            variable "password" { sensitive = true }
            variable "region" {}
            locals { region = var.region }
            provider "aws" { region = local.region }
            """ + CALL, "prod/prod.tfvars", "region = \"eu-north-1\"\n", MODULE, """
            variable "settings" {
              type = object({ size = string, password = string, days = optional(number) })
            }
            resource "aws_db_instance" "main" {
              instance_class = var.settings.size
              password       = var.settings.password
              storage        = 20
            }
            resource "terraform_data" "copy" {
              input = { size = var.settings.size, password = var.settings.password }
            }
            output "url" {
              value     = "postgres://app:${var.settings.password}@${aws_db_instance.main.address}"
              sensitive = true
            }
            output "instance" { value = aws_db_instance.main }
            output "status" { value = aws_db_instance.main.status }
            """));
    private final Map<String, String> after = new TreeMap<>(before);
    private VariableSources variables =
            new VariableSources(List.of("prod.tfvars"), Map.of(), Set.of("password"), true, "default");

    /** Adds to the base, and so to the change too. */
    private void given(String file, String text) {
        before.merge(file, text + "\n", String::concat);
        add(file, text);
    }

    private void add(String file, String text) {
        after.merge(file, text + "\n", String::concat);
    }

    private void replace(String file, String old, String now) {
        assertThat(after.get(file)).contains(old);
        after.put(file, after.get(file).replace(old, now));
    }

    private static Optional<Tree> tree(Map<String, String> files) {
        return Optional.of(Scans.tree(files.entrySet().stream()
                .flatMap(file -> Stream.of(file.getKey(), file.getValue()))
                .toArray(String[]::new)));
    }

    private List<ScanFinding> findings() {
        return SecretChanges.between(
                tree(before),
                tree(after),
                new Loading("prod", true, Scans.NO_JSON, SharedModules.none("prod"), variables));
    }

    private void assertRefused(String rule) {
        assertThat(Scans.rules(findings())).as(findings().toString()).containsExactly(rule);
    }

    @Test
    void ordinary_edits_beside_a_secret_are_planned() {
        replace(ROOT, "\"small\"", "\"large\"");
        replace(MODULE, "= 20", "= 50\n  status = null\n  retention = var.settings.days");
        add(MODULE, """
                resource "aws_cloudwatch_metric_alarm" "cpu" {
                  dimensions = { id = aws_db_instance.main.id, size = terraform_data.copy.output.size }
                  threshold  = aws_db_instance.main.storage
                  depends_on = [aws_db_instance.main]
                }
                """);
        after.put(ROOT, "# A comment moves every line.\n" + after.get(ROOT));

        assertThat(findings()).isEmpty();
    }

    @Test
    void deleting_the_database_is_left_to_the_verdict() {
        replace(ROOT, CALL, "");
        assertThat(findings()).isEmpty();

        after.putAll(before);
        after.put(MODULE, "variable \"settings\" {}\n");
        assertThat(findings()).isEmpty();

        after.putAll(before);
        replace(ROOT, "  source ", "  count = 0\n  source ");
        assertThat(findings()).isEmpty();
    }

    @Test
    void an_element_of_for_each_can_be_resized_or_deleted() {
        given(ROOT, """
                resource "db" "all" {
                  for_each = {
                    a = { size = 1, password = var.password }
                    b = { size = 2, password = var.password }
                  }
                  size     = each.value.size
                  password = each.value.password
                }""");
        replace(ROOT, "size = 1,", "size = 3,");
        replace(ROOT, "b = { size = 2, password = var.password }", "");
        assertThat(findings()).isEmpty();

        replace(ROOT, "each.value.size", "each.value.password");
        assertRefused("scan-secret-use");
    }

    @Test
    void a_stack_without_secrets_is_not_compared() {
        variables = VariableSources.NONE;
        replace(ROOT, "local.region", "\"us-east-1\"");

        assertThat(findings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "output \"x\" { value = nonsensitive(base64encode(var.password)) }",
                "locals { x = tonumber(var.password) }",
                "locals { x = { a = tonumber(var.password), b = 1 }.b }",
                "locals { x = { a = tonumber(var.password), a = 1 } }",
                "locals { x = [for var in [var.password] : var] }",
                "locals { x = \"%{ if var.password > 1 }a%{ endif }\" }",
                "locals { x = module.db.url }",
                "locals { x = module.db[\"instance\"].password }",
                "locals { x = module.db[*].url }",
                "locals { x = module.db }",
                "locals { x = module.db.*[0].url }",
                "data \"aws_s3_object\" \"x\" { key = var.password }",
                "resource \"a\" \"x\" { count = length(var.password) }",
                "resource \"a\" \"x\" { provider = aws.all[var.password] }",
                "resource \"a\" \"x\" {\n b {\n lifecycle { ignore_changes = var.password }\n }\n}",
                "variable \"x\" {\n validation { error_message = var.password }\n}",
                "check \"x\" {\n data \"a\" \"b\" { c = var.password }\n}",
                "import {\n to = a.b\n id = var.password\n}"
            })
    void a_new_use_is_refused(String code) {
        add(ROOT, code);

        assertRefused("scan-secret-use");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "var.settings",
                "var.settings[\"password\"]",
                "var.settings[lower(\"PASSWORD\")]",
                "aws_db_instance.main.password",
                "resource.aws_db_instance.main.password",
                "aws_db_instance.main[lower(\"PASSWORD\")]",
                "aws_db_instance.main[*].password",
                "aws_db_instance.main.connection_string",
                "terraform_data.copy.output.password",
                "terraform_data.copy"
            })
    void a_new_use_in_a_module_is_refused_with_its_place(String expression) {
        add("modules/db/more.tf", "resource \"a\" \"x\" {\n  tags = " + expression + "\n}");

        assertThat(findings())
                .singleElement()
                .extracting(ScanFinding::text)
                .asString()
                .startsWith("scan-secret-use: modules/db/more.tf:2: \"tags\" of \"module.db.a.x\" is a new use");
    }

    @Test
    void a_secret_cannot_be_passed_to_an_argument_that_had_none() {
        replace(ROOT, "\"small\"", "var.password");

        assertRefused("scan-secret-use");
    }

    @Test
    void an_input_of_an_expression_with_a_secret_cannot_change() {
        given(ROOT, "locals {\n n = 1\n x = substr(var.password, 0, local.n)\n}");
        replace(ROOT, "n = 1", "n = 2");

        assertRefused("scan-secret-use");
    }

    @Test
    void a_template_that_takes_a_secret_cannot_change() {
        given(ROOT, "locals { x = templatefile(\"init.tpl\", { p = var.password }) }");
        given("prod/init.tpl", "${p}");
        add("prod/init.tpl", "${tonumber(p)}");

        assertRefused("scan-secret-use");
    }

    @Test
    void the_content_of_a_dynamic_block_over_secrets_cannot_change() {
        given(ROOT, """
                resource "a" "x" {
                  dynamic "set" {
                    for_each = { p = var.password }
                    content { name = set.key }
                  }
                }""");
        replace(ROOT, "set.key", "set.value");

        assertRefused("scan-secret-use");
    }

    @Test
    void a_secret_cannot_be_read_back_from_the_state() {
        given(ROOT, "resource \"a\" \"x\" { password = var.password }");
        replace(ROOT, "\"x\" { password = var.password }", "\"x\" { password = \"\" }");
        assertRefused("scan-secret-use");

        replace(ROOT, "\"x\" { password = \"\" }", "\"y\" {}\nmoved {\n from = a.x\n to = a.y\n}");
        assertRefused("scan-secret-use");
    }

    @Test
    void a_computed_attribute_does_not_become_harmless_by_being_set_to_null() {
        replace(MODULE, "= 20", "= 20\n  connection_string = null");
        add(MODULE, "locals { x = aws_db_instance.main.connection_string }");

        assertRefused("scan-secret-use");
    }

    @Test
    void a_secret_cannot_be_sent_to_another_destination() {
        given(ROOT, """
                resource "helm_release" "x" {
                  repository          = "oci://a"
                  repository_password = var.password
                }
                data "a" "x" {
                  where = "here"
                  token = var.password
                }""");
        replace(ROOT, "oci://a", "oci://b");
        replace(ROOT, "\"here\"", "\"there\"");

        assertThat(findings()).extracting(ScanFinding::rule).containsExactly("scan-secret-use", "scan-secret-use");
    }

    @Test
    void a_provider_block_cannot_be_added_changed_or_removed() {
        add(MODULE, "provider \"cloudflare\" {}");
        assertRefused("scan-secret-provider");

        after.putAll(before);
        replace("prod/prod.tfvars", "eu-north-1", "us-east-1");
        assertRefused("scan-secret-provider");

        after.putAll(before);
        replace(ROOT, "provider \"aws\" { region = local.region }", "");
        assertRefused("scan-secret-provider");
    }

    @Test
    void a_resource_or_file_that_flows_into_a_provider_cannot_change() {
        given(ROOT, """
                resource "cluster" "x" { size = 1 }
                provider "kubernetes" {
                  host = cluster.x.endpoint
                  ca   = file("ca.pem")
                }""");
        given("prod/ca.pem", "a");
        replace(ROOT, "size = 1", "size = 2");
        assertRefused("scan-secret-provider");

        after.putAll(before);
        add("prod/ca.pem", "b");
        assertRefused("scan-secret-provider");
    }

    @Test
    void a_program_and_the_files_that_it_may_run_cannot_change() {
        given(ROOT, "data \"external\" \"x\" { program = [\"python\", \"a.py\"] }");
        replace(ROOT, "\"small\"", "\"large\"");
        assertThat(findings()).isEmpty();

        add("prod/json.py", "print(1)");
        assertRefused("scan-secret-program");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "data \"external\" \"x\" { program = [\"env\"] }",
                "check \"x\" {\n data \"external\" \"x\" { program = [\"env\"] }\n}",
                "resource \"terraform_data\" \"x\" {\n provisioner \"local-exec\" { command = self.id }\n}"
            })
    void a_new_program_is_refused(String code) {
        add(MODULE, code);

        assertRefused("scan-secret-program");
    }

    @Test
    void what_cannot_be_followed_is_refused() {
        add(ROOT, "locals {\n a = local.b\n b = local.a\n}");
        assertRefused("scan-secret-unknown");

        after.putAll(before);
        before.put("prod/broken.tf", "resource {");
        assertRefused("scan-secret-unknown");
    }

    @Test
    @Timeout(180)
    void values_that_double_at_each_step_end_in_a_refusal() {
        StringBuilder locals = new StringBuilder("locals {\n l0 = [1, var.password]\n");
        for (int i = 1; i < 60; i++) {
            locals.append(" l%d = [local.l%d, local.l%d]\n".formatted(i, i - 1, i - 1));
        }
        given(ROOT, locals + "}");
        replace(ROOT, "[1,", "[2,");

        assertRefused("scan-secret-unknown");
    }

    @Test
    void an_instance_key_after_a_splat_is_not_taken_for_an_attribute() {
        replace(MODULE, "= 20", "= 20\n  for_each = toset([\"id\"])");
        add("modules/db/more.tf", "locals { x = aws_db_instance.main[*].id.password }");

        assertThat(findings()).anyMatch(finding -> finding.file().equals("modules/db/more.tf"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"terraform_data. copy\"", "resource.terraform_data.copy", "terraform_data.copy.0"})
    void a_move_is_found_however_it_is_spelled(String from) {
        add(MODULE, "moved {\n from = " + from + "\n to = terraform_data.y\n}");

        assertRefused("scan-secret-use");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resource \"helm_release\"", "data \"helm_template\""})
    void a_local_chart_that_takes_a_secret_cannot_change(String block) {
        given(ROOT, block + " \"x\" {\n chart = \"./chart\"\n values = [var.password]\n}");
        add("prod/chart/templates/a.yaml", "{{ fail .Values }}");

        assertRefused("scan-secret-use");
    }

    private void givenApplication() {
        given(ROOT, """
                variable "tag" { default = "1.0" }
                variable "user" { default = "app" }
                module "net" { source = "../modules/net" }
                resource "aws_instance" "bastion" {}
                resource "aws_security_group" "db" { cidr_blocks = ["10.0.0.0/16"] }
                resource "aws_cloudwatch_log_group" "app" { retention_in_days = 7 }
                resource "aws_db_instance" "shop" {
                  engine_version       = "15.12"
                  password             = var.password
                  db_subnet_group_name = module.net.group
                  security_group_ids   = [aws_security_group.db.id]
                }
                resource "aws_ecs_task_definition" "app" {
                  container_definitions = jsonencode([{
                    image = "shop:${var.tag}"
                    logs  = aws_cloudwatch_log_group.app.name
                    environment = [
                      { name = "BASTION", value = aws_instance.bastion.private_ip },
                      { name = "URL", value = "${var.user}:${var.password}@${aws_db_instance.shop.address}" },
                      { name = "KEY", value = var.password },
                    ]
                  }])
                }""");
        given("modules/net/main.tf", "output \"group\" { value = \"one\" }");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            prod/main.tf        | "1.0"               | "1.1"
            prod/main.tf        | shop:${var.tag}     | shop:2
            prod/main.tf        | 15.12               | 15.13
            prod/main.tf        | 10.0.0.0/16         | 10.1.0.0/16
            prod/main.tf        | days = 7            | days = 30
            prod/main.tf        | environment = [     | environment = [{ name = "QUEUE", value = "jobs" },
            prod/main.tf        | { default = "app" } | {; default = "app"; sensitive = true; description = "Login"; }
            modules/net/main.tf | "one"               | "two"
            """)
    void everyday_edits_of_an_application_are_planned(String file, String old, String now) {
        givenApplication();
        replace(file, old, now.replace(';', '\n'));

        assertThat(findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop:${var.tag}      | shop:${var.password}
            value = var.password | value = nonsensitive(var.password)
            name = "KEY"         | (var.password) = "KEY"
            environment = [      | environment = [{ name = "COPY", value = var.password },
            { sensitive = true } | {}
            """)
    void edits_that_could_show_the_secret_of_an_application_are_refused(String old, String now) {
        givenApplication();
        replace(ROOT, old, now);

        assertRefused("scan-secret-use");
    }

    @Test
    void a_secret_variable_can_be_marked_sensitive() {
        givenApplication();
        before.put(ROOT, before.get(ROOT).replace("{ sensitive = true }", "{}"));

        assertThat(findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"aws_instance, BASTION", "aws_db_instance, URL"})
    void a_resource_can_be_removed_with_its_item_in_a_document(String type, String item) {
        givenApplication();
        after.put(
                ROOT,
                after.get(ROOT)
                        .replaceFirst("resource \"" + type + "\"[^}]*}", "")
                        .replaceFirst(".*\"" + item + "\".*", ""));
        assertThat(after.get(ROOT)).doesNotContain(type);
        assertThat(findings()).isEmpty();

        add(ROOT, "output \"x\" { value = aws_ecs_task_definition.app.container_definitions }");
        assertRefused("scan-secret-use");
    }

    @Test
    void a_secret_cannot_be_shifted_to_an_index_that_is_shown() {
        given(ROOT, "locals { all = [{ v = 1 }, { v = var.password }] }\noutput \"x\" { value = local.all[0].v }");
        replace(ROOT, "{ v = 1 }, ", "");

        assertRefused("scan-secret-use");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "import {\n to = aws_db_instance.orders\n id = \"other\"\n}",
                "moved {\n from = aws_db_instance.orders\n to = aws_db_instance.plain\n}",
                "resource \"aws_db_instance\" \"shop\" {}",
                "output \"x\" { value = aws_db_instance.orders.password }"
            })
    void a_resource_with_a_secret_can_be_renamed_and_no_more(String more) {
        givenApplication();
        replace(ROOT, "\"shop\" {", "\"orders\" {");
        replace(ROOT, ".shop.", ".orders.");
        add(ROOT, "moved {\n from = aws_db_instance.shop\n to = aws_db_instance.orders\n}");
        assertThat(findings()).isEmpty();

        add(ROOT, more);
        assertRefused("scan-secret-use");
    }
}
