package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.folder.AwsApplyRoles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdpoint init} against the fakes of GitHub and GitLab, which check its requests against those forges' descriptions. */
@InPodLane
class InitOnFakeForgesTest {
    private static final Map<String, String> FILES = Map.of("main.tf", "resource \"terraform_data\" \"web\" {}\n");

    @TempDir
    private Path temp;

    private InitWorkstation pc;

    @BeforeEach
    void a_home() throws IOException {
        pc = new InitWorkstation(Files.createDirectory(temp.resolve("home")));
    }

    private Cli init(HostedRepository hosted, String... flags) {
        return pc.run(Stream.concat(
                        Stream.of(
                                "--repo",
                                hosted.gitUrl(),
                                "--ca-file",
                                hosted.caFile().toString(),
                                "--yes"),
                        Stream.of(flags))
                .toArray(String[]::new));
    }

    @Test
    void on_github_two_apps_replace_all_tokens_and_weak_keys_are_skipped() throws Exception {
        try (GitHubRepository github = GitHubRepository.withApps(Files.createDirectory(temp.resolve("forge")))) {
            github.server.advance(Duration.between(github.server.now(), Instant.now()));
            pc.push(github.gitUrl(), github.token("ada"), github.caFile(), FILES);
            String bens = pc.key("ben");
            github.server.account("ada").sshKeys = List.of(pc.key(".ssh/id_ed25519"));
            github.server.account("ben").sshKeys = List.of(pc.key("old", "-t", "rsa", "-b", "2048"), bens);
            String pem = FakeGitHubApps.pem(FakeGitHubApps.KEY);
            Path key = Files.writeString(temp.resolve("app.pem"), pem);
            long operator = github.github
                    .apps
                    .of(github.server.account("operator"))
                    .orElseThrow()
                    .id();
            long attestor = github.github
                    .apps
                    .of(github.server.account("attestor"))
                    .orElseThrow()
                    .id();

            github.github.apps.install("renovate", Set.of());
            github.protect(new HostedRepository.Protection(List.of("atlantis/plan"), 0, false, false, false));
            github.requireSignedCommits();

            Cli run = init(
                    github,
                    "--forge",
                    "GitHub",
                    "--bot",
                    "renovate[bot]=ben",
                    "--operator-app",
                    operator + "=" + key,
                    "--attestor-app",
                    attestor + "=" + key,
                    "--approver",
                    "ada,ben");

            assertThat(run.exit()).as(run.output()).isZero();
            assertThat(run.output())
                    .contains("operator as GitHub App " + operator, "skipped a key", "by ben")
                    .contains(
                            "main requires: atlantis/plan.",
                            "signing key to a machine account",
                            "\"gitIgnoredAuthors\": [\"operator@holdpoint.invalid\"]")
                    .doesNotContain("weaker", "the attestor lacks");
            assertThat(pc.secret("operator-git"))
                    .isEqualTo(Map.of(
                            "url",
                            github.gitUrl(),
                            "github-app-id",
                            Long.toString(operator),
                            "github-app-private-key",
                            pem));
            assertThat(pc.secret("attestor-git")).containsEntry("github-app-id", Long.toString(attestor));
            JsonNode ben = InitWorkstation.spec(pc.folder.roster()).at("/people/1");
            assertThat(ben.path("keys").findValuesAsText("publicKey")).containsExactly(bens);
            assertThat(ben.path("emails").toString()).contains(github.id("ben") + "+ben@users.noreply.");
            JsonNode bot = InitWorkstation.spec(pc.folder.roster()).at("/agents/2");
            assertThat(bot.path("account").asText()).isEqualTo("system:serviceaccount:holdpoint-agents:renovate-bot");
            assertThat(bot.path("emails").toString()).contains("+renovate[bot]@users.noreply.");
            assertThat(pc.stack("infra").path("requesters").toString()).contains("holdpoint-agents:*");
            assertThat(pc.stack("infra").path("forgeReviews").asText()).isEqualTo("Count");
        }
    }

