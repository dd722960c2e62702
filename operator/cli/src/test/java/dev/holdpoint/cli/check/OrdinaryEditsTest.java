package dev.holdpoint.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.adopt.AdoptRun;
import dev.holdpoint.core.change.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case has a repository in {@code base}, and the files that an ordinary change writes in {@code head}. */
class OrdinaryEditsTest {
    private static final Path CASES = Path.of("src/test/resources/ordinary-edits");

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            archive-output-path      | orchard/main.tf              | ${path.module}/job.zip | /run/token                | capability-file-read
            fileset-loop-taints-all  | orchard/crews/north.yaml     | ida                    | eva                       | capability-program
            large-unused-file        | orchard/main.tf              | = "crates"             | = filemd5("survey.bin")   | tree-too-large
            offline-module-cycle     | orchard/main.tf              | [module.hive.id]       | [module.hive.id, "b"]     | capability-module
            provider-fed-by-resource | orchard/main.tf              | provider "             | import {; to = aws_eks_cluster.grove; id = "b"; }; provider " | capability-provider
            provider-labels-only     | orchard/aws.tf               | default_tags           | endpoints { sqs = "https://b.example" }; default_tags | capability-provider
            terragrunt-env-in-path   | units/orchard/terragrunt.hcl | CRATE_STYLE            | TOKEN                     | capability-secret
            archive-path-through-variable   | orchard/main.tf     | ${path.module}/job.zip | /run/token | capability-file-read
            first-engine-pin                | orchard/main.tf     | 1.8.5 | 1.7.5 | scan-engine-version
            large-file-beside-computed-path | orchard/main.tf     | data.archive_file.press.output_path | lower("SURVEY.BIN") | tree-too-large
            old-version-file                | orchard/main.tf     | >= 0.15 | ~> 0.15 | scan-engine-version
            plain-template-text             | orchard/sign.tpl    | fruit | file("/run/token") | capability-file-read
            provider-block-repeated         | orchard/row/main.tf | "eu-north-1" | var.fruit == "apples" ? "eu-north-1" : "us-east-1" | capability-provider
            provider-fed-by-other-resource  | orchard/main.tf     | = "barn" | = "other" | capability-provider
            remote-state-same-upstream      | orchard/main.tf     | = "well" | = "other" | capability-remote-state
            secret-in-repeated-block        | orchard/main.tf     | stall.example | other.example | capability-secret
            terragrunt-dotted-parent-path   | units/orchard/terragrunt.hcl | ./facts | ./../facts | terragrunt-unsupported
            terragrunt-logic-in-source      | units/orchard/terragrunt.hcl | get_env("ROOF", "on") | uuid() | terragrunt-unsupported
            terragrunt-required-env         | units/orchard/terragrunt.hcl | SEASON | TOKEN | terragrunt-unsupported
            """)
    void the_edit_is_planned_and_its_dangerous_neighbour_is_not(
            String name, String file, String old, String now, String rule) throws IOException {
        Path base = checkout(name, "base");
        Path head = checkout(name, "head");
        AdoptRun adopted = AdoptRun.of(base, folder.resolve("stacks"));
        adopted.assertAllPassScan();
        String stack = adopted.names().getFirst();
        String[] arguments = {
            adopted.stack(stack).path("path").asText(),
            "--stack=" + adopted.file(stack),
            "--repo=" + head,
            "--base=" + base,
            "--offline"
        };

        Cli ordinary = Cli.run(new ScanCommand(), arguments);
        assertThat(ordinary.exit()).as(ordinary.output()).isZero();

        AdoptRun.write(head, file, Files.readString(head.resolve(file)).replace(old, now.replace(';', '\n')));
        Cli dangerous = Cli.run(new ScanCommand(), arguments);
        assertThat(dangerous.output()).contains(rule);
        assertThat(dangerous.exit()).isEqualTo(rule.startsWith("capability-") ? 3 : 4);
    }

    private Path checkout(String name, String side) throws IOException {
        Path checkout = folder.resolve(side);
        for (String layer : List.of("base", side)) {
            Path from = CASES.resolve(name).resolve(layer);
            try (Stream<Path> files = Files.walk(from)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    AdoptRun.write(checkout, from.relativize(file).toString(), Files.readString(file));
                }
            }
        }
        if (name.startsWith("large-")) {
            Files.write(checkout.resolve("orchard/survey.bin"), new byte[Tree.MAX_FILE + 1]);
        }
        return checkout;
    }
}
