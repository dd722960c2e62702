package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.adopt.AdoptReport.AdoptedStack;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ModuleRefused;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code adopt} without {@code --offline}, with a stand-in for the downloads. */
final class AdoptModulesTest {
    @TempDir
    private Path repository;

    @TempDir
    private Path out;

    private AdoptedStack adopt(ModulePackage.Supply downloads) throws IOException {
        AdoptRun.write(repository, "prod/main.tf", "module \"inbox\" {\n source = \"acme/inbox/aws\"\n}\n");
        AdoptOptions options = AdoptRun.options(
                Optional.of((own, stack) -> StaticScan.whole(own, stack, listed -> List.of(), downloads)),
                LocalValues.NONE,
                false);
        return Adoption.run(RepositoryIndex.of(repository, Set.of()), options, out, List.of())
                .stacks()
                .getFirst();
    }

    private static ModulePackage.Supply module(String text) {
        TreeEntry file = new TreeEntry("main.tf", TreeEntry.REGULAR, text.getBytes(StandardCharsets.UTF_8));
        return request -> Optional.of(ModulePackage.of(request, ModulePin.Kind.RELEASE, "1.0.0", List.of(file)));
    }

    @Test
    void a_module_adds_its_providers_and_programs() throws IOException {
        AdoptedStack stack = adopt(module("""
                resource "aws_sqs_queue" "a" {}
                data "external" "zip" {
                  program = ["python3", "package.py"]
                }
                """));

        assertThat(stack.reasons()).isEmpty();
        assertThat(stack.needs())
                .extracting(need -> need.kind().word() + " " + need.name())
                .containsExactly("credential AWS_REGION", "credential aws", "tool python3");
        assertThat(out.resolve("prod.yaml"))
                .content()
                .contains("hashicorp/aws", "hashicorp/external", "moduleDownloads", "external: Ask");
    }

    @Test
    void a_refused_module_makes_the_stack_unsupported() throws IOException {
        assertThat(adopt(module("locals {\n a = file(\"/etc/passwd\")\n}\n")).reasons())
                .extracting(AdoptReport.Reason::rule)
                .containsExactly("scan-file-function");
    }

    @Test
    void a_failed_download_is_a_need_with_its_cause() throws IOException {
        AdoptedStack stack = adopt(request -> {
            throw new Unavailable("the registry does not answer");
        });

        assertThat(stack.needs())
                .extracting(need -> need.kind().word() + " " + need.name())
                .containsExactly("module acme/inbox/aws");
        assertThat(stack.notes()).anyMatch(note -> note.contains("the registry does not answer"));
    }

    @Test
    void a_module_that_its_server_hides_is_a_need_too() throws IOException {
        AdoptedStack stack = adopt(request -> {
            throw new ModuleRefused("the server answers 404.", "Give a token.");
        });

        assertThat(stack.status()).isEqualTo(AdoptReport.Readiness.NEEDS_INPUT);
        assertThat(stack.notes()).anyMatch(note -> note.contains("404. Give a token."));
    }
}
