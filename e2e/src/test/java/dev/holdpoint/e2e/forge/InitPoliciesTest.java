package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.e2e.aws.SimulatedAccounts;
import dev.holdpoint.e2e.aws.SimulatedAccounts.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Judges the AWS policies that {@code init} writes with an IAM simulator. No test has used real IAM. */
@InPodLane
class InitPoliciesTest {
    private static final String SHOP = "111111111111";
    private static final String DNS = "222222222222";
    private static final String STATES = "333333333333";
    private static final String LATER = "444444444444";
    private static final String ISSUER = "cluster.example";
    private static final String TEAM_ROLE = "arn:aws:iam::" + DNS + ":role/terraform";
    private static final String KEY = "arn:aws:kms:eu-west-1:" + STATES + ":key/1234abcd-12ab-34cd-56ef-1234567890ab";
    private static final Resource TABLE =
            new Resource("arn:aws:dynamodb:eu-west-1:" + STATES + ":table/locks", STATES, null);
    private static final JsonNode ADMINISTRATOR =
            policy("{\"Effect\": \"Allow\", \"Action\": \"*\", \"Resource\": \"*\"}");
    private static final Map<String, String> PLAIN = Map.of();
    private static final String PROVIDER = "provider \"aws\" { region = \"eu-west-1\" }\n";
    private static final String BACKEND_ROLE =
            "assume_role = { role_arn = \"arn:aws:iam::" + STATES + ":role/state-keeper\" }";

    @TempDir
    private Path temp;

    private InitWorkstation pc;
    private GitLabRepository gitlab;
    private SimulatedAccounts aws;

    @BeforeEach
    void start() throws Exception {
        aws = new SimulatedAccounts();
        pc = new InitWorkstation(Files.createDirectory(temp.resolve("home")));
        gitlab = GitLabRepository.premium(Files.createDirectory(temp.resolve("forge")));
        gitlab.account("ada").sshKeys = List.of(pc.key(".ssh/id_ed25519"));
        pc.environment.putAll(
                Map.of("HOLDPOINT_TOKEN", gitlab.token("operator"), "HOLDPOINT_READER_TOKEN", gitlab.token("mallory")));
    }

    @AfterEach
    void stop() throws Exception {
        if (aws != null) {
            aws.close();
            gitlab.close();
        }
    }

    private static String root(String bucket, String key, String more) {
        return """
                terraform {
                  backend "s3" {
                    bucket         = "%s"
                    key            = "%s"
                    region         = "eu-west-1"
                    dynamodb_table = "locks"
                    use_lockfile   = true
                    %s
                  }
                }
                resource "aws_sns_topic" "news" {}
                output "name" { value = "news" }
                """.formatted(bucket, key, more);
    }

