package dev.holdpoint.cli.cdk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.adopt.AdoptRun;
import dev.holdpoint.cli.init.AdoptCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CdkExportTest {

    private static final String ENVIRONMENT = "123456789012/eu-west-1";
    private static final String QUEUE = "{'Resources': {'Queue': {'Type': 'AWS::SQS::Queue'}}}";

    @TempDir
    private Path root;

    private final ObjectNode manifest = JsonNodeFactory.instance.objectNode();

    @Test
    void the_first_export_imports_and_a_later_stack_is_created_after_its_dependency() throws IOException {
        stack("Data", QUEUE);
        stack("Fresh", QUEUE);
        assertThat(export(0, "--new", "Fresh")).contains("Data will be imported", "Fresh will be created");
        stack("Api", QUEUE).putArray("dependencies").add("Data").add("Api.assets");

        export(0);

        assertThat(file("Data.cdk.tf")).content().contains("id = \"Data@eu-west-1\"");
        assertThat(file("Fresh.cdk.tf")).content().doesNotContain("import {");
        assertThat(file("Api.cdk.tf"))
                .content()
                .contains("= [aws_cloudformation_stack.Data]")
                .doesNotContain("import {");
        export(0, "--import", "Api");
        export(0, "--check");
        assertThat(file("Api.cdk.tf")).content().contains("import {");
    }

    @Test
    void check_ignores_line_endings_names_outdated_files_and_writes_nothing() throws IOException {
        stack("Data", QUEUE);
        export(4, "--check");
        assertThat(file("")).doesNotExist();
        export(0);
        Files.writeString(
                file("Data.cdk.tf"), Files.readString(file("Data.cdk.tf")).replace("\n", "\r\n"));
        export(0, "--check");
        stack("Data", QUEUE.replace("'Queue'", "'Jobs'"));

        assertThat(export(4, "--check")).contains(": Data.cdk-template.json.");
    }

    @Test
    void a_removed_stack_is_named_and_the_users_files_stay() throws IOException {
        stack("Data", QUEUE);
        stack("Old", QUEUE);
        export(0);
        Files.writeString(file("main.tf"), "locals {}");
        manifest.withObject("/artifacts").remove("Old");

        assertThat(export(0)).contains("Old is no longer exported");
        assertThat(file("Old.cdk.tf")).doesNotExist();
        Files.move(file("main.tf"), file("mine.cdk.tf"));
        assertThat(export(2)).contains("mine.cdk.tf was not written by an export");
    }

    @Test
    void a_large_template_is_created_without_a_body_and_stays_uploaded() throws IOException {
        stack("Data", large("<".repeat(9000)));
        export(0, "--new", "Data");
        export(0, "--check");
        assertThat(file("Data.cdk.tf"))
                .content()
                .contains("template_url", "sha256(file(")
                .doesNotContain("template_body");
        stack("Data", QUEUE);

        export(0);

        assertThat(file("Data.cdk.tf")).content().contains("template_url", "template_body");
        export(0, "--check");
    }

    @Test
    void stages_in_two_accounts_need_a_selection_which_the_folder_remembers() throws IOException {
        stack("Data", QUEUE).put("displayName", "Prod/Data (Data)");
        AdoptRun.write(
                root,
                "cdk.out/assembly-Prod/manifest.json",
                manifest.toString(),
                "cdk.out/assembly-Prod/Data.json",
                QUEUE.replace('\'', '"'));
        manifest.removeAll()
                .withObject("/artifacts/Prod")
                .put("type", "cdk:cloud-assembly")
                .putObject("properties")
                .put("directoryName", "assembly-Prod");
        stack("Dev", QUEUE).put("environment", "aws://210987654321/eu-west-1");

        assertThat(export(4)).contains("Prod/Data and Dev are in different accounts");
        assertThat(export(2, "--stack", "Prd/*")).contains("choose from Dev, Prod/Data");
        export(0, "--stack", "Prod/*");
        export(0, "--check");
        assertThat(file("Dev.cdk.tf")).doesNotExist();
    }

    @Test
    void each_unsupported_feature_is_named() throws IOException {
        ObjectNode stack = stack("Data", """
            {'Transform': 'AWS::Serverless-2016-10-31', 'Parameters': {'Size': {'Type': 'String', 'Default': '1'}}, 'Resources': {
              'A': {'Type': 'AWS::CloudFormation::Stack', 'Metadata': {'aws:cdk:path': 'Data/Inner'}},
              'B': {'Type': 'AWS::CloudFormation::StackSet'},
              'C': {'Type': 'AWS::CodePipeline::Pipeline', 'Properties': {'Stages': [{'Actions': [{'ActionTypeId': {'Provider': 'CloudFormation'}}]}]}}}}
            """);
        stack.withObject("/properties").put("terminationProtection", true);
        stack.putObject("metadata")
                .putArray("/Data/Vpc")
                .addObject()
                .put("type", "aws:cdk:error")
                .put("data", "no subnets");
        manifest.putArray("missing").addObject().put("key", "vpc-provider:main");

        assertThat(export(4, "--new", "*"))
                .contains(
                        "AWS::Serverless",
                        "Data/Size: parameters",
                        "Data/Inner: nested stacks",
                        "Data/B: stack sets",
                        "Data/C: a pipeline",
                        "terminationProtection",
                        "Data/Vpc: no subnets",
                        "vpc-provider:main");
        assertThat(file("")).doesNotExist();
    }

    @Test
    void a_damaged_assembly_is_bad_input() throws IOException {
        assertThat(export(2)).contains("no CloudFormation stack");
        ObjectNode properties = stack("Data", "{\n'Resources':").withObject("/properties");
        assertThat(export(2)).contains("Data.json: invalid JSON in line 2");
        properties.put("templateFile", "../other.json");
        assertThat(export(2)).contains("is not in this folder");
        properties.put("stackName", "../Data");
        assertThat(export(2)).contains("invalid name");
    }

    @Test
    void adopt_names_the_export_and_then_shares_the_apps_source(@TempDir Path out) throws IOException {
        AdoptRun.write(
                root,
                "cdk.json",
                "{}",
                "lib/app.ts",
                "",
                ".github/workflows/ci.yml",
                "",
                "node_modules/x/cdk.json",
                "{}");
        assertThat(AdoptRun.of(root, out).errors()).containsOnlyOnce("cdk.json is a CDK app");
        stack("Data", large("x".repeat(60_000)))
                .put("environment", "aws://unknown-account/unknown-region")
                .withObject("/properties/tags")
                .put("team", "${file(\"/x\")}");
        export(0);

        AdoptRun adopted = AdoptRun.of(root, out);

        adopted.assertAllPassScan();
        assertThat(Cli.run(
                                new AdoptCommand(),
                                root.toString(),
                                "--out",
                                out.resolve("text").toString(),
                                "--offline")
                        .output())
                .contains("propose --reapply --stack deploy", "Next, for each stack")
                .doesNotContain("state import");
        assertThat(adopted.errors()).doesNotContain("is a CDK app");
        assertThat(adopted.file("deploy"))
                .content()
                .contains("cdk.json", "lib")
                .doesNotContain("node_modules", "cdk.out")
                .doesNotContainPattern("\\.github\\b");
        assertThat(file("Data.cdk.tf")).content().contains("$${file(", "\"assets-${data.aws_region.cdk.region}\"");
    }

    private static String large(String text) {
        return "{'Metadata': {'Note': '" + text + "'}, " + QUEUE.substring(1);
    }

    private ObjectNode stack(String name, String template) throws IOException {
        AdoptRun.write(root, "cdk.out/" + name + ".json", template.replace('\'', '"'));
        ObjectNode stack = manifest.withObject("/artifacts")
                .putObject(name)
                .put("type", "aws:cloudformation:stack")
                .put("environment", "aws://" + ENVIRONMENT);
        stack.putObject("properties")
                .put("templateFile", name + ".json")
                .put("stackTemplateAssetObjectUrl", "s3://assets-${AWS::Region}/1.json");
        return stack;
    }

    private Path file(String name) {
        return root.resolve("deploy").resolve(name);
    }

    private String export(int exit, String... options) throws IOException {
        AdoptRun.write(root, "cdk.out/manifest.json", manifest.toString());
        Cli run = Cli.run(
                new CdkCommand(),
                Stream.concat(
                                Stream.of("export", root.resolve("cdk.out").toString(), "--to", file("").toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
        assertThat(run.exit()).as(run.output()).isEqualTo(exit);
        return run.output();
    }
}
