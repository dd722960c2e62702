package dev.holdpoint.e2e.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ModuleDownloads;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.core.backend.OwnLock;
import dev.holdpoint.devtools.aws.AwsPackage;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.e2e.runner.RealTerragrunt;
import dev.holdpoint.e2e.runner.Tofu;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * On-call pastes what {@code stack inputs} prints into Bash, with the real AWS CLI and engines, against moto. The stack has three
 * accounts and a partial backend with the pipeline's login. Only the state's account has the lock table. An upstream's state is in a
 * fourth account, behind a role that the stack does not list, because Holdpoint serves those outputs to its runs.
 */
class EmergencyLoginTest {
    private static final String SHOP = "arn:aws:iam::111111111111:role/";
    private static final String DNS = "arn:aws:iam::222222222222:role/";
    private static final String NET = "arn:aws:iam::444444444444:role/";
    private static final String STATES = "arn:aws:iam::123456789012:role/";
    private static final String EMERGENCY = "holdpoint-emergency";
    private static final String KEY = "shop.tfstate";
    private static final String CONFIGURATION = """
            terraform {
              backend "s3" {
                profile     = "pipeline"
                assume_role = { role_arn = "%sterraform" }
              }
            }
            data "terraform_remote_state" "dns" {
              backend = "s3"
              config = {
                bucket         = "team-states"
                key            = "dns.tfstate"
                region         = "eu-central-1"
                use_path_style = true
                assume_role    = { role_arn = "%sterraform" }
              }
            }
            data "terraform_remote_state" "upstream" {
              backend = "s3"
              config = {
                bucket         = "team-states"
                key            = "net.tfstate"
                region         = "eu-central-1"
                use_path_style = true
                assume_role    = { role_arn = "%sterraform" }
              }
            }
            resource "terraform_data" "web" {
              input = [data.terraform_remote_state.dns.outputs.zone, data.terraform_remote_state.upstream.outputs.zone]
            }
            """.formatted(STATES, DNS, NET);
    private static final String ROOT_UNIT = """
            iam_role = "%1$sterraform"
            remote_state {
              backend = "s3"
              config = {
                bucket      = "team-states"
                key         = "former/${path_relative_to_include()}.tfstate"
                region      = "eu-central-1"
                profile     = "pipeline"
                assume_role = { role_arn = "%2$sterraform" }
              }
            }
            generate "written" {
              path      = "written.tf"
              if_exists = "overwrite"
              contents  = <<-EOF
                provider "aws" {
                  alias = "written"
                  assume_role { role_arn = "%3$sterraform" }
                }
              EOF
            }
            generate "computed" {
              path      = "computed.tf"
              if_exists = "overwrite"
              contents  = <<-EOF
                provider "aws" {
                  alias = "computed"
                  assume_role { role_arn = ${jsonencode("%3$sterraform")} }
                }
              EOF
            }
            """.formatted(SHOP, STATES, DNS);
    private static final String UNIT = """
            include "root" { path = find_in_parent_folders("root.hcl") }
            terraform { source = "%s" }
            dependency "net" { config_path = "../other" }
            inputs = { note = "committed ${dependency.net.outputs.zone}" }
            """;
    private static final String MODULE = """
            terraform {
              backend "s3" {}
            }
            variable "note" {}
            data "aws_caller_identity" "own" {}
            data "aws_caller_identity" "written" { provider = aws.written }
            data "aws_caller_identity" "computed" { provider = aws.computed }
            resource "terraform_data" "web" {
              input = [
                var.note,
                "own ${data.aws_caller_identity.own.arn}",
                "written ${data.aws_caller_identity.written.arn}",
                "computed ${data.aws_caller_identity.computed.arn}",
              ]
            }
            """;
    private static final String DNS_STATE = """
            {"version": 4, "terraform_version": "1.5.7", "serial": 1, "lineage": "dns", "resources": [],
             "outputs": {"zone": {"value": "shop.example", "type": "string"}}}""";

    /** Types each answer once its question is on the screen. */
    private static final String AT_A_TERMINAL = """
            asked=0
            { while read -r answer; do
                asked=$((asked + 1))
                until [ -e $0/ended ] || [ "$(cat $0/screen | grep -cE 'MFA code of|Enter a value')" -ge $asked ]; do sleep 0.3; done
                echo "$answer"
              done < $0/answers 2>/dev/null
            } | { script -qfec "bash $0/pasted" $0/screen; code=$?; touch $0/ended; exit $code; }
            """;

