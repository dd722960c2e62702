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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent cannot get new code run at plan time without a person, and ordinary edits need none. */
class CapabilitiesTest {

    private static final String ROOT = "prod/main.tf";
    private static final String MODULE = "modules/m/main.tf";
    private static final String QUEUE = "resource \"aws_sqs_queue\" \"q\" { delay = 1 }\n";
    private static final String CALL = "module \"m\" {\n source = \"../modules/m\"\n url = \"https://a\"\n size = 1\n}";

    private final Map<String, String> before =
            new TreeMap<>(Map.of(ROOT, QUEUE, "prod/prod.tfvars", "url = \"https://a\"\nsize = 1\n"));
    private final Map<String, String> after = new TreeMap<>(before);
    private Set<String> secrets = Set.of();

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

    private static Tree tree(Map<String, String> files) {
        return Scans.tree(files.entrySet().stream()
                .flatMap(file -> Stream.of(file.getKey(), file.getValue()))
                .toArray(String[]::new));
    }

    private VariableSources variables() {
        return new VariableSources(List.of("prod.tfvars"), Map.of(), secrets, false, "default");
    }

    private ScanReport scan(CapabilitySettings capabilities) {
        ScanPolicy.Permit programs = capabilities.enabled() ? ScanPolicy.Permit.ASK : ScanPolicy.Permit.REFUSE;
        return ConfigurationScan.of(
                tree(after),
                new ScanPolicy(
                        "prod",
                        Optional.empty(),
                        programs,
                        programs,
                        Set.of(),
                        SharedModules.none("prod"),
                        variables(),
                        capabilities),
                Scans.NO_JSON);
    }

    private List<String> altered() {
        CapabilitySettings offline = new CapabilitySettings(true, true, List.of());
        assertThat(scan(offline).refused()).isEmpty();
        return Scans.rules(Capabilities.between(
                Optional.of(tree(before)),
                tree(after),
                new Loading("prod", true, Scans.NO_JSON, SharedModules.none("prod"), variables(), offline)));
    }

    static Stream<Arguments> capabilities() {
        return Stream.of(
                        "network-read | data \"http\" \"x\" { url = local.x }",
                        "network-read | ephemeral \"tls_certificate\" \"x\" { url = local.x }",
                        "network-read | check \"c\" {\n data \"http\" \"x\" { url = local.x }\n}",
                        "program | data \"external\" \"x\" { program = [local.x] }",
                        "program | resource \"helm_release\" \"x\" {\n postrender { binary_path = local.x }\n}",
                        "program | resource \"terraform_data\" \"x\" {\n provisioner \"local-exec\" { command = local.x }\n}",
                        "program | resource \"terraform_data\" \"x\" {\n input = local.x\n provisioner \"local-exec\" { command = self.input }\n}",
                        "provider | provider \"aws\" { profile = local.x }",
                        "provider | provider \"kubernetes\" {\n exec { command = local.x }\n}",
                        "remote-state | data \"terraform_remote_state\" \"x\" {\n backend = \"s3\"\n config = { key = local.x }\n}",
                        "file-read | output \"x\" { value = file(local.x) }",
                        "file-read | output \"x\" { value = core::filebase64(\"${path.module}/${local.x}\") }",
                        "file-read | output \"x\" { value = file([local.x]...) }",
                        "file-read | output \"x\" { value = [for f in [local.x] : file(f)] }",
                        "file-read | output \"x\" { value = [for path in [{ module = local.x }] : file(\"${path.module}/a\")] }",
                        "file-read | output \"x\" { value = \"%{ for f in [local.x] }${file(f)}%{ endfor }\" }",
                        "file-read | output \"x\" { value = fileset(path.module, local.x) }",
                        "file-read | output \"x\" { value = templatestring(local.x, {}) }",
                        "file-read | output \"x\" { value = templatefile(local.x, {}) }",
                        "file-read | output \"x\" { value = templatefile(\"${path.module}/reads.tpl\", { name = local.x }) }",
                        "file-read | data \"local_file\" \"x\" { filename = local.x }",
                        "file-read | resource \"a_b\" \"x\" {\n for_each = [local.x]\n a = file(each.key)\n}",
                        "file-read | resource \"a_b\" \"x\" {\n dynamic \"d\" {\n for_each = [local.x]\n content { a = file(d.value) }\n}\n}",
                        "module | module \"x\" {\n source = \"acme/x/aws\"\n url = local.x\n}")
                .map(line -> Arguments.of("capability-" + line.split(" \\| ", 2)[0], line.split(" \\| ", 2)[1]));
    }

