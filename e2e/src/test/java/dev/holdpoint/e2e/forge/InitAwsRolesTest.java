package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.folder.AwsApplyRoles;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdpoint init} on code that assumes AWS roles. */
class InitAwsRolesTest {
    private static final String BUILDER = "arn:aws:iam::222222222222:role/builder";
    private static final String DNS = "arn:aws:iam::333333333333:role/dns";

    @TempDir
    private Path temp;

    private InitWorkstation pc;
    private GitLabRepository gitlab;

    @BeforeEach
    void a_forge() throws Exception {
        pc = new InitWorkstation(Files.createDirectory(temp.resolve("home")));
        gitlab = GitLabRepository.premium(Files.createDirectory(temp.resolve("forge")));
        gitlab.account("ada").sshKeys = List.of(pc.key(".ssh/id_ed25519"));
        pc.environment.putAll(
                Map.of("HOLDPOINT_TOKEN", gitlab.token("operator"), "HOLDPOINT_READER_TOKEN", gitlab.token("mallory")));
    }

    @AfterEach
    void stop() throws Exception {
        gitlab.close();
    }

    private static String provider(String alias, String role) {
        return """
                provider "aws" {
                  alias  = "%1$s"
                  region = "eu-west-1"
                  assume_role { role_arn = %2$s }
                }
                resource "aws_sns_topic" "%1$s" { provider = aws.%1$s }
                """.formatted(alias, role.startsWith("arn:") ? "\"" + role + "\"" : role);
    }

    private void push(Map<String, String> files) throws IOException {
        pc.push(gitlab.gitUrl(), gitlab.token("ada"), gitlab.caFile(), files);
    }

    private Cli init(String... flags) {
        return pc.run(Stream.concat(
                        Stream.of(
                                "--repo",
                                gitlab.gitUrl(),
                                "--ca-file",
                                gitlab.caFile().toString(),
                                "--yes",
                                "--approver=ada",
                                "--oidc-issuer=https://oidc.example/1"),
                        Stream.of(flags))
                .toArray(String[]::new));
    }

    private String done(Cli run) throws IOException {
        assertThat(run.exit()).as(run.output()).isZero();
        assertThat(pc.verify().exit()).isZero();
        return run.output();
    }

    /** Each listed role, with its plan role and its apply role. */
    private List<String> roles(String stack) throws IOException {
        return pc.stack(stack)
                .at("/cloud/awsProfiles")
                .valueStream()
                .map(it -> it.path("name").asText() + " " + it.path("planRole").asText() + " "
                        + it.path("applyRole").asText())
                .toList();
    }

    /** The code of an account's module, without its comments. */
    private String module(String account) {
        return AwsModule.all(pc.folder).stream()
                .filter(it -> it.account().orElseThrow().equals(account))
                .flatMap(it -> Stream.of(it.root().toFile().listFiles((any, name) -> name.startsWith("stack-"))))
                .map(file -> TextFile.readIfThere(file.toPath()).orElseThrow().replaceAll("(?m)#.*", ""))
                .collect(Collectors.joining());
    }

    @Test
    void applies_keep_the_teams_role_unless_an_administrator_is_asked_for() throws IOException {
        push(Map.of("web/main.tf", provider("shop", BUILDER) + provider("dns", DNS)));

        String said = done(init("--aws-admin-for", DNS));

        assertThat(roles("web"))
                .containsExactly(
                        BUILDER + " arn:aws:iam::222222222222:role/holdpoint-web-plan " + BUILDER,
                        DNS
                                + " arn:aws:iam::333333333333:role/holdpoint-web-plan arn:aws:iam::333333333333:role/holdpoint-web-apply");
        assertThat(pc.stack("web").at("/cloud/apply").toString()).contains(BUILDER);
        assertThat(module("222222222222"))
                .contains("\"Deny\", Action = \"sts:AssumeRole\"")
                .doesNotContain("AdministratorAccess");
        assertThat(module("333333333333")).contains("\"Deny\", Action = \"sts:AssumeRole\"", "AdministratorAccess");
        assertThat(said).contains("team-roles-web.txt").doesNotContain("No new stack uses", "credential ");
        assertThat(pc.folder.root().resolve("team-roles-web.txt"))
                .content()
                .contains(BUILDER, "222222222222:oidc-provider/oidc.example/1", "holdpoint-runs-apply:web\"")
                .doesNotContain(DNS, "runs-plan");
    }