    @Test
    void on_github_a_token_that_cannot_read_a_required_check_is_reported() throws Exception {
        try (GitHubRepository github = GitHubRepository.withTokens(Files.createDirectory(temp.resolve("forge")))) {
            pc.push(github.gitUrl(), github.token("ada"), github.caFile(), FILES);
            github.protect(new HostedRepository.Protection(List.of("lint"), 0, false, false, false));
            github.server.account("ada").sshKeys = List.of(pc.key(".ssh/id_ed25519"));
            pc.environment.putAll(Map.of(
                    "HOLDPOINT_TOKEN", github.token("operator"), "HOLDPOINT_READER_TOKEN", github.token("mallory")));
            assertThat(init(github, "--forge", "GitHub", "--approver", "ada").output())
                    .contains("the attestor lacks Checks: read");
        }
    }

    @Test
    void stacks_that_observe_get_their_backend_and_no_apply_role_until_the_cutover() throws Exception {
        try (GitLabRepository gitlab = GitLabRepository.premium(Files.createDirectory(temp.resolve("forge")))) {
            String root = """
        terraform {
          backend "s3" {
            bucket         = "states"
            key            = "%s.tfstate"
            region         = "eu-west-1"
            dynamodb_table = "locks"
          }
        }
        provider "aws" { region = "eu-west-1" }
        resource "aws_sns_topic" "web" {}
        """;
            pc.push(
                    gitlab.gitUrl(),
                    gitlab.token("ada"),
                    gitlab.caFile(),
                    Map.of("web/main.tf", root.formatted("web"), "dns/main.tf", root.formatted("dns")));
            gitlab.account("ada").sshKeys = List.of(pc.key(".ssh/id_ed25519"));
            pc.environment.putAll(Map.of(
                    "HOLDPOINT_TOKEN", gitlab.token("operator"), "HOLDPOINT_READER_TOKEN", gitlab.token("mallory")));

            Cli run = init(
                    gitlab,
                    "--approver",
                    "ada",
                    "--observe",
                    "--aws-account",
                    "web=123456789012",
                    "--aws-plan-role",
                    "dns=arn:aws:iam::123456789012:role/read");

            assertThat(run.exit()).as(run.output()).isZero();
            assertThat(pc.verify().exit()).isZero();
            assertThat(run.output())
                    .contains("web: s3 states/web.tfstate", "Change no rule of main")
                    .doesNotContain("state import", "require the status", "is an administrator");
            assertThat(pc.stack("web").at("/observe/config").findValuesAsText("name"))
                    .containsExactly("bucket", "key", "region");
            assertThat(pc.stack("web").has("existingState")).isFalse();
            assertThat(pc.stack("web").at("/drafts/maxOpen").asInt()).isEqualTo(5);
            assertThat(pc.stack("web").path("publishInventory").asBoolean()).isTrue();
            assertThat(pc.stack("dns").at("/cloud/plan").toString()).contains("role/read");
            assertThat(pc.stack("dns").path("cloud").has("apply")).isFalse();
            Path roles = pc.folder.root().resolve("aws-roles/stack-web.tf");
            assertThat(Files.readAllLines(roles).stream().map(line -> line.replaceFirst("#.*", "")))
                    .noneMatch(line -> line.contains("apply"));

            assertThat(roles).content().contains("decrypt-state", "\"states/web.tfstate\"");
            assertThat(AwsApplyRoles.enable(pc.folder, "web")).containsExactly(roles.getParent());
            assertThat(Files.readString(roles)).contains("toset([\"plan\", \"apply\"])", "\n    apply = ");
            assertThat(AwsApplyRoles.enable(pc.folder, "web")).isEmpty();

            assertThat(init(gitlab, "--emergency-role", "${file(x)}@shop.example")
                            .output())
                    .contains("takes the email address");
            Path emergency = roles.resolveSibling("emergency.tf");
            assertThat(emergency).doesNotExist();
            assertThat(init(gitlab, "--emergency-role", "on-call@shop.example").output())
                    .contains("stop accidents only", "AWS account 123456789012", "aws-roles apply");
            assertThat(emergency).content().contains("\"on-call@shop.example\"", "aws:MultiFactorAuthPresent");
            assertThat(init(gitlab, "--emergency-role", "other@shop.example").output())
                    .contains("stays as it is");
            assertThat(emergency).content().doesNotContain("other@");

            Files.move(pc.folder.root(), temp.resolve("observing"));
            Cli kept = init(
                    gitlab,
                    "--approver",
                    "ada",
                    "--aws-account",
                    "123456789012",
                    "--write-back",
                    "--secrets",
                    temp.resolve("kept").toString());
            assertThat(kept.output())
                    .contains(
                            "web: s3://states/web.tfstate, locked",
                            "role/holdpoint-attestor",
                            "doctor --stack dns",
                            "bucket-policies/states.json");
            assertThat(pc.verify().exit()).isZero();
            assertThat(pc.stack("web").at("/backend/config").findValuesAsText("name"))
                    .contains("key", "dynamodb_table");
            assertThat(InitWorkstation.contents(roles.getParent()))
                    .containsKeys("attestor.tf", "written-back/web.json", "denied/dns.json", "stack-web.deny.tf");

            Files.move(pc.folder.root(), temp.resolve("first"));
            pc.environment.put("HOLDPOINT_TOKEN", gitlab.token("ada"));
            assertThat(init(gitlab, "--approver", "ada", "--observe").output())
                    .contains("own account opens get no review");
        }
    }