    /** Two stacks have their states in a third account. One has its own beside its resources, and reads a computed address. */
    private void pushThreeStacks() throws IOException {
        String elsewhere = BACKEND_ROLE + "\nencrypt = true\nkms_key_id = \"" + KEY + "\"";
        push(Map.of(
                "app/main.tf", root("shop-states", "app", "") + PROVIDER + """
                        data "aws_region" "here" {}
                        data "terraform_remote_state" "computed" {
                          backend = "s3"
                          config  = { bucket = "shop-states", key = data.aws_region.here.name }
                        }
                        data "terraform_remote_state" "net" {
                          backend = "s3"
                          config  = { bucket = "otter-states", key = "net", region = "eu-west-1" }
                        }
                        """,
                "mail/main.tf", root("otter-states", "mail", elsewhere) + PROVIDER + """
                        provider "aws" {
                          alias  = "dns"
                          region = "eu-west-1"
                          assume_role { role_arn = "%s" }
                        }
                        """.formatted(TEAM_ROLE),
                "net/main.tf", root("otter-states", "net", elsewhere) + PROVIDER));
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
                                "--approver",
                                "ada",
                                "--oidc-issuer",
                                "https://" + ISSUER),
                        Stream.of(flags))
                .toArray(String[]::new));
    }

    private String initAndApply(String... flags) throws IOException {
        Cli run = init(flags);
        assertThat(run.exit()).as(run.output()).isZero();
        assertThat(pc.verify().exit()).isZero();
        for (AwsModule module : AwsModule.all(pc.folder)) {
            if (run.output().contains(module.root() + " apply")) {
                aws.apply(module);
            }
        }
        return run.output();
    }

    private static String role(String account, String name) {
        return "arn:aws:iam::" + account + ":role/holdpoint-" + name;
    }

    private static Resource object(String path, JsonNode policy) {
        return new Resource("arn:aws:s3:::" + path, path.startsWith("otter-") ? STATES : SHOP, policy);
    }

    private static JsonNode policy(String statements) {
        return SimulatedAccounts.document("{\"Version\": \"2012-10-17\", \"Statement\": [" + statements + "]}");
    }

    private JsonNode written(String file) throws IOException {
        return SimulatedAccounts.document(Files.readString(pc.folder.root().resolve(file)));
    }

    /** A key with the default policy, which leaves the decision to its account's IAM. */
    private static Resource key() {
        return new Resource(KEY, STATES, policy("""
                {"Effect": "Allow", "Principal": {"AWS": "arn:aws:iam::%s:root"}, "Action": "kms:*", "Resource": "*"}""".formatted(STATES)));
    }

    private static Map<String, String> throughS3(String path) {
        return Map.of(
                "kms:ViaService", "s3.eu-west-1.amazonaws.com", SimulatedAccounts.S3_CONTEXT, "arn:aws:s3:::" + path);
    }

    private List<String> readers(String path) {
        return aws.whoMay("s3:GetObject", object(path, null), PLAIN);
    }

    @Test
    void observing_plans_read_only_their_own_states_and_write_nothing() throws Exception {
        pushThreeStacks();

        String said = initAndApply("--observe", "--aws-account", SHOP);

        assertThat(said.replaceAll("\\s+", " "))
                .contains("For app, the address of a state is unknown", "Admit them wherever");
        assertThat(pc.stack("net").at("/cloud/awsProfiles/0/name").asText()).isEqualTo("state:otter-states");
        assertThat(aws.rolesOf(ISSUER, "holdpoint-runs-plan:mail"))
                .containsExactly(role(SHOP, "mail-plan"), role(DNS, "mail-plan"), role(STATES, "mail-state"));
        assertThat(aws.rolesOf(ISSUER, "holdpoint-runs-apply:mail")).isEmpty();

        assertThat(readers("otter-states/mail")).containsExactly(role(STATES, "mail-state"));
        assertThat(readers("otter-states/net")).containsExactly(role(STATES, "app-state"), role(STATES, "net-state"));
        assertThat(readers("shop-states/app")).containsExactly(role(SHOP, "app-plan"));
        for (String foreign : List.of(
                "otter-states/other-repository", "otter-files/a", "shop-states/other-repository", "other/a.tfstate")) {
            assertThat(readers(foreign)).as(foreign).isEmpty();
        }
        assertThat(readers("shop-files/lambda.zip"))
                .containsExactly(role(SHOP, "app-plan"), role(SHOP, "mail-plan"), role(SHOP, "net-plan"));
        assertThat(aws.may(
                        role(SHOP, "app-plan"),
                        "sns:GetTopicAttributes",
                        new Resource("arn:aws:sns:eu-west-1:" + SHOP + ":news", SHOP, null),
                        PLAIN))
                .isTrue();

        String reader = role(STATES, "mail-state");
        assertThat(aws.may(reader, "s3:ListBucket", object("otter-states", null), PLAIN))
                .isTrue();
        assertThat(aws.may(reader, "kms:Decrypt", key(), throughS3("otter-states/mail")))
                .isTrue();
        assertThat(aws.may(reader, "kms:Decrypt", key(), throughS3("otter-files/a")))
                .isFalse();
        assertThat(aws.may(reader, "kms:Decrypt", key(), PLAIN)).isFalse();
        for (String path : List.of("otter-states/mail", "otter-states/mail.tflock", "shop-states/app")) {
            assertThat(aws.whoMay("s3:PutObject", object(path, null), PLAIN)).isEmpty();
            assertThat(aws.whoMay("s3:GetObjectVersion", object(path, null), PLAIN))
                    .isEmpty();
        }
        assertThat(aws.whoMay("dynamodb:PutItem", TABLE, PLAIN)).isEmpty();

        aws.add(
                TEAM_ROLE,
                policy("{\"Effect\": \"Allow\", \"Principal\": {\"AWS\": \"*\"}, \"Action\": \"sts:AssumeRole\"}"),
                List.of());
        assertThat(aws.whoMay("sts:AssumeRole", aws.role(TEAM_ROLE), PLAIN))
                .as("a role that trusts the whole organization")
                .noneMatch(role -> role.contains("holdpoint-mail-"));
    }

    @Test
    void with_write_back_only_the_attestor_and_on_call_reach_a_state() throws Exception {
        pushThreeStacks();
        initAndApply("--write-back", "--aws-account", SHOP, "--emergency-role", "on-call@shop.example");
        String attestor = role(SHOP, "attestor");
        String backend = role(STATES, "backend");
        String onCall = role(STATES, "emergency");
        assertThat(pc.stack("mail").at("/backend/role").asText()).isEqualTo(backend);
        assertThat(pc.stack("app").at("/backend/role").isMissingNode()).isTrue();
        List<JsonNode> printed = Pattern.compile("\\{\".*}")
                .matcher(Files.readString(pc.folder.root().resolve("team-roles-app.txt")))
                .results()
                .map(it -> SimulatedAccounts.document(it.group()))
                .toList();
        aws.add(TEAM_ROLE, policy(printed.getFirst().toString()), List.of(ADMINISTRATOR, printed.getLast()));

        assertThat(aws.rolesOf(ISSUER, "holdpoint-system:attestor")).containsExactly(attestor);
        assertThat(aws.rolesOf(ISSUER, "holdpoint-runs-apply:mail"))
                .containsExactly(role(SHOP, "mail-apply"), TEAM_ROLE);
        assertThat(aws.rolesOf(ISSUER, "holdpoint-runs-plan:mail"))
                .allMatch(role -> role.matches(".*-mail-(plan|state)"));
        assertThat(aws.whoMay("sts:AssumeRole", aws.role(backend), PLAIN)).containsExactly(attestor);

        for (String account : List.of(SHOP, DNS, STATES)) {
            assertThat(aws.whoMay(
                            "sns:CreateTopic",
                            new Resource("arn:aws:sns:eu-west-1:" + account + ":news", account, null),
                            PLAIN))
                    .as("who can change " + account)
                    .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                    Stream.of(role(account, "emergency")),
                                    switch (account) {
                                        case SHOP ->
                                            Stream.of("app", "mail", "net").map(it -> role(SHOP, it + "-apply"));
                                        case DNS -> Stream.of(TEAM_ROLE);
                                        default -> Stream.<String>empty();
                                    })
                            .toList());
        }
        assertThat(aws.whoMay("dynamodb:DeleteTable", TABLE, PLAIN)).isEmpty();
        assertThat(aws.whoMay("iam:UpdateAssumeRolePolicy", new Resource(backend, STATES, null), PLAIN))
                .isEmpty();
        assertThat(aws.may(backend, "s3:ListBucket", object("otter-states", null), PLAIN))
                .isTrue();

        // Before the team adds the bucket policy, and even if the bucket admits every account.
        JsonNode open =
                policy("{\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"s3:*\", \"Resource\": \"*\"}");
        for (String path : List.of("otter-states/mail", "otter-states/net", "shop-states/app")) {
            assertThat(aws.whoMay("s3:GetObject", object(path, open), PLAIN))
                    .allMatch(role -> role.matches(".*-(attestor|backend|emergency)"));
        }

        String administrator = "arn:aws:iam::" + STATES + ":role/state-keeper";
        aws.add(administrator, policy(""), List.of(ADMINISTRATOR));
        JsonNode bucket = written("bucket-policies/otter-states.json");
        for (String action : List.of("s3:GetObject", "s3:PutObject")) {
            assertThat(aws.whoMay(action, object("otter-states/mail", bucket), PLAIN))
                    .containsExactly(backend, onCall);
            assertThat(aws.whoMay(
                            action, object("shop-states/app", written("bucket-policies/shop-states.json")), PLAIN))
                    .containsExactly(attestor, role(SHOP, "emergency"));
        }
        assertThat(aws.whoMay("s3:DeleteObject", object("otter-states/mail", bucket), PLAIN))
                .isEmpty();
        assertThat(aws.whoMay("s3:DeleteObject", object("otter-states/mail.tflock", bucket), PLAIN))
                .containsExactly(backend, onCall);
        assertThat(aws.whoMay("s3:GetObject", object("otter-states/other-repository", bucket), PLAIN))
                .containsExactly(onCall, administrator);
        for (String action : List.of("dynamodb:GetItem", "dynamodb:PutItem", "dynamodb:DeleteItem")) {
            assertThat(aws.whoMay(action, TABLE, PLAIN)).containsExactly(backend, onCall, administrator);
        }
        assertThat(aws.may(backend, "kms:Decrypt", key(), Map.of("kms:ViaService", "dynamodb.eu-west-1.amazonaws.com")))
                .isTrue();
        assertThat(aws.may(backend, "kms:Decrypt", key(), PLAIN)).isFalse();
        assertThat(aws.may(backend, "kms:GenerateDataKey", key(), throughS3("otter-states")))
                .isTrue();
        String keyFile = "key-policies/"
                + pc.folder.root().resolve("key-policies").toFile().list()[0];
        assertThat(aws.whoMay(
                        "kms:GenerateDataKey",
                        new Resource(KEY, STATES, written(keyFile)),
                        throughS3("otter-states/mail")))
                .containsExactly(backend, onCall);

        Map<String, String> withMfa = Map.of("aws:MultiFactorAuthPresent", "true", "aws:RequestedRegion", "eu-west-1");
        assertThat(aws.may(administrator, "sts:AssumeRole", aws.role(onCall), withMfa))
                .isTrue();
        assertThat(aws.whoMay("sts:AssumeRole", aws.role(onCall), Map.of("aws:RequestedRegion", "eu-west-1")))
                .isEmpty();

        push(Map.of("zone/main.tf", PROVIDER + "resource \"aws_sns_topic\" \"zone\" {}\n"));
        assertThat(initAndApply("--aws-account", LATER)).contains("has no emergency role");
        assertThat(aws.roles()).contains(role(LATER, "zone-plan"), role(LATER, "zone-apply"));
        assertThat(aws.whoMay("s3:GetObject", object("otter-states/mail", open), PLAIN))
                .noneMatch(role -> role.contains("zone"));
    }

    @Test
    void the_policies_of_a_hundred_stacks_fit_the_limits_of_aws() throws Exception {
        Map<String, String> keys = new TreeMap<>();
        IntStream.range(100, 200)
                .forEach(i -> keys.put(
                        "s" + i, "environments/production/eu-west-1/services/service-" + i + "/terraform.tfstate"));
        push(keys.entrySet().stream()
                .collect(Collectors.toMap(
                        it -> it.getKey() + "/main.tf",
                        it -> root(
                                        "otter-terraform-states-" + STATES,
                                        it.getValue(),
                                        "acl = \"bucket-owner-full-control\"")
                                + PROVIDER)));
        Cli run = init("--write-back", "--aws-account", STATES);
        assertThat(run.exit()).as(run.output()).isZero();

        Map<String, List<JsonNode>> planned = aws.plan(AwsModule.all(pc.folder).getFirst()).stream()
                .collect(Collectors.groupingBy(
                        it -> it.path("type").asText(),
                        Collectors.mapping(it -> it.path("values"), Collectors.toList())));

        assertThat(planned.get("aws_iam_policy"))
                .allSatisfy(
                        it -> assertThat(it.path("policy").asText().length()).isBetween(1, 6_144));
        assertThat(planned.get("aws_iam_role_policy").stream()
                        .collect(Collectors.groupingBy(
                                it -> it.path("role").asText(),
                                Collectors.summingInt(
                                        it -> it.path("policy").asText().length())))
                        .values())
                .hasSize(100)
                .allMatch(size -> size <= 10_240);
        List<JsonNode> denials = named(planned, "holdpoint-deny-states");
        Map<String, Long> attached = planned.get("aws_iam_role_policy_attachment").stream()
                .collect(Collectors.groupingBy(it -> it.path("role").asText(), Collectors.counting()));
        assertThat(attached.values()).hasSize(201).allMatch(count -> count <= 10);
        assertThat(attached).containsEntry("holdpoint-s150-plan", 1L + denials.size());
        JsonNode bucket = written("bucket-policies/otter-terraform-states-" + STATES + ".json");
        assertThat(bucket.toString()).hasSizeLessThan(20_480);

        aws.add(role(STATES, "attestor"), null, named(planned, "holdpoint-write-back"));
        aws.add(
                role(STATES, "s150-apply"),
                null,
                Stream.concat(Stream.of(ADMINISTRATOR), denials.stream()).toList());
        aws.add(TEAM_ROLE.replace(DNS, STATES), null, List.of(ADMINISTRATOR));
        for (String key : keys.values()) {
            String path = "otter-terraform-states-" + STATES + "/" + key;
            assertThat(aws.may(role(STATES, "s150-apply"), "s3:GetObject", object(path, null), PLAIN))
                    .isFalse();
            assertThat(aws.whoMay("s3:PutObject", object(path, bucket), PLAIN))
                    .containsExactly(role(STATES, "attestor"));
            assertThat(aws.may(role(STATES, "attestor"), "s3:PutObjectAcl", object(path + ".tflock", bucket), PLAIN))
                    .isTrue();
        }
    }

    private static List<JsonNode> named(Map<String, List<JsonNode>> planned, String prefix) {
        return planned.get("aws_iam_policy").stream()
                .filter(it -> it.path("name").asText().startsWith(prefix))
                .map(it -> SimulatedAccounts.document(it.path("policy").asText()))
                .toList();
    }
}
