package dev.holdpoint.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReviewCommandTest {
    private static final String CHANGE = """
            apiVersion: holdpoint.dev/v1alpha1
            kind: InfrastructureChange
            metadata: {name: more-replicas, namespace: agents}
            spec:
              title: A fourth replica
              reasoning: Three are busy.
              requester: system:serviceaccount:agents:claude
              source: {}
              intent:
                kind: Change
                effects: [{effect: Update, type: terraform_data, atMost: 1}]
            """;

    @TempDir
    Path folder;

    private static Cli review(String... args) {
        return Cli.run(new ReviewCommand(), args);
    }

    @Test
    void the_review_is_the_page_of_the_pull_request_with_the_exit_code_of_check() throws IOException {
        Path change = Files.writeString(folder.resolve("change.yaml"), CHANGE);
        Cli cli = review(SamplePlans.file("one-update"), "--change", change.toString());
        assertThat(cli.exit()).isEqualTo(Exit.HUMANS);
        assertThat(cli.output())
                .startsWith("## One person must approve this plan (tier normal).\n")
                .contains("Change `agents/more-replicas`, round 1.")
                .contains("terraform_data.service")
                .contains("Written by `system:serviceaccount:agents:claude`")
                .contains("holdpoint approve agents/more-replicas\n");
    }

    @Test
    void a_refused_plan_is_shown_with_what_to_do_first_and_without_a_way_to_approve() {
        Cli cli = review(SamplePlans.file("made-without-state"), "--state", SamplePlans.file("state"));
        assertThat(cli.exit()).isEqualTo(Exit.REFUSED);
        assertThat(cli.output())
                .startsWith("## Refused: this plan cannot be approved.")
                .contains("### Why this plan is refused", "(`state-lost`)", "Next steps for the requester:")
                .doesNotContain("How to approve");
    }

    @Test
    void what_cannot_be_read_is_bad_input() {
        Cli cli = review(SamplePlans.file("state"));
        assertThat(cli.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(cli.output()).contains("cannot be read");
    }

    @Test
    void as_json_it_is_the_file_that_a_long_review_refers_to() {
        Cli cli = review(SamplePlans.file("one-update"), "-o", "json");
        assertThat(cli.exit()).isEqualTo(Exit.HUMANS);
        assertThat(cli.output()).startsWith("{").contains("holdpoint.dev/plan/v1", "terraform_data.service");
    }

    /** An assembly whose one stack has a queue with this logical id. */
    private String assembly(String id) throws IOException {
        Path out = Files.createDirectory(folder.resolve(id));
        Files.writeString(out.resolve("manifest.json"), """
    {"artifacts": {"Shop": {"type": "aws:cloudformation:stack", "environment": "aws://unknown-account/eu-west-1",
      "properties": {"templateFile": "Shop.json"}}}}""");
        Files.writeString(out.resolve("Shop.json"), """
    {"Resources": {"ID": {"Type": "AWS::SQS::Queue", "Metadata": {"aws:cdk:path": "Shop/ID/Resource"}}}}""".replace("ID", id));
        return out.toString();
    }

    @Test
    void two_assemblies_or_two_templates_are_compared() throws IOException {
        String old = assembly("Jobs");
        Cli renamed = review(old, assembly("Tasks"));
        Path yaml = Files.writeString(
                folder.resolve("new.yaml"),
                "\uFEFFResources:\r\n  Jobs:\r\n    Type: AWS::SQS::Queue\r\n    Properties: {DelaySeconds: 5}\r\n");

        assertThat(renamed.exit()).isEqualTo(Exit.REFUSED);
        assertThat(renamed.output()).contains("aws_cloudformation_stack.Shop.aws_sqs_queue.Jobs", "Shop/Jobs/Resource");
        assertThat(review(old, old).output()).contains("No approval needed", "No changes.");
        assertThat(review(old + "/Shop.json", yaml.toString()).output())
                .contains("must approve", "0 to destroy", "DelaySeconds");
    }

    @Test
    void a_comparison_of_other_files_says_what_to_give() throws IOException {
        String old = assembly("Jobs");
        String template = old + "/Shop.json";
        Map.of(
                        "two templates or two cdk.out",
                        review(old, template),
                        "line 3: a key is repeated",
                        review(
                                template,
                                Files.writeString(folder.resolve("twice.yaml"), "Resources:\n  A: {}\n  A: {}\n")
                                        .toString()),
                        "cdk synth",
                        review(old, folder.toString()),
                        "has no Resources",
                        review(template, SamplePlans.file("one-update")),
                        "the deployed one and the new one",
                        review(template))
                .forEach((advice, cli) -> {
                    assertThat(cli.exit()).isEqualTo(Exit.BAD_INPUT);
                    assertThat(cli.output()).contains(advice);
                });
    }
}