    private final Cache cache = Cache.ofThisMachine();
    private final Conda conda =
            Conda.find(System.getenv()).orElseGet(() -> abort("needs a conda client for the AWS CLI"));

    @TempDir
    private Path folder;

    private MotoBackends moto;
    private GuardedSts sts;
    private ShopWorld world;
    private OutsideClient bucket;
    private S3Backend backend;
    private Path home;

    @BeforeEach
    void open() throws IOException {
        moto = new MotoBackends();
        sts = new GuardedSts(
                moto.endpoint,
                Map.of(
                        SHOP + EMERGENCY,
                        "eu-west-1",
                        DNS + EMERGENCY,
                        "us-east-1",
                        NET + EMERGENCY,
                        "eu-central-1",
                        STATES + EMERGENCY,
                        "eu-central-1"));
        world = new ShopWorld(Files.createDirectory(folder.resolve("world")));
        Files.writeString(world.clone.resolve("shop/main.tf"), CONFIGURATION);
        Files.writeString(world.clone.resolve(".gitignore"), ".terraform/\n");
        world.commit("ada", "Configure");
        backend = moto.backend(KEY, Map.of("dynamodb_table", MotoBackends.TABLE));
        bucket = new OutsideClient(moto, KEY);
        new OutsideClient(moto, "dns.tfstate").write(DNS_STATE);
        new OutsideClient(moto, "net.tfstate").write(DNS_STATE.replace("shop.example", "net.example"));
        home = Files.createDirectories(folder.resolve("on call/.aws")).getParent();
        Files.writeString(home.resolve(".aws/config"), """
                [default]
                region = ap-south-1
                mfa_serial = arn:aws:iam::999999999999:mfa/ada
                [profile sso]
                credential_process = echo '{"Version": 1, "AccessKeyId": "%s", "SecretAccessKey": "s", "SessionToken": "t"}'
                """.formatted(GuardedSts.SSO_KEY));
        Files.writeString(home.resolve(".aws/credentials"), """
                [default]
                aws_access_key_id = AKIAADASOWNKEY000000
                aws_secret_access_key = secret
                [dns]
                aws_access_key_id = AKIAADASDNSKEY000000
                aws_secret_access_key = secret
                """);
        Path aws = conda.installWithDependencies("awscli", "2", cache, new Progress(System.err, cache));
        Path bin = Files.createDirectory(home.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("aws"), aws.resolve("bin/aws"));
        Files.createSymbolicLink(bin.resolve("tofu"), Tofu.program());
        assertThat(Files.writeString(
                                bin.resolve("holdpoint"),
                                "#!/bin/sh\nexec "
                                        + ShellWord.of(Path.of(System.getProperty("java.home"), "bin", "java"))
                                        + " -XX:TieredStopAtLevel=1 -cp "
                                        + ShellWord.of(System.getProperty("java.class.path"))
                                        + " dev.holdpoint.app.main.Holdpoint \"$@\"\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
    }

    @AfterEach
    void close() {
        world.close();
        sts.close();
        moto.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"OpenTofu", "Terraform"})
    void one_mfa_code_gives_the_engine_the_emergency_role_of_each_account(EngineName engine) throws IOException {
        if (engine == EngineName.Terraform) {
            Files.createSymbolicLink(
                    home.resolve("bin/terraform"),
                    conda.install("terraform", "1.15.5", cache, new Progress(System.err, cache))
                            .resolve("bin/terraform"));
        }
        sign(engine);
        lock(false);

        String said = type(
                "123456\nyes\n",
                inputs() + """
                $engine apply -no-color emergency.tfplan
                aws sts get-caller-identity --query Arn
                aws sts get-caller-identity --query Arn --profile dns
                echo "region $AWS_REGION, and Git sees [$(git status --porcelain)]"
                """.replace("$engine", engine == EngineName.Terraform ? "terraform" : "tofu"));

        assertThat(said)
                .contains(
                        "successfully unlocked",
                        "1 added",
                        "111111111111:assumed-role/" + EMERGENCY,
                        "222222222222:assumed-role/" + EMERGENCY,
                        "region eu-west-1, and Git sees []");
        assertThat(sts.usedCodes).containsExactly("123456");
        assertThat(sts.assumed)
                .containsExactlyInAnyOrder(SHOP + EMERGENCY, DNS + EMERGENCY, NET + EMERGENCY, STATES + EMERGENCY);
        assertThat(bucket.state().orElseThrow()).contains("shop.example", "net.example");
        assertThat(bucket.locks()).isEmpty();

        type("", "holdpoint stack sign-in " + Shop.STACK + " --undo");
        assertThat(type("", "find . -name '*_override.tf' -o -path '*/holdpoint-emergency*'"))
                .isBlank();
    }

    @Test
    void a_second_paste_into_the_same_shell_signs_in_again_and_a_running_apply_stops_the_plan() throws IOException {
        sign(EngineName.OpenTofu);
        lock(true);
        String printed = inputs();

        String said = type("yes\nyes\n", "export AWS_PROFILE=sso\n" + printed + printed + "ls");

        assertThat(said).contains("holdpoint-shop-prod-behind").doesNotContain("MFA", "\nemergency.tfplan");
        assertThat(sts.assumed).hasSize(8);
        assertThat(bucket.locks()).hasSize(1);
    }

    @Test
    void a_role_that_refuses_stops_the_paste_before_the_unlock() throws IOException {
        sign(EngineName.OpenTofu);
        lock(false);

        String said = type("123456\nyes\n", inputs("--role", "break-glass") + "true");

        assertThat(said).contains("may not assume " + SHOP + "break-glass in eu-west-1", "--own-login");
        assertThat(bucket.locks()).hasSize(1);
    }

    @Test
    void the_region_of_the_role_may_be_only_in_a_provider_block() throws IOException {
        Files.writeString(world.clone.resolve("shop/providers.tf"), """
                variable "region" { default = "eu-west-1" }
                provider "aws" { region = var.region }
                """);
        world.commit("ada", "Name the region");
        world.signStack(stack -> {
            stack.cloud = new CloudSpec();
            stack.cloud.tokenAudience = "sts.amazonaws.com";
            stack.cloud.plan = List.of(variable("AWS_ROLE_ARN", SHOP + "plan"));
            stack.cloud.apply = List.of(variable("AWS_ROLE_ARN", SHOP + "apply"));
        });

        assertThat(type("", "AWS_PROFILE=sso holdpoint stack sign-in " + Shop.STACK))
                .contains("Signed in as " + SHOP + EMERGENCY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"${get_repo_root()}/module", "git::https://modules.invalid/shop.git//module?ref=v1.0.0"})
    void a_terragrunt_unit_gets_the_emergency_roles_in_place_of_all_its_own(String source) throws IOException {
        ProviderPackage provider = AwsPackage.find().orElseGet(() -> abort(AwsPackage.missing()));
        Files.createSymbolicLink(
                Files.createDirectories(home.resolve(
                                ".terraform.d/plugins/registry.opentofu.org/hashicorp/aws/" + provider.version()))
                        .resolve(ProviderPackage.platform()),
                provider.folder());
        Files.createSymbolicLink(home.resolve("bin/terragrunt"), RealTerragrunt.binary());
        Files.delete(world.clone.resolve("shop/main.tf"));
        Files.writeString(world.clone.resolve("root.hcl"), ROOT_UNIT);
        Files.writeString(world.clone.resolve("shop/terragrunt.hcl"), UNIT.formatted(source));
        Files.writeString(Files.createDirectories(world.clone.resolve("module")).resolve("main.tf"), MODULE);
        Files.writeString(
                Files.createDirectories(world.clone.resolve("other")).resolve("terragrunt.hcl"),
                UNIT.lines().findFirst().orElseThrow());
        world.commit("ada", "Use Terragrunt");
        type(
                "",
                "git tag v1.0.0 && git config --global url.\"file://$PWD\".insteadOf https://modules.invalid/shop.git");
        sign(EngineName.OpenTofu, stack -> {
            RealTerragrunt.use(stack);
            stack.moduleDownloads = new ModuleDownloads();
            stack.upstreams.getFirst().address = "terragrunt other";
        });
        lock(false);

        String said = type("123456\nyes\n", inputs().strip() + """
                 &&
                echo "Git sees [$(git status --porcelain --ignored)]" &&
                sed -i s/committed/edited/ terragrunt.hcl &&
                terragrunt plan -out=emergency.tfplan &&
                terragrunt apply -no-color emergency.tfplan
                """);

        assertThat(said).contains("successfully unlocked", "Git sees []", "1 added");
        assertThat(bucket.state().orElseThrow())
                .contains(
                        "edited net.example",
                        "own arn:aws:sts::111111111111:assumed-role/" + EMERGENCY,
                        "written arn:aws:sts::222222222222:assumed-role/" + EMERGENCY,
                        "computed arn:aws:sts::222222222222:assumed-role/" + EMERGENCY);
        assertThat(sts.usedCodes).containsExactly("123456");
        assertThat(sts.assumed)
                .containsExactlyInAnyOrder(SHOP + EMERGENCY, DNS + EMERGENCY, NET + EMERGENCY, STATES + EMERGENCY);
        assertThat(bucket.locks()).isEmpty();

        type("", "holdpoint stack sign-in " + Shop.STACK + " --undo");
        assertThat(type("", "find . -name '*_override.tf' -o -name '*.tfplan' -o -path '*/holdpoint-emergency*'"))
                .isBlank();
    }

    private void sign(EngineName engine) {
        sign(engine, stack -> {});
    }

    private void sign(EngineName engine, Consumer<StackSpec> edit) {
        InfrastructureStack net = world.shop.stack(1);
        net.getMetadata().setName("net");
        net.getSpec().path = "other";
        net.getSpec().backend =
                Shop.backend(moto.backend("net.tfstate", Map.of()).config());
        net.getSpec().backend.role = NET + "holdpoint-backend";
        world.git.append(world.shop.settings(net, "ada", "ben"));
        UpstreamSpec upstream = new UpstreamSpec();
        upstream.stack = "net";
        upstream.address = "s3 team-states/net.tfstate";
        world.signStack(stack -> {
            stack.upstreams = List.of(upstream);
            stack.engine.name = engine;
            stack.backend = Shop.backend(backend.config());
            stack.backend.role = STATES + "holdpoint-backend";
            stack.cloud = new CloudSpec();
            stack.cloud.tokenAudience = "sts.amazonaws.com";
            stack.cloud.apply = List.of(
                    variable("AWS_ROLE_ARN", SHOP + "apply"),
                    variable("AWS_WEB_IDENTITY_TOKEN_FILE", "/var/run/holdpoint-cloud/token"),
                    variable("AWS_REGION", "eu-west-1"));
            stack.cloud.awsProfiles = List.of(profile(DNS + "terraform", "eu-west-1"), profile("dns", "us-east-1"));
            edit.accept(stack);
        });
    }

    private static CloudVariable variable(String name, String value) {
        CloudVariable variable = new CloudVariable();
        variable.name = name;
        variable.value = value;
        return variable;
    }

    private static AwsProfile profile(String name, String region) {
        AwsProfile profile = new AwsProfile();
        profile.name = name;
        profile.planRole = DNS + "plan";
        profile.applyRole = DNS + "apply";
        profile.region = region;
        return profile;
    }

    private void lock(boolean behind) {
        bucket.lockTable(new OwnLock(Shop.STACK, behind, Optional.empty()).json(backend.path(), Instant.now()));
    }

    private String inputs(String... flags) throws IOException {
        return type("", "holdpoint stack inputs " + Shop.STACK + " " + String.join(" ", flags));
    }

    private String type(String answers, String commands) throws IOException {
        Path session = Files.createTempDirectory(folder, "session");
        Files.writeString(session.resolve("pasted"), commands);
        Files.writeString(session.resolve("answers"), answers);
        Command.Result result = Command.of(
                        "bash", "-c", answers.isEmpty() ? "bash $0/pasted" : AT_A_TERMINAL, session.toString())
                .in(world.clone)
                .with(Map.of(
                        "HOME",
                        home.toString(),
                        "PATH",
                        home.resolve("bin") + ":/usr/bin:/bin",
                        "AWS_ENDPOINT_URL",
                        moto.endpoint.toString(),
                        "AWS_ENDPOINT_URL_STS",
                        sts.url(),
                        "AWS_EC2_METADATA_DISABLED",
                        "true",
                        "AWS_PAGER",
                        "",
                        "CHECKPOINT_DISABLE",
                        "1"))
                .within(Duration.ofMinutes(5))
                .attempt();
        assertThat(result.ok()).as(result.output()).isTrue();
        return result.output();
    }
}