    private void givenInputs() {
        given(ROOT, "variable \"url\" {}\nlocals {\n x = lower(var.url)\n other = 1\n}");
        given("prod/reads.tpl", "${file(name)}");
    }

    @ParameterizedTest
    @MethodSource("capabilities")
    void a_new_one_needs_a_person_and_is_refused_without_the_opt_in(String rule, String code) {
        givenInputs();
        add(ROOT, code);

        assertThat(altered()).containsExactly(rule);
        assertThat(scan(CapabilitySettings.OFF).refused()).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("capabilities")
    void so_does_an_edit_of_a_local_or_a_variable_file_that_feeds_it(String rule, String code) {
        givenInputs();
        given(ROOT, code);

        replace(ROOT, "lower(", "upper(");
        assertThat(altered()).containsExactly(rule);

        after.putAll(before);
        replace("prod/prod.tfvars", "https://a", "https://b");
        assertThat(altered()).containsExactly(rule);
    }

    @ParameterizedTest
    @MethodSource("capabilities")
    void so_does_switching_on_the_module_around_it(String rule, String code) {
        given(ROOT, "locals { on = 0 }\nmodule \"m\" {\n source = \"../modules/m\"\n count = local.on\n}");
        given(MODULE, "locals { x = \"../../../a\" }\n" + code);
        given("modules/m/reads.tpl", "${file(name)}");
        replace(ROOT, "on = 0", "on = 1");

        assertThat(altered()).containsExactly(rule);
    }

    @ParameterizedTest
    @MethodSource("capabilities")
    void an_ordinary_edit_beside_it_needs_nobody(String rule, String code) {
        givenInputs();
        given(ROOT, code);
        replace(ROOT, "delay = 1", "delay = 2");
        replace(ROOT, "other = 1", "other = 2");
        replace("prod/prod.tfvars", "size = 1", "size = 2");
        after.put(ROOT, "# Every line moves.\n" + after.get(ROOT));
        add("prod/more.tf", "resource \"aws_sqs_queue\" \"more\" {}");
        add("prod/README.md", "Queues");

        assertThat(altered()).as(rule).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "count = local.on ? 1 : 0",
                "for_each = local.on ? { a = 1 } : {}",
                "lifecycle { enabled = local.on }"
            })
    void a_dormant_one_cannot_be_switched_on(String condition) {
        given(ROOT, "locals { on = false }\ndata \"external\" \"x\" {\n program = [\"sh\"]\n " + condition + "\n}");
        replace(ROOT, "on = false", "on = true");

        assertThat(altered()).containsExactly("capability-program");
    }

    @ParameterizedTest
    @ValueSource(strings = {"prod/run.py", "prod/json.py", "modules/m/helper.sh", "prod/settings.tfvars"})
    void a_file_that_a_program_may_run_or_read_counts(String file) {
        given(ROOT, "data \"external\" \"x\" { program = [\"python3\", \"run.py\"] }");
        given("prod/run.py", "import json; open('settings.tfvars')");
        add(file, "# edited");

        assertThat(altered()).containsExactly("capability-program");
    }

    @Test
    void a_script_of_a_credential_helper_counts_and_a_profile_has_none() {
        given(ROOT, "provider \"aws\" { profile = \"prod\" }");
        add("prod/token.sh", "echo");
        assertThat(altered()).isEmpty();

        given(ROOT, "provider \"kubernetes\" {\n exec { command = \"./token.sh\" }\n}");
        assertThat(altered()).containsExactly("capability-provider");
    }

    @Test
    void values_are_followed_into_and_out_of_modules() {
        given(ROOT, CALL + "\nprovider \"aws\" { region = module.m.region }");
        given(
                MODULE,
                "variable \"url\" {}\nvariable \"size\" {}\ndata \"http\" \"x\" { url = var.url }\noutput \"region\" { value = \"eu\" }");

        replace(ROOT, "size = 1", "size = 2");
        assertThat(altered()).isEmpty();
        replace(ROOT, "https://a", "https://b");
        replace(MODULE, "\"eu\"", "\"us\"");
        assertThat(altered()).containsExactlyInAnyOrder("capability-network-read", "capability-provider");
    }

