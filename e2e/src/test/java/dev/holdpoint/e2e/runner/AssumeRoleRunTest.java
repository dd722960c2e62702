package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.devtools.aws.AwsPackage;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.aws.MotoAccounts;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.state.UpstreamStates;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Code that assumes roles is planned and applied as written, with real engines and the AWS provider. Moto records each caller. */
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AssumeRoleRunTest {
    private static final String MAIN = "stacks/shop/main.tf";
    private static final String OWN = "111111111111";
    private static final String SHOP = "222222222222";
    private static final String HUB = "333333333333";

    @TempDir
    private static Path keys;

    private static ProviderPackage provider;
    private static String h1;
    private static Shop shop;

    @TempDir
    private Path folder;

    private MotoAccounts aws;
    private PlayedStack stack;

    @BeforeAll
    static void the_provider() throws IOException {
        Optional<ProviderPackage> found = AwsPackage.find();
        assumeTrue(found.isPresent(), AwsPackage.missing());
        provider = found.get();
        h1 = PackageHash.of(provider.folder());
        shop = new Shop(keys);
    }

    @BeforeEach
    void three_accounts() throws IOException {
        aws = new MotoAccounts(folder.resolve("moto"), "127.0.0.1", List.of());
    }

    @AfterEach
    void stop() {
        aws.close();
    }

    private static String role(String account, String name) {
        return "arn:aws:iam::" + account + ":role/" + name;
    }

    /** @param listed the roles that the stack lists; the team's {@code builder} stays the apply role */
    private void stack(EngineName engine, String... listed) throws IOException {
        Optional<RealEngine> found = RealEngine.find(engine);
        assumeTrue(found.isPresent(), "no " + engine);
        stack = new PlayedStack(folder, found.get(), shop);
        stack.mirror = Optional.of(provider.mirror());
        stack.spec.capabilities = new CapabilitiesSpec();
        ProviderSpec spec = new ProviderSpec();
        spec.source = provider.source();
        spec.version = provider.version();
        spec.h1 = h1;
        stack.spec.providers = List.of(spec);
        stack.spec.cloud = new CloudSpec();
        stack.spec.cloud.tokenAudience = "sts.amazonaws.com";
        stack.spec.cloud.plan = variables("plan");
        stack.spec.cloud.apply = variables("apply");
        stack.spec.cloud.awsProfiles = Stream.of(listed)
                .map(arn -> {
                    AwsProfile profile = new AwsProfile();
                    profile.name = arn;
                    profile.planRole = arn.replaceFirst("/.*", "/plan");
                    profile.applyRole = arn.endsWith("/builder") ? arn : arn.replaceFirst("/.*", "/apply");
                    return profile;
                })
                .toList();
    }

    private List<CloudVariable> variables(String phase) {
        String claims =
                "{\"iss\": \"https://cluster.example\", \"aud\": [\"sts.amazonaws.com\"], \"sub\": \"" + phase + "\"}";
        Path token = TextFile.write(
                folder.resolve(phase + "-token"),
                "e30." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(StandardCharsets.UTF_8))
                        + ".x");
        Map<String, String> values = new TreeMap<>(aws.environment(""));
        values.keySet().removeIf(name -> name.contains("ACCESS_KEY"));
        values.put("AWS_REGION", MotoAccounts.REGION);
        values.put("AWS_ROLE_ARN", role(OWN, phase));
        values.put("AWS_WEB_IDENTITY_TOKEN_FILE", token.toString());
        return values.entrySet().stream()
                .map(it -> {
                    CloudVariable variable = new CloudVariable();
                    variable.name = it.getKey();
                    variable.value = it.getValue();
                    return variable;
                })
                .toList();
    }

    private static String topic(String name, String provider) {
        return "resource \"aws_sns_topic\" \"%1$s\" {\n  provider = %2$s\n  name = \"%1$s\"\n}\n"
                .formatted(name, provider);
    }

    private String review(byte[] plan) throws IOException, InterruptedException {
        String review = new String(stack.preview(plan).derived().review(), StandardCharsets.UTF_8);
        assertThat(review).doesNotContain("plan-forged");
        return review;
    }

    /** Plans with only plan roles, and returns the plan. */
    private byte[] plan() throws IOException, InterruptedException {
        aws.takeCalls();
        byte[] plan = stack.plan();
        assertThat(aws.takeCalls()).isNotEmpty().allSatisfy(call -> {
            assertThat(call.action()).isNotEqualTo("sts:AssumeRole");
            assertThat(call.action().endsWith("WithWebIdentity") ? call.resource() : call.caller())
                    .endsWith(":role/plan");
        });
        return plan;
    }

    /** Returns who created each topic. */
    private Map<String, String> apply(byte[] plan) throws IOException, InterruptedException {
        assertThat(stack.apply(plan)).isInstanceOf(ApplyOutcome.Applied.class);
        return aws.takeCalls().stream()
                .filter(call -> call.action().equals("sns:CreateTopic"))
                .collect(Collectors.toMap(MotoAccounts.Call::resource, MotoAccounts.Call::caller));
    }

    @Test
    void terraform_plans_and_applies_every_form_of_a_role_as_the_role_of_its_phase() throws Exception {
        stack(EngineName.Terraform, role(SHOP, "builder"), role(HUB, "dns"));
        stack.file(MAIN, """
                        variable "account" { default = "222222222222" }
                        variable "none" { default = null }
                        provider "aws" {
                          assume_role { role_arn = var.none }
                        }
                        provider "aws" {
                          alias      = "chained"
                          access_key = "user-111111111111-admin"
                          secret_key = "none"
                          assume_role { role_arn = "arn:aws:iam::999999999999:role/jump" }
                          assume_role {
                            role_arn    = "arn:aws:iam::${var.account}:role/builder" # the last one counts
                            external_id = "shop"
                          }
                        }
                        module "json" { source = "../../modules/json" }
                        module "dns" {
                          source = "../../modules/dns"
                          roles  = ["dns"]
                        }
                        """.replace("\n", "\r\n") + topic("own", "aws") + topic("chained", "aws.chained"))
                .file("modules/json/main.tf.json", """
                        {"terraform": {"required_providers": {"amazon": {"source": "hashicorp/aws"}}},
                         "provider": {"amazon": [{"alias": "json", "assume_role": {"role_arn": "arn:aws:iam::${local.account}:role/builder"}}]},
                         "locals": {"account": "222222222222"},
                         "resource": {"aws_sns_topic": {"json": {"provider": "amazon.json", "name": "json"}}}}""")
                .file("modules/dns/main.tf", """
                        variable "roles" {}
                        provider "aws" {
                          dynamic "assume_role" {
                            for_each = var.roles
                            iterator = name
                            content { role_arn = "arn:aws:iam::333333333333:role/${name.value}" }
                          }
                        }
                        resource "aws_sns_topic" "zone" { name = "zone" }
                        """);

        byte[] plan = plan();

        assertThat(review(plan))
                .contains(
                        "aws_sns_topic.own will be created\n  # (in AWS account " + OWN + ", through provider aws)",
                        "aws_sns_topic.chained will be created\n  # (in AWS account " + SHOP
                                + ", through provider aws.chained)",
                        "aws_sns_topic.json will be created\n  # (in AWS account " + SHOP
                                + ", through provider module.json:amazon.json)",
                        "aws_sns_topic.zone will be created\n  # (in AWS account " + HUB
                                + ", through provider module.dns:aws)");
        assertThat(apply(plan))
                .isEqualTo(Map.of(
                        "own", role(OWN, "apply"),
                        "chained", role(SHOP, "builder"),
                        "json", role(SHOP, "builder"),
                        "zone", role(HUB, "apply")));
    }

    @Test
    void another_listed_role_is_a_retargeted_provider_and_an_unlisted_one_fails_by_its_name() throws Exception {
        stack(EngineName.OpenTofu, role(SHOP, "builder"), role(HUB, "builder"));
        String code =
                "provider \"aws\" {\n  assume_role { role_arn = \"%s\" }\n}\nresource \"aws_cloudwatch_log_group\" \"news\" {}\n";
        stack.file(MAIN, code.formatted(role(SHOP, "builder")) + "resource \"aws_cloudwatch_log_group\" \"old\" {}\n");
        apply(plan());
        stack.commit();

        stack.file(MAIN, code.formatted(role(HUB, "builder")));
        Preview moved = stack.preview(plan());
        assertThat(moved.derived().verdict().findings())
                .anyMatch(it -> it.rule().equals("provider-retargeted") && it.severity() == Severity.REFUSE);

        stack.file(MAIN, code.formatted(role(SHOP, "builder")));
        assertThat(review(plan()))
                .contains("aws_cloudwatch_log_group.old will be destroyed\n  # (in AWS account " + SHOP);

        String unlisted = role(SHOP, "terraform-deployer-2026");
        stack.file(MAIN, code.formatted(unlisted));
        assertThat(stack.planned())
                .asString()
                .contains("The stack does not list the AWS role " + unlisted, "cloud.awsProfiles");
        assertThat(aws.takeCalls())
                .noneMatch(call ->
                        call.action().startsWith("logs:") || call.resource().equals(unlisted));
    }

    @Test
    void the_review_names_no_account_where_a_second_local_name_makes_the_engine_ignore_a_block() throws Exception {
        stack(EngineName.Terraform, role(SHOP, "builder"));
        stack.file(MAIN, """
                terraform {
                  required_providers {
                    amazon = { source = "hashicorp/aws" }
                  }
                }
                provider "aws" {
                  alias = "shop"
                  assume_role { role_arn = "arn:aws:iam::222222222222:role/builder" }
                }
                """ + topic("news", "aws.shop"));

        assertThat(review(plan())).contains("whose AWS account is computed").doesNotContain("in AWS account");
    }

    @Test
    void opentofu_gives_each_instance_of_a_provider_its_own_role() throws Exception {
        stack(EngineName.OpenTofu, role(SHOP, "builder"), role(HUB, "builder"));
        stack.file(MAIN, """
                locals { accounts = { shop = "222222222222", hub = "333333333333" } }
                provider "aws" {
                  alias    = "each"
                  for_each = local.accounts
                  assume_role { role_arn = "arn:aws:iam::${each.value}:role/builder" }
                }
                """ + topic("shop", "aws.each[\"shop\"]") + topic("hub", "aws.each[\"hub\"]"));

        byte[] plan = plan();

        assertThat(review(plan))
                .contains("through provider aws.each, whose AWS account is computed")
                .doesNotContain("in AWS account");
        assertThat(apply(plan)).isEqualTo(Map.of("shop", role(SHOP, "builder"), "hub", role(HUB, "builder")));
    }

    @Test
    void a_stack_that_lists_no_role_assumes_it_as_written() throws Exception {
        stack(EngineName.OpenTofu);
        stack.file(
                MAIN,
                "provider \"aws\" {\n  assume_role { role_arn = \"%s\" }\n}\n".formatted(role(SHOP, "viewer"))
                        + topic("news", "aws"));

        stack.plan();

        assertThat(aws.takeCalls())
                .contains(new MotoAccounts.Call(role(OWN, "plan"), "sts:AssumeRole", role(SHOP, "viewer"), true));
    }

    @ParameterizedTest
    @EnumSource(EngineName.class)
    void a_remote_state_is_read_as_the_plan_role_of_its_account_beside_an_upstream(EngineName engine) throws Exception {
        stack(engine, role(HUB, "viewer"));
        stack.spec.providers = null;
        UpstreamSpec upstream = new UpstreamSpec();
        upstream.stack = "dns";
        upstream.address = "s3 hub-states/dns";
        stack.spec.upstreams = List.of(upstream);
        String outputs = "{\"name\": {\"value\": \"%s\", \"type\": \"string\"}}";
        stack.upstreams = new UpstreamStates(Map.of("dns", outputs.formatted("served")));
        aws.administer(
                HUB,
                "s3",
                "create_bucket",
                Map.of(
                        "Bucket",
                        "hub-states",
                        "CreateBucketConfiguration",
                        Map.of("LocationConstraint", MotoAccounts.REGION)));
        aws.administer(
                HUB,
                "s3",
                "put_object",
                Map.of(
                        "Bucket",
                        "hub-states",
                        "Key",
                        "net",
                        "Body",
                        new UpstreamStates(Map.of("net", outputs.formatted("stored")))
                                .states()
                                .get("net")));
        String code = """
                data "terraform_remote_state" "other" {
                  for_each = toset(["net", "dns"])
                  backend  = "s3"
                  config = {
                    bucket         = "hub-states"
                    key            = each.key
                    region         = "eu-central-1"
                    use_path_style = true
                    assume_role    = { role_arn = "%s", session_name = "shop" }
                  }
                }
                resource "terraform_data" "it" { input = [for it in data.terraform_remote_state.other : it.outputs.name] }
                """;
        stack.file(MAIN, code.formatted(role(HUB, "viewer")));

        byte[] plan = plan();

        assertThat(review(plan)).contains("stored", "served");
        apply(plan);
        stack.spec.upstreams = null;
        stack.upstreams = UpstreamStates.NONE;
        stack.file(MAIN, code.formatted(role(HUB, "admin")));
        assertThat(stack.planned()).asString().contains("The stack does not list the AWS role " + role(HUB, "admin"));
    }

    @Test
    void a_units_iam_role_and_its_generated_provider_get_the_roles_of_their_phase() throws Exception {
        stack(EngineName.OpenTofu, role(SHOP, "builder"));
        RealTerragrunt.use(stack.spec);
        String root = """
                iam_role = "arn:aws:iam::%s:role/terragrunt"
                generate "provider" {
                  path      = "provider.tf"
                  if_exists = "overwrite"
                  contents  = <<-EOF
                    # For ${get_aws_account_id()}
                    provider "aws" {
                      alias = "shop"
                      assume_role { role_arn = "arn:aws:iam::222222222222:role/builder" }
                    }
                  EOF
                }
                """;
        stack.file("root.hcl", root.formatted(OWN))
                .file(
                        "stacks/shop/terragrunt.hcl",
                        "include \"root\" { path = find_in_parent_folders(\"root.hcl\") }\n")
                .file(MAIN, topic("own", "aws") + topic("shop", "aws.shop"));

        byte[] plan = plan();

        assertThat(review(plan))
                .contains("in AWS account " + SHOP + ", through provider aws.shop", "in AWS account " + OWN);
        assertThat(apply(plan)).isEqualTo(Map.of("own", role(OWN, "apply"), "shop", role(SHOP, "builder")));
        stack.file("root.hcl", root.formatted(HUB));
        assertThat(stack.planned())
                .asString()
                .contains("no role in the account of the iam_role " + role(HUB, "terragrunt"));
    }
}
