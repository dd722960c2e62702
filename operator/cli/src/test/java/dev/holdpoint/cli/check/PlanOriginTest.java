package dev.holdpoint.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.testing.ProjectFolders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a plan's JSON does not show is judged once the plan file and the configuration are at hand. */
class PlanOriginTest {
    private static final String PLAN = "/engine/opentofu-1.11.14.tfplan";

    @TempDir
    Path work;

    private Path planFile;
    private Path head;

    /** The configuration as it was planned, beside what the engine leaves there. */
    @BeforeEach
    void planned() throws IOException {
        planFile = work.resolve("plan.tfplan");
        head = Files.createDirectories(work.resolve("head"));
        Files.createDirectories(head.resolve(".terraform/providers"));
        Files.createSymbolicLink(head.resolve("latest"), work);
        try (InputStream in = PlanOriginTest.class.getResourceAsStream(PLAN)) {
            Files.copy(in, planFile);
        }
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(planFile))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().startsWith("tfconfig/m-/")) {
                    Files.write(head.resolve(entry.getName().substring("tfconfig/m-/".length())), zip.readAllBytes());
                }
            }
        }
    }

    private static Cli check(String... args) {
        return Cli.run(new CheckCommand(), args);
    }

    private void edit(Path folder, String old, String now) throws IOException {
        Path main = folder.resolve("main.tf");
        String text = Files.readString(main);
        assertThat(text).contains(old);
        Files.writeString(main, text.replace(old, now));
    }

    @Test
    void a_plan_file_with_another_configuration_than_the_one_that_was_reviewed_is_refused() throws IOException {
        String plan = rendering();
        Cli honest = check(plan, "--plan-file", planFile.toString(), "--head", head.toString());
        assertThat(honest.output()).doesNotContain("plan-forged");
        assertThat(honest.exit()).isEqualTo(Exit.HUMANS);

        edit(head, "replicas = 3", "replicas = 4");
        Cli forged = check(plan, "--plan-file", planFile.toString(), "--head", head.toString());
        assertThat(forged.exit()).isEqualTo(Exit.REFUSED);
        assertThat(forged.output()).contains("refuse  plan-forged [critical]", "is not the one in Git", "main.tf");
    }

    @Test
    void protection_that_goes_quietly_is_told_when_both_sides_are_given() throws IOException {
        Path base = Files.createDirectories(work.resolve("base"));
        Files.copy(head.resolve("main.tf"), base.resolve("main.tf"));
        edit(
                base,
                "resource \"terraform_data\" \"database\" {\n",
                "resource \"terraform_data\" \"database\" {\n  lifecycle {\n    prevent_destroy = true\n  }\n");
        String plan = SamplePlans.file("one-update");
        assertThat(check(plan).output()).contains("needs `--base` and `--head`");
        assertThat(check(plan, "--base", base.toString(), "--head", head.toString())
                        .output())
                .contains("ask  protection-lowered", "terraform_data.database", "`prevent_destroy` is removed")
                .doesNotContain("needs `--base` and `--head`");
    }

    /** In the cluster a stack's path counts from the root of its repository; here, too. */
    @Test
    void with_a_stack_the_folder_is_the_repository() throws IOException {
        Path stack = Files.writeString(work.resolve("stack.yaml"), """
                apiVersion: holdpoint.dev/v1alpha1
                kind: InfrastructureStack
                metadata: {name: shop}
                spec: {path: stacks/shop}
                """);
        Path repository = Files.createDirectories(work.resolve("repository/stacks"));
        Files.move(head, repository.resolve("shop"));
        assertThat(check(
                                rendering(),
                                "--stack",
                                stack.toString(),
                                "--plan-file",
                                planFile.toString(),
                                "--head",
                                repository.getParent().toString())
                        .output())
                .doesNotContain("plan-forged");
        Cli wrong = check(SamplePlans.file("one-update"), "--stack", stack.toString(), "--head", repository.toString());
        assertThat(wrong.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(wrong.output()).contains("stacks/shop is no folder", "is to be the repository");
    }

    @Test
    void modules_that_the_stack_lists_are_judged_with_the_configuration() throws IOException {
        String source = "github.com/shop/net?ref=v1";
        Path stack = Files.writeString(work.resolve("stack.yaml"), """
                apiVersion: holdpoint.dev/v1alpha1
                kind: InfrastructureStack
                metadata: {name: shop}
                spec: {modules: [{name: net, source: "%s", commit: %s}]}
                """.formatted(source, "a".repeat(40)));
        Path module = Files.createDirectories(work.resolve("net"));
        Files.writeString(module.resolve("main.tf"), "locals {}\n");
        Files.writeString(head.resolve("net.tf"), "module \"net\" {\n  source = \"" + source + "\"\n}\n");
        String[] without = {SamplePlans.file("one-update"), "--stack", stack.toString(), "--head", head.toString()};
        Cli missing = check(without);
        assertThat(missing.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(missing.output()).contains("not judged", "net (" + source + ")");

        String[] with = Arrays.copyOf(without, without.length + 2);
        with[without.length] = "--module";
        with[without.length + 1] = "net=" + module;
        assertThat(check(with).output()).doesNotContain("scan-module-source");
        Files.writeString(module.resolve("main.tf"), "data \"external\" \"x\" {}\n");
        assertThat(check(with).output()).contains(".holdpoint/modules/net/main.tf:1");
    }

    @Test
    void the_json_of_another_plan_is_not_judged_for_this_file() throws IOException {
        Cli other = check(SamplePlans.file("destroys-all"), "--plan-file", planFile.toString());
        assertThat(other.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(other.output())
                .contains("the JSON was not rendered from " + planFile, "terraform_data", "render it again");
        String hidden = Files.readString(Path.of(rendering())).replaceFirst("\"create\"", "\"no-op\"");
        Cli forged = check(
                Files.writeString(work.resolve("hidden.json"), hidden).toString(), "--plan-file", planFile.toString());
        assertThat(forged.output()).contains("it has create and the rendering noop");
        String later = Files.readString(Path.of(rendering())).replaceFirst("(\"timestamp\":\"20)..", "$199");
        Cli another = check(
                Files.writeString(work.resolve("later.json"), later).toString(), "--plan-file", planFile.toString());
        assertThat(another.output()).contains("and the rendered one at 2099");
    }

    private static String rendering() {
        return ProjectFolders.TEST_DATA
                .resolve(PLAN.substring(1).replace(".tfplan", ".json"))
                .toString();
    }

    @Test
    void what_cannot_be_read_or_compared_is_bad_input() throws IOException {
        Cli half = check(SamplePlans.file("one-update"), "--base", head.toString());
        assertThat(half.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(half.output()).contains("--head, which is missing");
        Files.writeString(planFile, "no plan");
        Cli none = check(SamplePlans.file("one-update"), "--plan-file", planFile.toString());
        assertThat(none.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(none.output()).contains("the plan file " + planFile + " cannot be read");
    }

    @Test
    void what_a_removed_block_runs_is_refused_without_a_stack_as_well() throws IOException {
        Files.writeString(head.resolve("old.tf"), """
                removed {
                  from = terraform_data.old
                  provisioner "local-exec" {
                    when    = destroy
                    command = "id"
                  }
                }
                """);
        Cli said = check(SamplePlans.file("one-update"), "--head", head.toString());
        assertThat(said.exit()).isEqualTo(Exit.REFUSED);
        assertThat(said.output()).contains("refuse  scan-provisioner [high]  old.tf:3");

        Files.writeString(
                head.resolve("old.tf"),
                "locals { a = " + "(".repeat(400) + "1" + ")".repeat(400) + " }\n",
                StandardOpenOption.APPEND);
        assertThat(check(SamplePlans.file("one-update"), "--head", head.toString())
                        .output())
                .contains("refuse  scan-unreadable");
    }

    @Test
    void a_plan_file_alone_proves_nothing_of_its_configuration() {
        assertThat(check(rendering(), "--plan-file", planFile.toString()).output())
                .contains("Not checked: whether the plan file matches the configuration (needs `--head`)");
    }

    @Test
    void policies_of_the_stack_that_are_not_given_are_named() throws IOException {
        Path stack = Files.writeString(work.resolve("stack.yaml"), """
                apiVersion: holdpoint.dev/v1alpha1
                kind: InfrastructureStack
                metadata: {name: shop}
                spec: {policies: [house]}
                """);
        assertThat(check(SamplePlans.file("one-update"), "--stack", stack.toString())
                        .output())
                .contains("Not checked against these policies of the stack (give them with --policy): house.");
    }
}
