package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.admin.SettingsSignCommand;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.devtools.forge.GiteaUser;
import dev.holdpoint.encryption.PrivateKeys;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.gitea.GiteaAudit;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdpoint init} against a real Gitea, with real Git and ssh-keygen. */
@ExtendWith(GiteaExtension.class)
class InitOnGiteaTest {
    private static final AtomicInteger TESTS = new AtomicInteger();
    private static final Map<String, String> FILES = Map.of(
            "live/prod/main.tf", """
   module "db" { source = "../../modules/db" }
   resource "aws_s3_bucket" "uploads" {}
   resource "aws_vpc" "main" {}
   """,
            "modules/db/main.tf", "resource \"aws_db_instance\" \"this\" {}\n",
            "live/dev/main.tf", "resource \"terraform_data\" \"web\" {}\n");

    private final int number = TESTS.incrementAndGet();
    private final String ada = "Ada_" + number;
    private final String ben = "ben-" + number;
    private final String cleo = "cleo-" + number;
    private GiteaServer gitea;
    private Path caFile;
    private InitWorkstation pc;
    private String url;
    private String head;
    private String adasKey;

    @BeforeEach
    void a_repository_and_a_person_with_a_key(GiteaExtension.Running running, @TempDir Path home) throws IOException {
        gitea = running.server();
        caFile = running.authority().certificateFile();
        gitea.createRepository("init", "infra-" + number, List.of("operator", "attestor", ada));
        gitea.user("reader");
        gitea.admin()
                .send("PUT", "/repos/init/infra-" + number + "/collaborators/reader", Map.of("permission", "read"));
        gitea.admin().send("PATCH", "/repos/init/infra-" + number, Map.of("private", true));
        url = gitea.url() + "/init/infra-" + number + ".git";
        pc = new InitWorkstation(home);
        head = push(FILES);
        adasKey = upload(ada, pc.key(".ssh/id_ed25519"));
    }

    private String push(Map<String, String> files) throws IOException {
        return pc.push(url, gitea.token("operator"), caFile, files);
    }

    private String upload(String login, String key) {
        gitea.admin().post("/admin/users/" + gitea.user(login).name() + "/keys", Map.of("title", "laptop", "key", key));
        return key;
    }

    private Cli init(String... flags) {
        pc.environment.putIfAbsent("HOLDPOINT_TOKEN", gitea.token("operator"));
        pc.environment.putIfAbsent("HOLDPOINT_READER_TOKEN", gitea.token("reader"));
        return pc.run(Stream.concat(Stream.of("--repo", url, "--ca-file", caFile.toString()), Stream.of(flags))
                .toArray(String[]::new));
    }

    private static String done(Cli run) {
        assertThat(run.exit()).as(run.output()).isZero();
        return run.output().replaceAll("\\s+", " ");
    }

