package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code scan --repo --base} gives the operator's answer for a change from one checkout to another. */
class ScanBaselineTest {

    private static final String MAIN = "live/prod/main.tf";
    private static final String READ = "data \"http\" \"office\" { url = \"https://%s.example\" }\n";

    @TempDir
    private Path temp;

    private record Ran(int exit, String out, String err) {}

    @BeforeEach
    void stack() throws IOException {
        write("stack.yaml", """
                apiVersion: holdpoint.dev/v1alpha1
                kind: InfrastructureStack
                metadata: {name: prod}
                spec:
                  version: 1
                  repository: infra
                  path: live/prod
                  engine: {name: OpenTofu}
                  providers: [{source: hashicorp/http}, {source: hashicorp/external}]
                  stage: Production
                  requesters: [a]
                  accounts: {plan: a, apply: b}
                  policies: [p]
                  sharedPaths: [scripts, urls, lib]
                  capabilities: {}
                """);
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(temp.resolve(path).getParent());
        Files.writeString(temp.resolve(path), text);
    }

    private void both(String path, String text) throws IOException {
        write("base/" + path, text);
        write("head/" + path, text);
    }

    private Ran run(String... line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine commands = Commands.lineFor(line);
        commands.setOut(new PrintWriter(out));
        commands.setErr(new PrintWriter(err));
        return new Ran(commands.execute(line), out.toString(), err.toString());
    }

    private Ran scan(String... more) {
        return run(Stream.concat(
                        Stream.of(
                                "scan",
                                "live/prod",
                                "--stack",
                                temp + "/stack.yaml",
                                "--repo",
                                temp + "/head",
                                "--base",
                                temp + "/base"),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void the_exit_code_says_who_must_act() throws IOException {
        both(MAIN, READ.formatted("a"));
        write("head/live/prod/more.tf", "locals { a = 1 }\n");
        assertThat(scan().exit()).isZero();

        write("head/" + MAIN, READ.formatted("b"));
        assertThat(scan().exit()).isEqualTo(3);
        assertThat(scan().out()).contains("to allow   capability-network-read: main.tf:1:");
        JsonNode json = new ObjectMapper().readTree(scan("-o", "json").out());
        assertThat(json.path("verdict").asText()).isEqualTo("needs-permission");
        assertThat(json.at("/needsPermission/0/rule").asText()).isEqualTo("capability-network-read");

        both("live/prod/.terraform/plugin", "");
        assertThat(scan().exit()).isEqualTo(4);
    }

    @Test
    void without_the_options_capabilities_are_refused_and_it_says_so() throws IOException {
        both(MAIN, READ.formatted("a"));

        Ran ran = run("scan", temp + "/head/live/prod", "--stack", temp + "/stack.yaml");

        assertThat(ran.exit()).isEqualTo(4);
        assertThat(ran.err()).contains("--repo and --base");
    }

    @Test
    void a_root_module_that_the_baseline_lacks_is_new() throws IOException {
        write("base/README.md", "");
        write("head/" + MAIN, READ.formatted("a"));

        assertThat(scan().out()).contains("\"data.http.office\" is new");
    }

    @Test
    void offline_an_outside_module_is_noted_while_its_call_is_unchanged() throws IOException {
        String call = "module \"vpc\" {\n source = \"acme/vpc/aws\"\n version = \"%s\"\n}\n";
        both(MAIN, call.formatted("1.0.0"));
        write("head/live/prod/more.tf", "locals { a = 1 }\n");
        assertThat(scan("--offline").exit()).isZero();
        assertThat(scan("--offline").out()).contains("not read offline");

        write("head/" + MAIN, call.formatted("1.0.1"));
        assertThat(scan("--offline").exit()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scripts/run.py  | data "external" "x" { program = ["python3", "${path.module}/../../scripts/run.py"] }
            scripts/run.sh  | data "external" "x" { program = ["sh", "-c", "sh ../../scripts/run.sh prod"] }
            urls/prod.txt   | data "http" "x" { url = file("${path.module}/../../urls/${terraform.workspace}.txt") }
            """)
    void a_file_outside_the_module_that_a_capability_names_is_an_input(String file, String code) throws IOException {
        both(MAIN, code + "\n");
        both(file, "one");
        write("head/other/file.txt", "");
        assertThat(scan().exit()).isZero();

        write("head/" + file, "two");
        assertThat(scan().exit()).isEqualTo(3);
    }

    @Test
    void a_comment_in_a_json_default_hides_nothing() throws IOException {
        both(MAIN, "data \"external\" \"x\" { program = [\"sh\", \"-c\", \"echo ${var.n}\"] }\n");
        String json = "{\"variable\": {\"n\": {\"default\": \"%s\"}}}";
        write("base/live/prod/v.tf.json", json.formatted("abc"));
        write("head/live/prod/v.tf.json", json.formatted("${#}; id #\\n\\\"abc\\\"}"));

        assertThat(scan().exit()).isEqualTo(3);
    }

    @Test
    void a_listed_input_counts_and_must_exist() throws IOException {
        write(
                "stack.yaml",
                Files.readString(temp.resolve("stack.yaml"))
                        .replace("capabilities: {}", "capabilities: {inputs: [lib]}"));
        both(MAIN, "data \"external\" \"x\" { program = [\"make\"] }\n");
        assertThat(scan().out()).contains("tree-input-missing");

        write("base/lib/Makefile", "one");
        write("head/lib/Makefile", "two");
        assertThat(scan().exit()).isEqualTo(3);
    }

    @Test
    void a_large_file_in_an_example_is_left_out() throws IOException {
        both(MAIN, "locals {}\n");
        both("live/prod/examples/a/main.tf", "locals {}\n");
        both("live/prod/examples/a/large.zip", "x".repeat(5 << 20));

        assertThat(scan().exit()).isZero();
    }

    @Test
    void a_folder_without_configuration_is_bad_input() throws IOException {
        both("live/prod/README.md", "");

        assertThat(scan().exit()).isEqualTo(2);
        assertThat(run("scan", temp + "/head/live/prod").err()).contains("has no configuration");
    }
}