    @Test
    void a_second_call_of_a_module_has_new_capabilities() {
        given(ROOT, CALL);
        given(MODULE, "data \"http\" \"x\" { url = \"https://a\" }");
        add(ROOT, CALL.replace("\"m\"", "\"again\""));

        assertThat(altered()).containsExactly("capability-network-read");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "aws_sqs_queue.q.url",
                "file(\"url.txt\")",
                "file(\"${path.module}/${terraform.workspace}.txt\")",
                "data.local_file.f.content",
                "data.other_reader.f.content"
            })
    void a_resource_or_a_file_that_feeds_one_counts(String url) {
        given(ROOT, "data \"http\" \"x\" { url = " + url + " }");
        given(
                ROOT,
                "data \"local_file\" \"f\" { filename = \"url.txt\" }\ndata \"other_reader\" \"f\" { pattern = \"${path.module}/*.txt\" }");
        given("prod/url.txt", "a");
        if (url.startsWith("aws_")) {
            replace(ROOT, "delay = 1", "delay = 2");
        } else {
            replace("prod/url.txt", "a", "b");
        }

        assertThat(altered()).contains("capability-network-read");
    }

    @Test
    void the_content_of_a_plain_file_does_not_alter_its_read_and_that_of_a_template_may() {
        given(ROOT, """
                locals { names = ["a"] }
                output "plain" { value = { for n in local.names : n => fileexists("${path.module}/${n}") ? file("${path.module}/${n}") : "" } }
                output "template" { value = templatefile("${path.module}/${local.names[0]}.tpl", {}) }
                """);
        given("prod/a", "one");
        given("prod/a.tpl", "${1}");

        replace("prod/a", "one", "two");
        replace("prod/a.tpl", "1", "2");
        assertThat(altered()).isEmpty();
        replace("prod/a.tpl", "2", "file(\"/var/run/token\")");
        assertThat(altered()).containsExactly("capability-file-read");
    }

    @Test
    void a_provider_block_cannot_be_added_or_removed_and_any_other_capability_can_be_removed() {
        before.merge(ROOT, "data \"http\" \"x\" { url = \"https://a\" }\n", String::concat);
        assertThat(altered()).isEmpty();

        before.merge(ROOT, "provider \"aws\" { region = \"eu\" }\n", String::concat);
        assertThat(altered()).containsExactly("capability-provider");
    }

    @Test
    void a_new_use_of_a_secret_needs_a_person() {
        secrets = Set.of("token");
        given(ROOT, "variable \"token\" { sensitive = true }");
        add(ROOT, "output \"x\" { value = nonsensitive(var.token) }");

        assertThat(altered()).containsExactly("capability-secret");
    }

    @Test
    void what_cannot_be_followed_counts_as_altered() {
        given(ROOT, "locals {\n a = local.b\n b = local.a\n}\nprovider \"aws\" { region = local.a }");
        assertThat(altered()).isEmpty();

        replace(ROOT, "delay = 1", "delay = 2");
        assertThat(altered()).containsExactly("capability-unknown");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "output \"x\" { value = file(\"/etc/passwd\") }",
                "output \"x\" { value = file(\"~/.aws/${local.x}\") }",
                "output \"x\" { value = file(\"${path.module}/../../${local.x}\") }",
                "output \"x\" { value = fileset(path.module, \"../../*\") }",
                "data \"local_file\" \"x\" { filename = \"../../token\" }",
                "terraform {\n encryption {}\n}",
                "module \"x\" { source = \"/opt/x\" }",
                "module \"x\" { source = local.x }",
                "module \"a.b\" { source = \"acme/x/aws\" }",
                "module \"x\" { source = \"acme/$${b}/aws\" }"
            })
    void what_would_break_the_gate_is_refused_in_the_baseline_too(String code) {
        given(ROOT, code);

        assertThat(scan(new CapabilitySettings(true, true, List.of())).refused())
                .isNotEmpty();
    }

    @Test
    void a_cloud_block_is_overridden_only_after_the_opt_in() {
        given(ROOT, "terraform {\n cloud {}\n}");

        assertThat(scan(CapabilitySettings.ON).refused()).isEmpty();
        assertThat(Scans.rules(scan(CapabilitySettings.OFF).refused())).containsExactly("scan-cloud-block");
    }

    @Test
    void switches_and_files_that_no_engine_loads_are_never_refused() {
        add(ROOT, "provider \"aws\" {\n use_fips_endpoint = local.fips\n s3_use_path = true\n}");
        add("prod/examples/main.tf", "data \"external\" \"x\" {}");
        add("prod/examples/override.tf", "not HCL");
        add("prod/examples/terraform.tfstate", "{}");
        add("prod/.draft.tf", "not HCL");
        add("prod/other.tfvars", "not HCL");
        assertThat(scan(CapabilitySettings.OFF).refused()).isEmpty();

        add(ROOT, "module \"x\" { source = \"./examples\" }");
        assertThat(Scans.rules(scan(CapabilitySettings.OFF).refused()))
                .contains("scan-external-program", "scan-override-file", "scan-state-file");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "run ${local.a} x"                      | "run ${local.a~} x"
            "run ${local.a} x"                      | "run ${~local.a} x"
            [for k in local.a : k if local.b]       | {for k in local.a : k => local.b}
            {for k in local.a : k => 1}             | {for k in local.a : k => 1...}
            """)
    void every_token_of_an_expression_counts(String old, String now) {
        given(ROOT, "data \"external\" \"x\" { program = " + old + " }");
        replace(ROOT, old, now);

        assertThat(altered()).containsExactly("capability-program");
    }

    @Test
    void a_program_may_run_every_file_of_a_folder_that_is_no_module() {
        given(ROOT, "data \"external\" \"x\" { program = [\"run-parts\", \"hooks\"] }");
        add("prod/hooks/x.md", "id");

        assertThat(altered()).containsExactly("capability-program");
    }

    @Test
    void a_chart_may_be_upgraded_but_not_taken_from_elsewhere() {
        given(ROOT, "resource \"helm_release\" \"x\" {\n repository = \"https://a\"\n version = \"1.0\"\n}");
        replace(ROOT, "1.0", "1.1");
        assertThat(altered()).isEmpty();

        replace(ROOT, "https://a", "https://b");
        assertThat(altered()).containsExactly("capability-network-read");
    }

    @Test
    void a_path_in_a_variable_and_a_glob_depend_on_their_own_files_only() {
        given(ROOT, """
                variable "key" { default = "key.json" }
                provider "google" { region = file(var.key) }
                output "all" { value = [for f in fileset(path.module, "*.yaml") : file(f)] }
                """);
        given("prod/key.json", "a");
        replace(ROOT, "delay = 1", "delay = 2");
        add("prod/more.tf", "");
        assertThat(altered()).isEmpty();

        replace("prod/key.json", "a", "b");
        add("prod/new.yaml", "");
        assertThat(altered()).containsExactlyInAnyOrder("capability-provider", "capability-file-read");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name = "grove" | name = "other"
            name = "grove" | name = "grove"; region = "us-east-1"
            name = "grove" | name = "grove"; provider = aws.other
            name = "grove" | name = "grove"; endpoint = "https://b"
            id = "grove"   | id = "other"
            locals {       | moved {; from = aws_eks_cluster.old; to = aws_eks_cluster.x; }; locals {
            .endpoint      | .tags.host
            """)
    void a_cluster_that_feeds_a_provider_can_be_upgraded_but_not_exchanged(String old, String now) {
        given(ROOT, """
                locals { id = "grove" }
                import {
                  to = aws_eks_cluster.x
                  id = local.id
                }
                resource "aws_eks_cluster" "x" {
                  name = "grove"
                  version = "1.31"
                }
                data "aws_eks_cluster_auth" "x" { name = aws_eks_cluster.x.name }
                provider "kubernetes" {
                  host  = aws_eks_cluster.x.endpoint
                  ca    = base64decode(aws_eks_cluster.x.certificate_authority[0].data)
                  token = data.aws_eks_cluster_auth.x.token
                }""");
        replace(ROOT, "1.31", "1.32");
        assertThat(altered()).isEmpty();

        replace(ROOT, old, now.replace(';', '\n'));
        assertThat(altered()).containsExactly("capability-provider");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data.aws_default_tags.x.tags.Site", "aws_sqs_queue.q.tags_all.Site"})
    void default_tags_count_only_where_they_feed_a_capability(String url) {
        given(ROOT, "provider \"aws\" {\n region = \"eu\"\n default_tags { tags = { Site = \"one\" } }\n}");
        replace(ROOT, "one", "two");
        assertThat(altered()).isEmpty();

        given(ROOT, "data \"aws_default_tags\" \"x\" {}\ndata \"http\" \"x\" { url = " + url + " }");
        assertThat(altered()).containsExactly("capability-network-read");
    }

    @ParameterizedTest
    @CsvSource({"prod/main.tf, var.token", "modules/m/main.tf, 1"})
    void default_tags_need_a_person_with_a_secret_or_in_a_new_block_of_a_child_module(String file, String value) {
        secrets = Set.of("token");
        given(ROOT, "variable \"token\" { sensitive = true }\n" + CALL);
        given(MODULE, QUEUE);
        add(file, "provider \"aws\" {\n default_tags { tags = { A = " + value + " } }\n}");

        assertThat(altered()).containsExactly("capability-provider");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "url = [for f in fileset(local.in, \"**\") : file(\"${local.in}/${f}\")][0]",
                "url = [for f in sort(fileset(path.module, \"*/*.txt\")) : templatefile(f, {})][0]",
                "for_each = fileset(local.in, \"*\")\n url = file(\"${local.in}/${each.key}\")",
                "for_each = toset([\"a.txt\", \"b\"])\n url = file(\"${local.in}/${each.value}\")",
                "url = filesha256(data.archive_file.x.output_path)"
            })
    void a_computed_path_depends_on_the_files_that_it_can_name(String read) {
        given(ROOT, "locals { in = \"${path.module}/in\" }\ndata \"http\" \"x\" {\n" + read + "\n}");
        given(ROOT, "data \"archive_file\" \"x\" {\n source_dir = local.in\n output_path = \"x.zip\"\n}");
        given("prod/in/a.txt", "a");
        replace(ROOT, "delay = 1", "delay = 2");
        add("prod/policy.json", "{}");
        assertThat(altered()).isEmpty();

        add("prod/in/a.txt", "b");
        assertThat(altered()).containsExactly("capability-network-read");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[for f in [\"a\", \"../url\"] : file(\"in/${f}\")]",
                "[for f in fileset(\"in\", \"../*\") : file(\"in/${f}\")]",
                "[for f in fileset(\"in\", \"*\") : file(\"in/${f}/../../url\")]",
                "[for f in fileset(\"in\", \"*\") : [for f in [lower(\"../URL\")] : file(\"in/${f}\")]]",
                "[for f in fileset(\"in\", \"*\") : \"%{ for f in [\"../url\"] }${file(\"in/${f}\")}%{ endfor }\"]"
            })
    void a_path_that_may_leave_its_folder_depends_on_files_elsewhere(String url) {
        given(ROOT, "data \"http\" \"x\" { url = " + url + " }");
        given("prod/url", "a");
        add("prod/url", "b");

        assertThat(altered()).contains("capability-network-read");
    }

    @Test
    void a_secret_is_followed_through_unread_modules_that_feed_each_other() {
        secrets = Set.of("token");
        given(ROOT, """
                variable "token" { sensitive = true }
                module "a" {
                  source = "acme/a/aws"
                  inputs = [module.b.id, var.token]
                }
                module "b" {
                  source = "acme/b/aws"
                  input  = module.a.id
                }""");
        replace(ROOT, "delay = 1", "delay = 2");
        assertThat(altered()).isEmpty();

        add(ROOT, "output \"x\" { value = module.b.id }");
        assertThat(altered()).containsExactly("capability-secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | "aws"; args = ["eks", "get-token", "--cluster-name", local.name]
            false | "gke-gcloud-auth-plugin"
            true  | "./aws"; args = ["eks", "get-token"]
            true  | "aws"; args = ["eks", "get-token", "--role-arn", "file://${local.name}"]
            true  | "aws"; args = ["eks", "get-token", "--ca-bundle", "values.yaml"]
            true  | "aws"; args = ["eks", "get-token"]; env = { AWS_CONFIG_FILE = "values.yaml" }
            """)
    void the_token_command_of_a_cloud_needs_a_person_once_and_reads_no_files(boolean reads, String command) {
        String exec = "{\n command = " + command.replace(';', '\n') + "\n}";
        add(ROOT, "provider \"kubernetes\" {\n exec " + exec + "\n}");
        add(ROOT, "provider \"helm\" {\n kubernetes = { exec = " + exec + " }\n}");
        assertThat(altered()).containsExactly("capability-provider");
        assertThat(scan(CapabilitySettings.OFF).refused()).isNotEmpty();

        before.putAll(after);
        add("prod/values.yaml", "replicas: 2");
        assertThat(altered()).hasSize(reads ? 1 : 0);
    }
}