    private static String backend(String key, String region, String more) {
        return "terraform {\n  backend \"s3\" {\n    bucket = \"states\"\n    key = \"%s\"\n    region = \"%s\"\n%s\n  }\n}\n"
                .formatted(key, region, more);
    }

    /** The printed command replaces the role's whole policy, and a trust policy has one statement of that name. */
    @Test
    void a_later_stack_keeps_the_earlier_ones_in_the_policies_of_the_teams_roles() throws IOException {
        push(Map.of("web/main.tf", provider("shop", BUILDER) + backend("web", "eu-west-1", "")));
        done(init("--write-back", "--aws-account=222222222222"));

        push(Map.of("mail/main.tf", provider("shop", BUILDER) + backend("mail", "eu-west-1", "")));
        done(init("--write-back", "--aws-account=222222222222"));

        assertThat(pc.folder.root().resolve("team-roles-mail.txt"))
                .content()
                .contains(
                        "It replaces the earlier one",
                        "runs-apply:web",
                        "runs-apply:mail",
                        ":::states/web",
                        ":::states/mail");

        push(Map.of("zone/main.tf", "resource \"terraform_data\" \"a\" {}\n" + backend("zone", "eu-west-1", "")));
        done(init("--write-back", "--aws-account=222222222222"));

        assertThat(pc.folder.root().resolve("team-roles-zone.txt"))
                .content()
                .contains("--role-name builder", ":::states/web", ":::states/mail", ":::states/zone")
                .doesNotContain("trust policy");
    }

    @Test
    void the_region_of_a_backend_does_not_become_code_of_the_roles() throws IOException {
        push(Map.of(
                "web/main.tf",
                provider("shop", BUILDER)
                        + backend("web", "eu-west-1\\\"\\n  profile = \\\"other", "role_arn = \"" + DNS + "\"")));

        Cli run = init("--observe");

        assertThat(run.output().replaceAll("\\s+", " ")).contains("is not the name of a region");
        assertThat(run.exit()).isNotZero();
        assertThat(AwsModule.all(pc.folder)).isEmpty();
    }

    @Test
    void an_observing_stack_gets_nothing_that_can_write_and_its_cutover_adds_no_administrator() throws IOException {
        push(Map.of("web/main.tf", provider("shop", BUILDER) + backend("web", "eu-west-1", "")));

        String said = done(init("--observe", "--aws-account=222222222222"));

        assertThat(said).doesNotContain("team-roles", "trust policy");
        assertThat(AwsApplyRoles.enable(pc.folder, "web")).isEmpty();
        assertThat(module("222222222222")).doesNotContain("AdministratorAccess");
    }

    @Test
    void a_computed_role_is_listed_only_for_the_stack_that_the_flag_names() throws IOException {
        String computed = "resource \"terraform_data\" \"role\" {}\n" + provider("shop", "terraform_data.role.output");
        push(Map.of("web/main.tf", computed, "mail/main.tf", computed));

        assertThat(init("--aws-profile", "wep=" + BUILDER).output())
                .contains("names wep, but the stacks are: mail, web");
        assertThat(init("--aws-profile", BUILDER + "=111111111111").output()).contains("another account than its own");
        String said = done(init("--aws-profile", "web=" + BUILDER, "--aws-account", "mail=111111111111"));

        assertThat(roles("web")).singleElement().asString().startsWith(BUILDER);
        assertThat(roles("mail")).isEmpty();
        assertThat(module("111111111111")).doesNotContain("\"sts:AssumeRole\"");
        assertThat(said).contains("--aws-profile STACK=ARN");
    }

    @Test
    void a_unit_gets_its_roles_in_the_account_of_its_iam_role_and_that_role_never_plans() throws IOException {
        push(Map.of(
                "web/terragrunt.hcl",
                "iam_role = \"" + BUILDER + "\"\n",
                "web/main.tf",
                "provider \"aws\" { region = \"eu-west-1\" }\nresource \"aws_sns_topic\" \"a\" {}\n"));

        assertThat(init("--aws-account", "web=111111111111").output()).contains("must be in that account");
        assertThat(init("--aws-plan-role", BUILDER, "--aws-apply-role", BUILDER + "-2")
                        .output())
                .contains("cannot be its plan role");
        done(init("--aws-account", "111111111111"));

        assertThat(pc.stack("web").at("/cloud/plan").toString()).contains("222222222222:role/holdpoint-web-plan");
        assertThat(pc.stack("web").at("/cloud/apply").toString()).contains(BUILDER);
    }
}
