package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.review.text.Corpus;
import dev.holdpoint.review.text.PublishedPlan;
import dev.holdpoint.review.text.ReviewModel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real Conftest and Checkov read {@code tfplan.json}: each fails a plan with a violation, and passes one without it. */
class PlanToolsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "08-deletion-protection-off, 1, aws_db_instance.prod is unprotected",
        "07-inplace-instance-class, 0, 1 passed"
    })
    void conftest_reads_the_resource_changes(String plan, int exit, String text) throws Exception {
        Files.writeString(folder.resolve("rule.rego"), """
                package main

                deny contains message if {
                    some resource in input.resource_changes
                    resource.change.after.deletion_protection == false
                    message := sprintf("%s is unprotected", [resource.address])
                }
                """);

        assertThat(check(plan, exit, tool("conftest", "0.68.0"), "test", "--policy", "rule.rego", PublishedPlan.FILE))
                .contains(text);
    }

    @ParameterizedTest
    @CsvSource({"08-deletion-protection-off, 1, FAILED", "07-inplace-instance-class, 0, PASSED"})
    void checkov_reads_the_planned_values(String plan, int exit, String result) throws Exception {
        assertThat(check(
                        plan,
                        exit,
                        tool("checkov", "3.2.489"),
                        "--skip-download",
                        "--framework",
                        "terraform_plan",
                        "--check",
                        "CKV_AWS_293",
                        "--file",
                        PublishedPlan.FILE))
                .contains(result + " for resource: aws_db_instance.prod");
    }

    private static String tool(String name, String version) {
        Optional<Conda> conda = Conda.find(System.getenv());
        assumeTrue(conda.isPresent(), "no conda client to install " + name);
        Cache cache = Cache.ofThisMachine();
        return conda.get()
                .install(name, version, cache, new Progress(System.out, cache))
                .resolve("bin/" + name)
                .toString();
    }

    private String check(String plan, int exit, String... command) throws IOException, InterruptedException {
        ReviewModel model = Corpus.model(Corpus.bytes(plan + ".json"), Optional.empty());
        Files.write(
                folder.resolve(PublishedPlan.FILE),
                PublishedPlan.of(model.seen(), model.redactor()).ok().orElseThrow());
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("CKV_SKIP_PACKAGE_UPDATE_CHECK", "true");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exit);
        return output;
    }
}
