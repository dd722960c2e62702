package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class ScanCommandTest {
    private static final String STACK = """
            apiVersion: holdpoint.dev/v1alpha1
            kind: InfrastructureStack
            metadata: {name: shop}
            spec:
              version: 1
              repository: infra
              path: stacks/shop
              engine: {name: OpenTofu, version: 1.11.14}
              stage: Production
              requesters: [a]
              accounts: {plan: a, apply: b}
              policies: [p]
              permits: {provisioners: Ask}
            """;

    @TempDir
    private Path temp;

    private record Ran(int exit, String out, String err) {}

    private static Ran scan(Object... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] line = Stream.concat(Stream.of("scan"), Arrays.stream(args).map(Object::toString))
                .toArray(String[]::new);
        CommandLine commands = Commands.lineFor(line);
        commands.setOut(new PrintWriter(out));
        commands.setErr(new PrintWriter(err));
        return new Ran(commands.execute(line), out.toString(), err.toString());
    }

    private Path folder(String name, String text) throws IOException {
        Path folder = Files.createDirectories(temp.resolve("stack"));
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
        return folder;
    }

    @Test
    void a_clean_folder_exits_0() throws IOException {
        assertThat(scan(folder("main.tf", "locals {}\n"))).isEqualTo(new Ran(0, "may be planned\n", ""));
    }

    @Test
    void a_refused_folder_exits_4_and_says_where_and_what_to_do() throws IOException {
        Ran ran = scan(folder("main.tf", "locals {\n x = file(\"/etc/passwd\")\n}\n"));
        assertThat(ran.exit()).isEqualTo(4);
        assertThat(ran.out()).contains("scan-file-function: main.tf:2:", "literal path below the module");
    }

    @Test
    void json_output_is_json() throws IOException {
        Ran ran = scan(folder("main.tf", "terraform {\n cloud {}\n}\n"), "-o", "json");
        JsonNode json = new ObjectMapper().readTree(ran.out());
        assertThat(ran.exit()).isEqualTo(4);
        assertThat(json.path("format").asText()).isEqualTo("holdpoint.dev/scan/v1");
        assertThat(json.path("verdict").asText()).isEqualTo("refused");
        assertThat(json.path("refused").path(0).path("rule").asText()).isEqualTo("scan-cloud-block");
        assertThat(json.path("refused").path(0).path("line").asInt()).isEqualTo(2);
    }

    @Test
    void a_stack_file_is_obeyed() throws IOException {
        Path stack = Files.writeString(temp.resolve("stack.yaml"), STACK);
        Path folder = folder("main.tf", "resource \"terraform_data\" \"x\" {\n provisioner \"local-exec\" {}\n}\n");
        assertThat(scan(folder).exit()).isEqualTo(4);
        assertThat(scan(folder, "--stack", stack).exit()).isZero();
        folder("more.tf", "resource \"aws_vpc\" \"x\" {}\n");
        assertThat(scan(folder, "--stack", stack).exit()).isEqualTo(4);
    }

    @Test
    void a_module_that_the_stack_lists_is_scanned_where_it_lies_and_nothing_is_judged_without_it() throws IOException {
        Path stack = Files.writeString(temp.resolve("stack.yaml"), STACK + """
              modules:
              - {name: net, source: "github.com/shop/net//subnets?ref=v1", commit: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}
            """);
        Path folder = folder("main.tf", "module \"net\" {\n source = \"github.com/shop/net//subnets?ref=v1\"\n}\n");
        Path module = Files.createDirectories(temp.resolve("net/subnets"));
        Files.writeString(module.resolve("main.tf"), "locals {}\n");
        String given = "net=" + module.getParent();

        Ran without = scan(folder, "--stack", stack);
        assertThat(without.exit()).isEqualTo(2);
        assertThat(without.err())
                .contains("not judged", "net (github.com/shop/net//subnets?ref=v1)", "--module NAME=DIR");
        assertThat(scan(folder, "--stack", stack, "--module", given)).isEqualTo(new Ran(0, "may be planned\n", ""));
        Files.writeString(module.resolve("main.tf"), "locals {\n x = file(\"/etc/passwd\")\n}\n");
        Ran hostile = scan(folder, "--stack", stack, "--module", given);
        assertThat(hostile.exit()).isEqualTo(4);
        assertThat(hostile.out()).contains("scan-file-function: .holdpoint/modules/net/subnets/main.tf:2:");
    }

    @Test
    void bad_usage_exits_2() throws IOException {
        Path folder = folder("main.tf", "locals {}\n");
        assertThat(scan().exit()).isEqualTo(2);
        assertThat(scan(temp.resolve("none")).exit()).isEqualTo(2);
        assertThat(scan(folder, "-o", "sarif").exit()).isEqualTo(2);
        assertThat(scan(folder, "--stack", temp.resolve("none.yaml")).exit()).isEqualTo(2);
        Path typo = Files.writeString(temp.resolve("typo.yaml"), STACK + "  permit: {}\n");
        assertThat(scan(folder, "--stack", typo).exit()).isEqualTo(2);
    }

    @Test
    void a_link_is_reported_and_never_followed() throws IOException {
        Path secret = Files.writeString(temp.resolve("secret.tf"), "terraform {\n cloud {}\n}\n");
        Path folder = folder("main.tf", "locals {}\n");
        Files.createSymbolicLink(folder.resolve("link.tf"), secret);
        Files.createSymbolicLink(folder.resolve("loop"), folder);
        Ran ran = scan(folder);
        assertThat(ran.exit()).isEqualTo(4);
        assertThat(ran.out())
                .contains("tree-not-a-file: link.tf", "tree-not-a-file: loop")
                .doesNotContain("cloud");
    }

    @Test
    void the_engines_own_folder_is_named_and_git_is_left_out() throws IOException {
        Path folder = folder(".terraform/providers/x", "x");
        folder(".git/config", "x");
        folder("main.tf", "locals {}\n");
        Ran ran = scan(folder);
        assertThat(ran.exit()).isEqualTo(4);
        assertThat(ran.out()).contains("scan-engine-folder").doesNotContain(".git/config");
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(temp.resolve(path).getParent());
        return Files.writeString(temp.resolve(path), text);
    }

    @Test
    void modules_elsewhere_in_the_checkout_are_scanned_and_named_from_the_root_module() throws IOException {
        Path folder = write("stacks/shop/main.tf", "module \"a\" {\n source = \"../../modules/a\"\n}\n")
                .getParent();
        write("modules/a/main.tf", "terraform {\n cloud {}\n}\n");
        write("stacks/other/main.tf", "not read {");
        String finding = "refused    scan-cloud-block: ../../modules/a/main.tf:2:";

        assertThat(scan(folder).out()).as("no repository around it").contains("scan-module-source: main.tf:2:");
        assertThat(scan(folder, "--stack", write("stack.yaml", STACK)).out())
                .startsWith(finding)
                .endsWith("1 finding(s)\n");
        write(".git/HEAD", "");
        assertThat(scan(folder).out()).startsWith(finding).endsWith("1 finding(s)\n");
    }

    @Test
    void the_uses_of_secrets_are_compared_with_a_base() throws IOException {
        Path stack = write("stack.yaml", STACK + "  secrets: {variables: [{name: token, secret: a, key: b}]}\n");
        String declared = "variable \"token\" { sensitive = true }\n";
        write("old/stacks/shop/main.tf", declared);
        Path folder = write("new/stacks/shop/main.tf", declared).getParent();
        assertThat(scan(folder, "--stack", stack, "--base", temp.resolve("old")).exit())
                .isZero();

        write("new/stacks/shop/more.tf.json", "{\"output\": {\"x\": {\"value\": \"${nonsensitive(var.token)}\"}}}");
        assertThat(scan(folder, "--stack", stack, "--base", temp.resolve("old")).out())
                .contains("scan-secret-use: more.tf.json:1:");

        write("new/stacks/shop/main.tf", "variable \"token\" {}\n");
        assertThat(scan(folder, "--stack", stack).exit()).isZero();

        write("new/stacks/shop/main.tf", "");
        assertThat(scan(folder, "--stack", stack).out()).contains("scan-variable:", "does not declare");
    }

    @Test
    void a_byte_order_mark_a_backend_a_lock_file_and_a_language_block_are_accepted() throws IOException {
        folder("main.tf", "\uFEFFterraform {\r\n  backend \"s3\" {\r\n    bucket = \"a\"\r\n  }\r\n}\r\n");
        folder("terraform.tfvars", "\uFEFFa = 1\r\n");
        folder(".terraform.lock.hcl", "");
        Path folder = folder("versions.tofu", "language {\n  compatible_with {\n    opentofu = \">= 1.12\"\n  }\n}\n");
        assertThat(scan(folder).exit()).isZero();

        folder("versions.tofu", "language {\n  other {}\n}\n");
        assertThat(scan(folder).out()).contains("scan-unknown-setting: versions.tofu:2:");
    }
}
