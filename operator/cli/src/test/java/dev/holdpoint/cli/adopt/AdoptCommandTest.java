package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.cli.init.AdoptCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class AdoptCommandTest extends InNewRepository {
    private static final String RESOURCE = "resource \"terraform_data\" \"a\" {}\n";
    private static final String NEEDY = """
            terraform {
              backend "s3" {
                bucket = "states"
                key    = "prod.tfstate"
              }
            }
            variable "region" {}
            variable "db_password" {
              sensitive = true
            }
            """;

    private Cli text(String... options) {
        return Cli.run(
                new AdoptCommand(),
                Stream.concat(Stream.of(repository.toString(), "--out", out.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private String git(String... words) {
        GitWork.Result result = new GitWork(repository).attempt(words);
        assertThat(result.exit()).as(result.errors()).isZero();
        return result.output().strip();
    }

    @Test
    void the_json_has_exactly_the_documented_fields() throws IOException {
        AdoptRun run = adopt(
                "live/prod/main.tf", NEEDY, "main.tf", RESOURCE, "old/main.tf", RESOURCE, "old/override.tf", RESOURCE);
        String root = run.names().stream()
                .filter(name -> name.startsWith("junit"))
                .findFirst()
                .orElseThrow();

        assertThat(run.json().fieldNames()).toIterable().containsExactly("format", "stacks");
        assertThat(run.json().path("format").asText()).isEqualTo("holdpoint.dev/adopt/v1");
        assertThat(run.stack("live-prod")).isEqualTo(new ObjectMapper().readTree("""
                {"name": "live-prod", "path": "live/prod", "file": "live-prod.yaml", "status": "needs-input",
                 "needs": [{"kind": "variable", "name": "region"}, {"kind": "secret", "name": "db_password"},
                           {"kind": "state", "name": "s3 states/prod.tfstate"}],
                 "reasons": []}"""));
        assertThat(run.stack(root).path("path").asText()).isEqualTo(".");
        assertThat(run.stack(root).path("status").asText()).isEqualTo("ready");
        assertThat(run.scan(root).exit()).isZero();
        assertThat(run.stack("old").path("status").asText()).isEqualTo("unsupported");
        assertThat(run.stack("old").at("/reasons/0").fieldNames()).toIterable().containsExactly("rule", "message");
        assertThat(run.stack("old").at("/reasons/0/message").asText()).contains("old/override.tf");
        assertThat(run.scan("old").exit()).isEqualTo(Exit.REFUSED);
    }

    @Test
    void the_text_has_the_table_and_the_cutover() throws IOException {
        AdoptRun.write(repository, "live/prod/main.tf", NEEDY);

        Cli said = text("--offline");

        assertThat(said.exit()).isZero();
        assertThat(said.output())
                .startsWith("""
                        STACK      PATH       STATUS       NEEDS
                        live-prod  live/prod  needs-input  variable region; secret db_password; state
                        """)
                .containsSubsequence("Stop the old CI's applies", "holdpoint state import", "old backend read-only");
    }

    @Test
    void an_empty_repository_is_no_error() {
        assertThat(text().exit()).isZero();
        assertThat(text().output()).startsWith("Found no root module");
    }

    @Test
    void files_in_the_output_folder_are_never_changed() throws IOException {
        AdoptRun.write(out, "prod.yaml", "# signed by hand\n", "prod.yaml.new", "# half merged\n", "notes.txt", "mine");

        AdoptRun run = adopt("prod/main.tf", RESOURCE, "dev/main.tf", RESOURCE);

        assertThat(out.resolve("prod.yaml")).hasContent("# signed by hand\n");
        assertThat(out.resolve("prod.yaml.new")).hasContent("# half merged\n");
        assertThat(out.resolve("notes.txt")).hasContent("mine");
        assertThat(run.file("prod")).hasFileName("prod.yaml.new2");
        assertThat(run.errors()).contains("Kept prod.yaml, which differs. Compare it with prod.yaml.new2.");
        run.assertAllPassScan();
        assertThat(adopt()).isEqualTo(run);
        assertThat(out.toFile().list()).hasSize(5);
    }

    @Test
    void a_link_in_the_output_folder_is_not_followed() throws IOException {
        Files.createSymbolicLink(out.resolve("prod.yaml"), repository.resolve("elsewhere"));

        assertThat(adopt("prod/main.tf", RESOURCE).file("prod")).hasFileName("prod.yaml.new");
        assertThat(repository.resolve("elsewhere")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --engine=terraform     | write terraform@VERSION
            --engine=pulumi@3.0.0  | --engine is pulumi@3.0.0
            --repository=Not_A_Name | --repository
            """)
    void a_bad_option_writes_nothing(String option, String message) throws IOException {
        AdoptRun.write(repository, "prod/main.tf", RESOURCE);

        Cli said = text(option);

        assertThat(said.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(said.output()).contains(message);
        assertThat(out).isEmptyDirectory();
    }

    @Test
    void bad_paths_are_named() throws IOException {
        Path file = AdoptRun.write(repository, "main.tf", RESOURCE).resolve("main.tf");

        assertThat(List.of(
                        AdoptRun.of(file, out),
                        AdoptRun.of(repository, file),
                        AdoptRun.of(repository, file.resolve("below"))))
                .allSatisfy(run -> {
                    assertThat(run.exit()).isEqualTo(Exit.BAD_INPUT);
                    assertThat(run.errors()).contains(file.toString());
                    assertThat(run.output()).isEmpty();
                });
        assertThat(file).hasContent(RESOURCE);
    }

    @Test
    void a_broken_root_does_not_stop_the_others() throws IOException {
        AdoptRun.write(repository, "unit/terragrunt.hcl", "inputs = {\n", "wide/main.tf", "");
        Files.writeString(repository.resolve("wide/main.tf"), RESOURCE, StandardCharsets.UTF_16);
        Files.createSymbolicLink(
                Files.createDirectory(repository.resolve("linked")).resolve("main.tf"), out.resolve("main.tf"));

        AdoptRun run = adopt("good/main.tf", RESOURCE, "cut/main.tf", RESOURCE + "locals {\n");

        assertThat(run.stack("good").path("status").asText()).isEqualTo("ready");
        for (var cause : Map.of(
                        "cut",
                        "cut/main.tf:3",
                        "unit",
                        "unit/terragrunt.hcl:2",
                        "wide",
                        "not UTF-8",
                        "linked",
                        "symbolic link")
                .entrySet()) {
            assertThat(run.stack(cause.getKey()).path("status").asText()).isEqualTo("unsupported");
            assertThat(run.stack(cause.getKey()).at("/reasons/0/message").asText())
                    .contains(cause.getValue());
        }
    }

    @Test
    void a_byte_order_mark_and_crlf_change_nothing(@TempDir Path windows, @TempDir Path other) throws IOException {
        String[] files = {"app/main.tf", NEEDY, "app/prod.tfvars", "region = \"eu\"\n", ".terraform-version", "1.9.8\n"
        };
        AdoptRun clean = adopt(files);
        for (int i = 1; i < files.length; i += 2) {
            files[i] = "\uFEFF" + files[i].replace("\n", "\r\n");
        }

        AdoptRun saved = AdoptRun.of(AdoptRun.write(windows, files), other);

        assertThat(saved.output()).isEqualTo(clean.output());
        assertThat(saved.file("app-prod"))
                .hasSameTextualContentAs(clean.file("app-prod"))
                .content()
                .contains("1.9.8");
        saved.assertAllPassScan();
    }

    @Test
    void the_baseline_is_head_and_ignored_files_do_not_count() throws Exception {
        AdoptRun.write(repository, "prod/main.tf", RESOURCE, ".gitignore", ".terraform/\n*.tfstate\n");
        git("init", "-q");
        git("add", ".");
        git("-c", "user.name=Ada", "-c", "user.email=ada@example.com", "commit", "-qm", "Start");

        AdoptRun run = adopt("prod/.terraform/modules/x/main.tf", RESOURCE, "prod/terraform.tfstate", "{}");

        assertThat(run.names()).containsExactly("prod");
        assertThat(run.spec("prod").capabilities.baseline).isEqualTo(git("rev-parse", "HEAD"));
        assertThat(run.needs("prod")).containsExactly("state local prod/terraform.tfstate");
        run.assertAllPassScan();

        git("add", "-f", "prod/.terraform");
        assertThat(run.scan("prod").exit()).isEqualTo(Exit.REFUSED);
    }

    @Test
    void no_code_of_the_repository_runs() throws IOException {
        String touch = "\"touch\", \"" + out.resolve("ran") + "\"";

        AdoptRun run = adopt(
                "app/main.tf", "data \"external\" \"a\" {\n program = [" + touch + "]\n}\n",
                "unit/main.tf", "variable \"a\" {}\n" + RESOURCE,
                "unit/terragrunt.hcl", "inputs = { a = run_cmd(" + touch + ") }\n");

        assertThat(run.needs("app")).containsExactly("tool touch");
        assertThat(run.needs("unit")).containsExactly("tool touch");
        run.assertAllPassScan();
        assertThat(out.resolve("ran")).doesNotExist();
    }

    @Test
    void text_of_the_repository_stays_text() throws Exception {
        AdoptRun run = adopt("1e3/main.tf", "variable \"a\\nspec: {}\\u001b[2J\" {}\n" + RESOURCE);

        assertThat(run.spec("1e3").path).isEqualTo("1e3");
        assertThat(text("--offline").output()).contains("a\\u{a}spec: {}\\u{1b}[2J");
    }

    @Test
    void options_reach_the_stacks() throws Exception {
        assertThat(adopt("prod/main.tf", RESOURCE).spec("prod").triggers).isNull();

        StackSpec spec = AdoptRun.of(
                        repository,
                        out,
                        "--pull-requests",
                        "--repository=ops",
                        "--policy=a",
                        "--policy=b",
                        "--requester=ada",
                        "--engine=terraform@1.9.8")
                .spec("prod");

        assertThat(List.of(
                        spec.triggers,
                        spec.forgeReviews,
                        spec.repository,
                        spec.policies,
                        spec.requesters,
                        spec.engine.name,
                        spec.engine.version))
                .hasToString("[[PullRequest], Count, ops, [a, b], [ada], Terraform, 1.9.8]");
        assertThat(spec.providerDownloads.hosts).contains("releases.hashicorp.com");
    }
}