    private void refused(Cli run, String... words) {
        assertThat(run.output().replaceAll("\\s+", " "))
                .contains(words)
                .doesNotContain("Usage:", gitea.token("operator"));
        assertThat(run.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(pc.folder.root()).doesNotExist();
        assertThat(pc.home.resolve(".local")).doesNotExist();
    }

    @Test
    void local_values_need_consent_and_their_secrets_stay_out_of_the_folder_also_in_a_later_run() throws IOException {
        String root = "variable \"session_key\" {}\nresource \"terraform_data\" \"web\" {}\n";
        push(Map.of(
                ".gitignore",
                "*.tfvars\n*.tfstate\n",
                "live/dev/main.tf",
                root,
                "live/dev/terraform.tfvars",
                "session_key = \"first-secret\"\n",
                "live/dev/terraform.tfstate",
                "{\"resources\": [{}]}"));
        String checkout = pc.home.resolve("infra").toString();
        refused(
                init(
                        "--approver",
                        ada,
                        "--checkout",
                        checkout,
                        "--yes",
                        "--local-values",
                        "--secret-variable",
                        "sesion_key"),
                "sesion_key",
                "they get session_key");

        String first = done(init("--approver", ada, "--checkout", checkout, "--yes"));

        assertThat(first).contains("run init with --local-values", "State live/dev/terraform.tfstate");
        assertThat(pc.secrets().stackSecrets("live-dev")).doesNotExist();
        assertThat(pc.stack("live-dev").path("existingState").asText()).isEqualTo("local live/dev/terraform.tfstate");

        Files.delete(pc.folder.stacks().resolve("live-dev.yaml"));
        String later = done(init("--checkout", checkout, "--yes", "--local-values"));

        assertThat(pc.secrets().stackSecrets("live-dev").resolve("session_key"))
                .content()
                .isEqualTo("first-secret");
        assertThat(pc.secrets().statePointer("live-dev")).hasContent(checkout + "/live/dev/terraform.tfstate");
        assertThat(first + later + InitWorkstation.contents(pc.folder.root())).doesNotContain("first-secret");
        done(pc.verify());
    }

    @Test
    void one_person_gets_a_signed_folder_and_the_secrets_stay_outside_it() throws IOException {
        String said = done(init(
                "--approver",
                ada,
                "--set",
                "pullPolicy=Never",
                "--provider-mirror",
                "https://mirror.example/",
                "--yes"));

        assertThat(said)
                .contains(
                        "(Gitea), branch main",
                        "You work alone",
                        "share one account",
                        "Cluster hardening starts in Audit")
                .doesNotContain("Signatures are missing", gitea.token("operator"));
        done(pc.verify());
        Map<String, String> files = InitWorkstation.contents(pc.folder.root());
        assertThat(files)
                .containsOnlyKeys(
                        "README.md",
                        "init-report.txt",
                        "agents.yaml",
                        "values.yaml",
                        "settings/10-roster.yaml",
                        "settings/20-repository.yaml",
                        "settings/30-policy.yaml",
                        "settings/stacks/live-dev.yaml",
                        "settings/stacks/live-prod.yaml",
                        "settings/guards/live-prod.yaml");
        assertThat(String.join("", files.values())).doesNotContain("PRIVATE KEY", gitea.token("operator"));
        JsonNode roster = InitWorkstation.spec(pc.folder.roster());
        assertThat(roster.path("solo").asBoolean()).isTrue();
        assertThat(roster.at("/people/0/name").asText()).isEqualTo("ada-" + number);
        assertThat(roster.at("/people/0/forgeAccounts/0").toString())
                .isEqualTo("{\"forge\":\"" + gitea.host() + "\",\"id\":"
                        + gitea.user(ada).id() + "}");
        assertThat(roster.at("/people/0/keys").findValuesAsText("publicKey")).containsExactly(adasKey);
        assertThat(pc.stack("live-prod").at("/capabilities/baseline").asText()).isEqualTo(head);
        assertThat(pc.stack("live-prod").path("forgeReviews").asText()).isEqualTo("Count");
        assertThat(pc.stack("live-prod").at("/providerDownloads/mirror").asText())
                .isEqualTo("https://mirror.example/");
        assertThat(pc.stack("live-prod").path("policies").toString()).isEqualTo("[\"production\"]");
        assertThat(pc.stack("live-dev").path("policies").toString()).isEqualTo("[\"non-production\"]");
        assertThat(InitWorkstation.spec(pc.folder.guards().resolve("live-prod.yaml"))
                        .path("types")
                        .toString())
                .isEqualTo("[\"aws_db_instance\",\"aws_s3_bucket\"]");
        assertThat(pc.values().path("hardening").asText()).isEqualTo("Audit");
        assertThat(pc.values().path("pullPolicy").asText()).isEqualTo("Never");

        assertThat(Stream.of(
                                pc.secrets().root(),
                                pc.secrets().secrets(),
                                pc.secrets().statesKey())
                        .map(InitOnGiteaTest::mode))
                .containsExactly("rwx------", "rw-------", "rw-------");
        for (String role : List.of("operator", "attestor")) {
            Map<String, String> signing = pc.secret(role + "-signing");
            String line = ((Parsed.Ok<SshPrivateKey>) SshPrivateKey.parse(signing.get("key")))
                    .value()
                    .key()
                    .line();
            assertThat(InitWorkstation.spec(pc.folder.repository())
                            .path(role + "Key")
                            .asText())
                    .isEqualTo(line + " " + role);
            assertThat(signing.get("states"))
                    .isEqualTo(Files.readString(pc.secrets().statesKey()));
            assertThat(PrivateKeys.publicKeys(signing.get("states")))
                    .containsExactly(pc.values().path("statesKey").asText());
            assertThat(pc.secret(role + "-git"))
                    .containsEntry("url", url)
                    .containsEntry("username", "operator")
                    .containsEntry("password", gitea.token("operator"));
        }
        assertThat(pc.secret("operator-signing").get("key"))
                .isNotEqualTo(pc.secret("attestor-signing").get("key"));
    }

    private static String mode(Path file) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_team_is_told_who_must_sign_and_one_command_signs_the_folder() throws IOException {
        upload(ben, pc.key("ben"));
        gitea.user(cleo);
        pc.key("stranger");

        String said = done(init(
                "--approver",
                ben + "," + ada + "," + cleo,
                "--attestor-token-file",
                gitea.tokenFile("attestor").toString(),
                "--reader-token-file",
                gitea.tokenFile("reader").toString(),
                "--yes"));

        assertThat(said)
                .contains(
                        "agent, run by ada-" + number,
                        ben + "-agent, run by " + ben,
                        cleo + "-agent, run by " + cleo,
                        "kept at tiers low and normal, in production too",
                        "no SSH key: approves by review only",
                        "1 more signature is needed, by " + ben,
                        "holdpoint settings sign -f " + pc.folder.settings())
                .doesNotContain("weaker");
        assertThat(pc.verify().exit()).isEqualTo(Exit.REFUSED);
        assertThat(InitWorkstation.spec(pc.folder.policy())
                        .at("/tiers/2/approvals")
                        .asInt())
                .isEqualTo(2);
        assertThat(pc.secret("operator-git")).containsEntry("reader-password", gitea.token("reader"));
        assertThat(pc.secret("console-git"))
                .containsOnlyKeys("url", "username", "password")
                .containsEntry("password", pc.secret("operator-git").get("reader-password"));
        assertThat(pc.secret("attestor-git"))
                .containsOnlyKeys("url", "username", "password")
                .containsEntry("password", gitea.token("attestor"));

        Map<String, String> before = InitWorkstation.contents(pc.folder.root());
        assertThat(sign("stranger").output()).contains("is not on the roster");
        assertThat(done(sign(".ssh/id_ed25519"))).contains("Still missing", "by " + ben);
        assertThat(InitWorkstation.contents(pc.folder.root())).isEqualTo(before);
        assertThat(done(sign("ben"))).contains("No signature is missing");
        done(pc.verify());
    }

    @Test
    void authors_and_bots_join_on_the_first_run_and_once_it_is_installed() throws IOException {
        upload(ben, pc.key("ben"));
        String dan = gitea.user("dan-" + number).name();
        String bot = gitea.user("renovate-" + number).name();
        gitea.user(cleo);
        refused(init("--approver", ada, "--author", cleo, "--yes"), "needs a second approver");
        refused(init("--approver", ada + "," + ben, "--bot", "operator", "--yes"), "Holdpoint itself uses");
        refused(
                init("--approver", ada + "," + ben, "--bot", bot + "=nobody", "--yes"),
                "the owner nobody is not on the roster");
        assertThat(done(init("--approver", ada + "," + ben, "--author", cleo, "--yes")))
                .contains(cleo + ": account", "cannot approve");
        done(sign("ben"));
        done(pc.verify());
        assertThat(init("--author", dan, "--yes").output()).contains("must be installed before");

        Processes.must(
                pc.home.resolve("infra"),
                "env",
                "GIT_SSL_CAINFO=" + caFile,
                "git",
                "push",
                "-q",
                url.replace("://", "://user:" + gitea.token("operator") + "@"),
                "main:holdpoint-ledger");
        String signed = Files.readString(pc.folder.roster()).replace("name: " + cleo, "name: " + cleo + " # on call");
        Files.writeString(pc.folder.roster(), signed.replace("stacks: []", "stacks: [live-prod]"));
        assertThat(init("--author", dan, "--yes").output())
                .contains("10-roster.yaml has no valid signature by your key");
        Files.writeString(pc.folder.roster(), signed);
        Path first = Files.writeString(pc.home.resolve("first.yaml"), signed);
        assertThat(done(init("--author", dan + "," + cleo, "--bot", bot + "=" + dan, "--yes")))
                .contains(cleo + " is on the roster already", "version 2", "ApproverRoster people: 1 more signature")
                .doesNotContain("still needs permission");
        done(sign("ben"));

        CanonicalSettings texts = new CanonicalSettings();
        SettingsDocument before = texts.document(SettingsReader.objects(first).getFirst());
        SettingsDocument after =
                texts.document(SettingsReader.objects(pc.folder.roster()).getFirst());
        Roster roster = texts.roster(after).orThrow();
        assertThat(SignaturePolicy.nextRoster(
                        after, roster, before, texts.roster(before).orThrow()))
                .isInstanceOf(Standing.InForce.class);
        assertThat(roster.content().people())
                .filteredOn(person -> !person.mayVoteOn("live-prod"))
                .extracting(Person::name)
                .containsExactly(cleo, dan);
        assertThat(roster.behind(new ForgeAccount(gitea.host(), gitea.user(bot).id())))
                .containsExactly(dan);
        assertThat(pc.folder.roster()).content().contains("# on call");
    }

    @Test
    void the_teams_rules_are_kept_and_its_ci_is_reported() throws IOException {
        push(Map.of(
                ".gitea/workflows/plan.yml",
                "\uFEFFon: push\r\njobs:\r\n  plan:\r\n    steps:\r\n    - run: tofu plan\r\n"));

        assertThat(done(init("--approver", ada, "--yes")))
                .contains(
                        ".gitea/workflows/plan.yml:1: runs for Holdpoint's branches and tags",
                        "tags-ignore: ['holdpoint/[a-z0-9]**']",
                        "plan.yml:3: job plan runs tofu plan",
                        "1. Edit the CI files",
                        "needs no bypass");
        assertThat(InitWorkstation.spec(pc.folder.repository()).path("forge").toString())
                .isEqualTo(
                        "{\"type\":\"Gitea\",\"branchRules\":\"All\",\"merge\":\"PullRequest\",\"mergeOtherEdits\":true}");
    }

    private Cli sign(String key) {
        return Cli.run(
                new SettingsSignCommand(),
                "-f",
                pc.folder.root().toString(),
                "--key",
                pc.home.resolve(key).toString());
    }

    @Test
    void two_people_get_quorums_that_the_one_who_did_not_request_can_reach() throws IOException {
        gitea.user(ben);
        refused(
                init("--approver", ada + "," + ben, "--yes"),
                "two approvers need an SSH key",
                "--approver " + ben + "=FILE.pub");

        pc.key("ben");
        done(init("--approver", ada + "," + ben + "=~/ben.pub", "--yes"));

        for (JsonNode policy : InitWorkstation.documents(pc.folder.policy())) {
            assertThat(policy.at("/spec/tiers").findValuesAsText("approvals")).containsOnly("1");
            assertThat(policy.at("/spec/tiers").findValuesAsText("touch")).containsOnly("NotRequired");
        }
    }

    @Test
    void reviews_do_not_count_if_holdpoint_could_submit_them() throws IOException {
        pc.environment.put("HOLDPOINT_TOKEN", gitea.token(gitea.admin().name()));
        refused(
                init("--approver", ada),
                "reviews will not count",
                "site-admin is an administrator",
                "run the command again with --yes");

        pc.environment.put("HOLDPOINT_TOKEN", gitea.token(ada));
        assertThat(done(init("--approver", ada, "--yes")))
                .contains("reviews will not count", ada + ", who is an approver");
        assertThat(pc.stack("live-prod").has("forgeReviews")).isFalse();
        assertThat(pc.stack("live-prod").has("triggers")).isFalse();
    }

    @Test
    void a_second_run_keeps_every_file_and_adds_the_new_stack() throws IOException {
        done(init("--approver", ada, "--provider-mirror", "https://mirror.example/", "--yes"));
        Files.move(
                pc.folder.stacks().resolve("live-dev.yaml"), pc.folder.stacks().resolve("moved.yaml"));
        Map<String, String> before = InitWorkstation.contents(pc.folder.root());
        Map<String, String> secrets = InitWorkstation.contents(pc.home.resolve(".local"));
        assertThat(done(init("--approver", ada, "--yes")))
                .contains("no new stack", "Not used: --image, --installer, --ca-file, --approver");
        assertThat(InitWorkstation.contents(pc.folder.root())).isEqualTo(before);

        push(Map.of(
                "live/data/main.tf",
                "resource \"aws_dynamodb_table\" \"t\" {}\n",
                "live/broken/main.tf",
                "resource {{{\n"));
        assertThat(done(init("--yes"))).contains("live-broken", "Unsupported stacks get no file");

        Map<String, String> after = InitWorkstation.contents(pc.folder.root());
        assertThat(after)
                .containsAllEntriesOf(before)
                .hasSize(before.size() + 3)
                .containsKeys("init-report-2.txt", "settings/stacks/live-data.yaml", "settings/guards/live-data.yaml");
        assertThat(pc.stack("live-data").path("forgeReviews").asText()).isEqualTo("Count");
        assertThat(pc.stack("live-data").at("/providerDownloads/mirror").asText())
                .isEqualTo("https://mirror.example/");
        assertThat(InitWorkstation.contents(pc.home.resolve(".local"))).isEqualTo(secrets);
        done(pc.verify());
    }

    private String cloud(String stack, String field) throws IOException {
        return pc.stack(stack).path("cloud").path(field).toString();
    }

    @Test
    void each_stack_gets_the_identities_of_its_cloud() throws IOException {
        String id = "11111111-1111-1111-1111-11111111111";
        push(Map.of(
                "gcp/main.tf",
                "resource \"google_pubsub_topic\" \"a\" {}\n",
                "azure/main.tf",
                "resource \"azurerm_resource_group\" \"a\" {}\n",
                "dns/main.tf",
                "provider \"aws\" { profile = \"dns\" }\n",
                "old/main.tf",
                "provider \"aws\" { profile = \"old\" }\n"));
        String said = done(init(
                "--approver",
                ada,
                "--yes",
                "--aws-account=123456789012",
                "--aws-region=eu-west-1",
                "--aws-profile=dns=222222222222",
                "--aws-plan-role=old=arn:aws:iam::333333333333:role/read",
                "--aws-apply-role=old=arn:aws:iam::333333333333:role/write",
                "--oidc-issuer=https://oidc.example/id/1",
                "--google-provider=projects/1/locations/global/workloadIdentityPools/p/providers/k",
                "--google-plan-account=plan@p.iam.gserviceaccount.com",
                "--google-apply-account=apply@p.iam.gserviceaccount.com",
                "--azure-tenant=" + id + 1,
                "--azure-subscription=" + id + 2,
                "--azure-plan-client=" + id + 3,
                "--azure-apply-client=" + id + 4));

        done(pc.verify());
        assertThat(said)
                .contains("-chdir=" + pc.folder.root() + "/aws-roles apply")
                .doesNotContain("credential ", "No new stack uses");
        assertThat(cloud("live-prod", "plan")).contains("123456789012:role/holdpoint-live-prod-plan", "eu-west-1");
        assertThat(cloud("live-prod", "apply")).contains("role/holdpoint-live-prod-apply");
        assertThat(cloud("dns", "awsProfiles")).contains("222222222222:role/holdpoint-dns-plan");
        assertThat(cloud("old", "awsProfiles")).contains("role/read", "role/write");
        assertThat(cloud("gcp", "plan")).contains("plan@p").doesNotContain("AWS_");
        assertThat(cloud("azure", "apply")).contains(id + 1, id + 2, id + 4).doesNotContain(id + 3);
        assertThat(pc.stack("live-dev").has("cloud")).isFalse();
        assertThat(InitWorkstation.contents(pc.folder.root()).keySet())
                .filteredOn(file -> file.contains("/stack-"))
                .containsExactlyInAnyOrder("aws-roles/stack-dns.tf", "aws-roles-123456789012/stack-live-prod.tf");
    }

    @Test
    void wrong_cloud_flags_write_nothing() {
        String role = "=arn:aws:iam::123456789012:role/ci";
        refused(init("--aws-account=12"), "12 digits");
        refused(init("--cloud-env=AWS_SECRET_ACCESS_KEY=x"), "belong in the stack's secrets");
        refused(init("--commit", head), "is not that folder");
        refused(init("--approver", ada, "--aws-account=prod=123456789012"), "the stacks are: live-dev, live-prod");
        refused(init("--approver", ada, "--aws-plan-role" + role), "also needs --aws-apply-role");
        refused(init("--approver", ada, "--aws-plan-role" + role, "--aws-apply-role" + role), "cannot both use");
    }

    @Test
    void a_root_of_an_unmerged_commit_gets_the_earlier_account_and_the_baseline_of_the_base_branch()
            throws IOException {
        Wait.until(
                "Gitea has processed the first push",
                Duration.ofMinutes(1),
                () -> !gitea.admin()
                        .get("/repos/init/infra-" + number)
                        .path("empty")
                        .asBoolean());
        gitea.admin().post("/repos/init/infra-" + number + "/branches", Map.of("new_branch_name", "base"));
        done(init("--approver", ada, "--yes", "--branch=base", "--aws-account=123456789012", "--aws-region=eu-west-1"));
        Map<String, String> before = InitWorkstation.contents(pc.folder.root());
        String commit = push(Map.of(
                "queue/main.tf", "terraform {\n  backend \"local\" {}\n}\nresource \"aws_sqs_queue\" \"a\" {}\n"));

        assertThat(done(init("--commit", commit, "--yes"))).contains("not merged", "hashicorp/aws", "aws-roles apply");

        done(pc.verify());
        assertThat(pc.stack("queue").has("existingState")).isFalse();
        assertThat(pc.stack("queue").at("/capabilities/baseline").asText()).isEqualTo(head);
        assertThat(cloud("queue", "plan")).contains("123456789012:role/holdpoint-queue-plan", "eu-west-1");
        assertThat(InitWorkstation.contents(pc.folder.root()))
                .containsAllEntriesOf(before)
                .containsKey("aws-roles/stack-queue.tf");
    }

    @Test
    void on_a_terminal_it_offers_defaults_and_asks_again_after_a_wrong_answer() throws IOException {
        Path clone = pc.home.resolve("infra");
        Processes.must(clone, "git", "remote", "add", "origin", url.replace("://", "://ada:hunter2@"));
        String[] flags = {
            "--checkout",
            clone.toString(),
            "--ca-file",
            caFile.toString(),
            "--oidc-issuer=https://oidc.eks.example/id/1"
        };
        List<String> answers = List.of(
                "",
                "expired",
                gitea.token("operator"),
                "",
                gitea.token("operator"),
                gitea.token("reader"),
                "nobody-here",
                "@" + ada,
                "",
                "~/infra/spare",
                "~/stick/spare",
                "maybe",
                "",
                "yes",
                "123",
                "123456789012",
                "eu-west-1",
                "no",
                "s3://A",
                "s3://shop-copies/prod",
                "eu-north-1");

        refused(pc.type(Stream.concat(answers.stream(), Stream.of("")).toList(), flags), "cancelled");
        String said =
                done(pc.type(Stream.concat(answers.stream(), Stream.of("y")).toList(), flags));

        assertThat(said)
                .contains(
                        "does not accept the token",
                        "must not get a token that can push",
                        "has no user nobody-here",
                        "could get into Git",
                        "off this machine now",
                        "--aws-account takes an account ID",
                        "AWS_REGION=eu-west-1");
        JsonNode written = InitWorkstation.spec(pc.folder.repository());
        assertThat(written.at("/stateCopies").toString()).contains("shop-copies", "eu-north-1");
        assertThat(written.at("/forge/requires").toString()).isEqualTo("[\"SignedCommits\"]");
        assertThat(written.at("/forge/mergeOtherEdits").asBoolean()).isTrue();
        assertThat(written.at("/commits/operatorEmail").asText()).isEqualTo("operator@shop.example");
        assertThat(said)
                .contains("type yes or no", written.path("operatorKey").asText(), "list-open-id-connect-providers");
        assertThat(pc.folder.root().resolve("aws-roles/main.tf")).content().contains("default     = true");
        assertThat(pc.prompts.getFirst()).isEqualTo("Repository [" + url.replace(".git", "") + "]:");
        assertThat(pc.prompts)
                .filteredOn(prompt -> prompt.contains("token"))
                .hasSize(5)
                .allMatch(prompt -> prompt.startsWith("(hidden)"));
        done(pc.verify());
    }

    @Test
    void files_as_windows_saves_them_give_the_same_result() throws IOException {
        Path token = Files.write(
                pc.home.resolve("token"),
                ("\uFEFF" + gitea.token("operator") + "\r\n").getBytes(StandardCharsets.UTF_16LE));
        Path ca = Files.writeString(
                pc.home.resolve("ca.pem"),
                "\uFEFF"
                        + (gitea.caBundle() + Files.readString(pc.home.resolve(".ssh/id_ed25519")))
                                .replace("\n", "\r\n"));
        Path values = Files.write(
                pc.home.resolve("more.yaml"),
                "\uFEFFstandbyStacks: 0\r\ninstallers: []\r\n".getBytes(StandardCharsets.UTF_16BE));

        done(pc.run(
                "--repo",
                url.replace(".git", "/"),
                "--ca-file",
                ca.toString(),
                "--token-file",
                token.toString(),
                "--reader-token-file",
                gitea.tokenFile("reader").toString(),
                "--values",
                values.toString(),
                "--approver",
                ada,
                "--yes"));

        assertThat(pc.secret("operator-git"))
                .containsEntry("password", gitea.token("operator"))
                .containsEntry("url", url);
        assertThat(InitWorkstation.spec(pc.folder.repository()).path("caBundle").asText())
                .isEqualTo(gitea.caBundle());
        assertThat(pc.values().path("standbyStacks").asInt(-1)).isZero();
        assertThat(pc.values().path("installers").toString()).isEqualTo("[\"installer@shop.example\"]");
    }

    @Test
    void each_mistake_names_its_remedy_and_writes_nothing() throws IOException {
        refused(pc.run("--repo", url, "--approver", ada), "certificate", "--ca-file");
        refused(pc.run("--repo", url, "--ca-file", caFile.toString()), "--operator-token-file", "write:repository");
        refused(
                pc.run(
                        "--repo",
                        url,
                        "--ca-file",
                        caFile.toString(),
                        "--token-file",
                        gitea.tokenFile("operator").toString()),
                "--reader-token-file",
                "read:repository");
        refused(
                init("--reader-token-file", gitea.tokenFile("operator").toString()),
                "must not get a token that can push");
        refused(init("--yes"), "--approver LOGIN");
        refused(init("--approver", ada, "--token-file", gitea.token("operator")), "name of a file, not the token");
        refused(
                init(
                        "--approver",
                        ada,
                        "--operator-token-file",
                        gitea.tokenFile("reader").toString()),
                "cannot read its own account");
        refused(
                init(
                        "--approver",
                        ada,
                        "--attestor-token-file",
                        gitea.tokenFile(gitea.user(ben).name()).toString()),
                ben + " has no access",
                "as a collaborator");
        refused(init("--approver", ada + "," + ada), "name each person once");
        refused(init("--approver", "../admin"), "is not a login");
        refused(init("--approver", ada, "--me", ben), "is not one of the approvers");
        refused(init("--approver", ada, "--agent", "My Agent"), "lower-case letters");
        refused(init("--approver", ada, "--branch", "trunk", "--yes"), "cannot clone the branch trunk");
        refused(
                init(
                        "--approver",
                        ada,
                        "--secrets",
                        pc.folder.root().resolve("x/../keys").toString(),
                        "--yes"),
                "inside the folder that goes to Git");
        refused(init("--approver", ada, "--set", "rosterPin=abc"), "init computes");
        refused(init("--approver", ada, "--provider-mirror", "http://mirror"), "https URL");
        pc.key("weak", "-t", "rsa", "-b", "2048");
        refused(init("--approver", ada, "--key", pc.home.resolve("weak").toString()), "3072");
        FileTree.delete(pc.home.resolve(".ssh"));
        refused(init("--approver", ada, "--yes"), "ssh-keygen -t ed25519");

        Path own = TextFile.write(pc.folder.values(), "mine: true\n");
        assertThat(init("--approver", ada, "--yes").output()).contains(own + " exists, and init overwrites nothing");
        assertThat(InitWorkstation.contents(pc.folder.root()))
                .containsExactly(Map.entry("values.yaml", "mine: true\n"));
    }

    @Test
    void a_token_is_never_sent_to_an_origin_that_nobody_has_seen() {
        Path clone = pc.home.resolve("infra");
        Processes.must(clone, "git", "remote", "add", "origin", url);
        pc.environment.put("HOLDPOINT_TOKEN", gitea.token("operator"));

        refused(
                pc.run("--checkout", clone.toString(), "--ca-file", caFile.toString(), "--approver", ada, "--yes"),
                "name the repository with --repo");
    }

    @Test
    void a_local_key_joins_the_roster_only_if_the_user_names_it() throws IOException {
        upload(ben, pc.key("ben"));
        String token = pc.key("token");
        refused(init("--approver", ben, "--yes"), "no key in ~/.ssh is listed for " + ben);
        refused(init("--approver", ada + "=~/token.pub", "--yes"), "pass --key");

        assertThat(done(init(
                        "--approver",
                        ada + "=~/token.pub",
                        "--key",
                        pc.home.resolve("token").toString(),
                        "--yes")))
                .contains("Nobody can import an existing state");
        assertThat(InitWorkstation.spec(pc.folder.roster()).findValuesAsText("publicKey"))
                .containsExactly(token);
    }

    @Test
    void private_keys_cannot_be_committed_by_accident() throws IOException {
        refused(
                init(
                        "--approver",
                        ada,
                        "--secrets",
                        pc.home.resolve("infra/keys").toString(),
                        "--yes"),
                "inside a Git checkout");

        Processes.must(pc.home, "git", "init", "-q");
        done(init("--approver", ada, "--yes"));
        assertThat(Processes.must(pc.home, "git", "status", "--porcelain", "--untracked-files=all"))
                .contains("values.yaml")
                .doesNotContain(".local");
    }

    @Test
    void the_ledger_of_an_earlier_installation_is_noticed() throws IOException {
        // Not through the API, which takes the repository for empty until Gitea has processed the first push.
        Processes.must(
                pc.home.resolve("infra"),
                "env",
                "GIT_SSL_CAINFO=" + caFile,
                "git",
                "push",
                "-q",
                url.replace("://", "://user:" + gitea.token("operator") + "@"),
                "main:holdpoint-ledger");

        refused(init("--approver", ada, "--yes"), "has the branch holdpoint-ledger of another installation");
    }

    @Test
    void a_second_run_copies_nothing_from_files_that_were_edited_after_signing() throws IOException {
        done(init("--approver", ada, "--provider-mirror", "https://mirror.example/", "--yes"));
        push(Map.of("live/data/main.tf", "resource \"aws_vpc\" \"main\" {}\n"));
        Path stack = pc.folder.stacks().resolve("live-prod.yaml");
        Files.writeString(stack, Files.readString(stack).replace("mirror.example", "edited.example"));
        String repository = Files.readString(pc.folder.repository());
        Files.writeString(pc.folder.repository(), repository.replace("baseBranch: main", "baseBranch: edited"));
        assertThat(init("--yes").output()).contains("20-repository.yaml has no valid signature by your key");

        Files.writeString(pc.folder.repository(), repository);
        done(init("--yes"));

        assertThat(pc.stack("live-data").path("providerDownloads").toString())
                .contains("hosts")
                .doesNotContain("edited.example");
    }

    @Test
    void the_read_only_token_may_belong_to_the_operators_account() throws IOException {
        SSLContext trust = Trust.context(gitea.caBundle());
        String basic = Base64.getEncoder()
                .encodeToString(("operator:" + gitea.password("operator")).getBytes(StandardCharsets.UTF_8));
        String token = new GiteaUser(
                        HttpClient.newBuilder().sslContext(trust).build(), gitea.url(), "operator", "Basic " + basic)
                .post("/users/operator/tokens", Map.of("name", "read-" + number, "scopes", List.of("read:repository")))
                .path("sha1")
                .asText();
        pc.environment.put("HOLDPOINT_READER_TOKEN", token);

        done(init("--approver", ada, "--yes"));

        assertThat(pc.secret("operator-git")).containsEntry("reader-password", token);
        assertThatThrownBy(() -> pc.push(url, token, caFile, Map.of("README", "x")))
                .hasMessageContaining("403");
        assertThat(new GiteaAudit(
                                new ForgeAddress(gitea.url(), "init", "infra-" + number),
                                () -> token,
                                Optional.of(trust),
                                Clock.systemUTC())
                        .audit(ForgeAudit.Account.READER, "main", new ForgeSpec(), CommitStyle.DEFAULT))
                .singleElement()
                .matches(problem -> !problem.fatal());
    }
}