    private GitLabRepository gitLabWith(Map<String, String> files) throws Exception {
        GitLabRepository gitlab = GitLabRepository.premium(Files.createDirectory(temp.resolve("forge")));
        pc.push(gitlab.gitUrl(), gitlab.token("ada"), gitlab.caFile(), files);
        gitlab.account("ada").sshKeys = List.of(pc.key(".ssh/id_ed25519"));
        pc.environment.putAll(
                Map.of("HOLDPOINT_TOKEN", gitlab.token("operator"), "HOLDPOINT_READER_TOKEN", gitlab.token("mallory")));
        return gitlab;
    }

    @Test
    void the_output_for_many_stacks_fits_on_two_screens_and_a_file_has_the_rest() throws Exception {
        Map<String, String> files = new HashMap<>();
        for (int i = 0; i < 40; i++) {
            files.put((i % 2 == 0 ? "prod" : "dev") + "/app" + i + "/main.tf", """
                    terraform {
                      backend "s3" {
                        bucket = "states"
                        key    = "app%1$s"
                        region = "eu-west-1"
                      }
                    }
                    provider "aws" { region = "eu-west-1" }
                    variable "size%1$s" {}
                    variable "app%1$s_password" {}
                    resource "aws_s3_bucket" "data" {}
                    """.formatted(i));
            files.put(".gitlab/ci/app" + i + ".yml", "plan:\n  script: tofu plan\n");
        }
        try (GitLabRepository gitlab = gitLabWith(files)) {
            Cli run = init(gitlab, "--approver", "ada", "--observe", "--aws-account", "123456789012");

            assertThat(run.exit()).as(run.output()).isZero();
            assertThat(run.output().lines())
                    .hasSizeLessThan(100)
                    .allMatch(line -> line.replace(temp.toString(), "").length() < 200);
            assertThat(run.output())
                    .contains("40 needs-input", "(40 stacks): Add it to variables", "123456789012", "init-report.txt")
                    .containsOnlyOnce("settings edit");
            assertThat(pc.folder.root().resolve("init-report.txt"))
                    .content()
                    .contains(
                            "Needs secret app38_password",
                            "prod-app38: s3 states/app38",
                            "role/holdpoint-dev-app39-plan",
                            ".gitlab/ci/app39.yml");
        }
    }

