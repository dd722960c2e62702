package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Exit;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("release")
final class AdoptAtlantisTest {
    private static final String MODULE = """
            variable "size" {}
            variable "region" {
              default = "eu"
            }
            variable "api_token" {
              default = ""
            }
            resource "terraform_data" "a" {}
            """;
    private static final String CONFIG = """
            version: 3
            projects:
            - &app
              name: shop
              dir: ./app/
              workspace: production
              workflow: prod
              terraform_version: v1.10.0
              depends_on: [network]
            - <<: *app
              name: shop-staging
              workspace: staging
              workflow: default
              terraform_distribution: opentofu
            - name: network
              dir: network
            - dir: deleted
            workflows:
              prod:
                plan:
                  steps:
                  - env: {name: TF_VAR_api_token, value: hunter2-hunter2}
                  - run: tflint # 🙂
                  - init
                  - plan:
                      extra_args: ["-var-file", "$WORKSPACE.tfvars", "-var='region=us east'"]
            """;

    @TempDir
    private Path repository;

    @TempDir
    private Path out;

    @BeforeEach
    void modules() throws IOException {
        AdoptRun.write(
                repository,
                "app/main.tf",
                MODULE,
                "app/production.tfvars",
                "size = 9\n",
                "app/env/staging.tfvars",
                "size = 1\n",
                "network/main.tf",
                MODULE,
                "scratch/main.tf",
                MODULE);
    }

    private AdoptRun adopt(String config) throws IOException {
        return AdoptRun.of(AdoptRun.write(repository, "atlantis.yaml", config), out);
    }

    @Test
    void each_project_becomes_a_stack() throws Exception {
        AdoptRun run = adopt(CONFIG);

        StackSpec shop = run.spec("shop");
        StackSpec staging = run.spec("shop-staging");
        assertThat(run.names()).containsExactly("network", "shop", "shop-staging");
        assertThat(List.of(shop.path, shop.workspace, shop.engine.name + " " + shop.engine.version))
                .containsExactly("app", "production", "Terraform 1.10.0");
        assertThat(shop.varFiles).containsExactly("production.tfvars");
        assertThat(shop.variables).extracting(one -> one.name + "=" + one.value).containsExactly("region=us east");
        assertThat(shop.upstreams).extracting(one -> one.stack).containsExactly("network");
        assertThat(staging.varFiles).containsExactly("env/staging.tfvars");
        assertThat(staging.engine.name).isEqualTo(EngineName.OpenTofu);
        assertThat(run.errors())
                .contains(
                        "not a project of atlantis.yaml: scratch",
                        "atlantis.yaml:17: the project's dir deleted",
                        "custom run steps");
        run.assertAllPassScan();
    }

    @Test
    void a_secret_value_is_copied_nowhere() throws IOException {
        AdoptRun run = adopt(CONFIG);

        assertThat(run.needs("shop")).containsExactly("secret api_token");
        assertThat(run.output() + run.errors() + Files.readString(run.file("shop")))
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_file_saved_on_windows_gives_the_same_stacks(String charset) throws IOException {
        AdoptRun clean = adopt(CONFIG);

        Files.writeString(
                repository.resolve("atlantis.yaml"), "\uFEFF" + CONFIG.replace("\n", "\r\n"), Charset.forName(charset));

        assertThat(AdoptRun.of(repository, out)).isEqualTo(clean);
    }

    @Test
    void autodiscovery_adds_the_other_roots() throws IOException {
        assertThat(adopt("version: 3\n").names()).contains("network", "scratch");
        assertThat(adopt("""
                autodiscover: {mode: enabled, ignore_paths: ["scratch/**"]}
                projects: [{dir: app}]
                """).names()).containsExactly("app", "network");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            projects:\\n- name: a    | atlantis.yaml:2: this project has no dir
            projects: app           | atlantis.yaml:1: expected a list
            projects:\\n\\t- dir: a | atlantis.yaml:2:
            - dir: app              | atlantis.yaml:1: expected a mapping
            projects: [{dir: "[a"}] | not a valid pattern
            """)
    void an_invalid_file_is_bad_input(String config, String message) throws IOException {
        AdoptRun run = adopt(config.translateEscapes());

        assertThat(run.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(run.errors()).contains(message);
        assertThat(out).isEmptyDirectory();
    }
}