    @Test
    void nothing_is_written_if_no_root_module_can_get_a_stack() throws Exception {
        try (GitLabRepository gitlab = gitLabWith(FILES)) {
            Cli run = init(gitlab, "--approver", "ada", "--observe");

            assertThat(run.exit()).as(run.output()).isEqualTo(2);
            assertThat(run.output())
                    .contains("Its state is a local file", "nothing was written")
                    .doesNotContain("Push a root module");
            assertThat(pc.folder.root()).doesNotExist();
        }
    }

    @Test
    void a_unit_gets_its_address_by_env_and_a_later_backend_file_gets_a_stack() throws Exception {
        String root = "terraform {\n  backend \"s3\" {}\n}\nresource \"terraform_data\" \"a\" {}\n";
        String backend = "bucket = \"%s\"\nkey = \"web\"\n";
        Map<String, String> files = Map.of(
                "mail/main.tf",
                root,
                "mail/terragrunt.hcl",
                """
                locals { domains = jsondecode(get_env("DOMAINS", "[]")) }
                remote_state {
                  backend = "s3"
                  config  = { bucket = "otter-${get_env("TIER")}", key = "mail", region = "eu-north-1" }
                }
                """,
                "web/main.tf",
                root,
                "web/prod.tfbackend",
                backend.formatted("prod"));
        try (GitLabRepository gitlab = gitLabWith(files)) {
            assertThat(init(gitlab, "--approver", "ada", "--observe").output())
                    .contains("1 no file without --env: mail", "--env TIER=VALUE", "web: s3 prod/web")
                    .doesNotContain("invalid text");
            pc.push(
                    gitlab.gitUrl(),
                    gitlab.token("ada"),
                    gitlab.caFile(),
                    Map.of("web/dev.tfbackend", backend.formatted("dev")));

            Cli run = init(gitlab, "--env", "TIER=prod");

            assertThat(run.output()).contains("mail: s3 otter-prod/mail", "web-dev: s3 dev/web");
            assertThat(InitWorkstation.contents(pc.folder.stacks()))
                    .containsOnlyKeys("mail.yaml", "web.yaml", "web-dev.yaml");
        }
    }

    @Test
    void on_gitlab_a_project_in_a_subgroup_works_with_a_reader_that_has_no_api_scope() throws Exception {
        try (GitLabRepository gitlab = GitLabRepository.premium(Files.createDirectory(temp.resolve("forge")))) {
            pc.push(gitlab.gitUrl(), gitlab.token("ada"), gitlab.caFile(), FILES);
            gitlab.account("ada").sshKeys =
                    List.of(pc.key(".ssh/id_ed25519") + " Ada (gitlab.example)", pc.key("desktop"));
            String reader = gitlab.gitlab
                    .server
                    .issue(gitlab.account("mallory"), false, Set.of("read_repository"), Instant.MAX)
                    .secret();
            pc.environment.putAll(Map.of(
                    "HOLDPOINT_OPERATOR_TOKEN",
                    gitlab.token("mallory"),
                    "HOLDPOINT_ATTESTOR_TOKEN",
                    gitlab.token("attestor"),
                    "HOLDPOINT_READER_TOKEN",
                    reader));
            assertThat(init(gitlab, "--approver", "ada").output())
                    .contains("$HOLDPOINT_OPERATOR_TOKEN: mallory cannot push");
            pc.environment.put("HOLDPOINT_OPERATOR_TOKEN", gitlab.token("operator"));
            assertThat(init(gitlab, "--approver", "operator").output()).contains("operator is a bot");

            Cli run = init(gitlab, "--approver", "ada");

            assertThat(run.exit()).as(run.output()).isZero();
            assertThat(pc.verify().exit()).isZero();
            assertThat(InitWorkstation.spec(pc.folder.repository())
                            .at("/forge/type")
                            .asText())
                    .isEqualTo("GitLab");
            JsonNode ada = InitWorkstation.spec(pc.folder.roster()).at("/people/0");
            assertThat(ada.at("/forgeAccounts/0/id").asLong()).isEqualTo(gitlab.id("ada"));
            assertThat(ada.path("keys")).hasSize(2);
            assertThat(pc.secret("operator-git")).containsEntry("reader-password", reader);
        }
    }
}
