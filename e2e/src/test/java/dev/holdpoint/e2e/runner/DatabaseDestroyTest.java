package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.DeclaredEffect;
import dev.holdpoint.api.DeclaredIntent;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.api.TierRule;
import dev.holdpoint.api.TouchNeed;
import dev.holdpoint.devtools.aws.AwsPackage;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.e2e.aws.MotoAccount;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The real roles, gate, engine and AWS provider destroy a database in moto. */
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DatabaseDestroyTest {
    private static final String ADDRESS = "aws_db_instance.orders";
    private static final String PROVIDER = """
            terraform {
              required_providers {
                aws = { source = "registry.terraform.io/hashicorp/aws" }
              }
            }
            provider "aws" {
              region                  = "eu-central-1"
              skip_metadata_api_check = true
              %s
            }
            """;
    private static final String DATABASE = """
            resource "aws_db_instance" "orders" {
              identifier     = "orders"
              instance_class = "db.t3.micro"
            }
            """;

    @TempDir
    Path folder;

    @Test
    void a_database_with_only_automatic_snapshots_is_destroyed_after_holdpoint_has_taken_a_manual_one()
            throws Exception {
        Optional<ProviderPackage> provider = AwsPackage.find();
        assumeTrue(provider.isPresent(), AwsPackage.missing());
        String h1 = PackageHash.of(provider.get().folder());
        Path token = Files.writeString(folder.resolve("token"), "a-token");
        try (MotoAccount aws = new MotoAccount();
                RealEngineShop shop = new RealEngineShop(folder, stack -> {
                    MotoStack.configure(stack, provider.get(), h1, aws, token);
                    stack.recoveryPoints = ShopRecoveryPoints.spec(true);
                })) {
            aws.database("orders");
            shop.mirror = Optional.of(provider.get().mirror());
            BaseBranchShop people = new BaseBranchShop(shop.world, new ShopAtWork(shop.world));
            people.push("carl", "shop/main.tf", PROVIDER.formatted("").replace("registry.terraform.io/", ""));
            people.push("carl", "shop/database.tf", DATABASE);

            shop.world.stored(imported(provider.get(), aws));
            liftGuard(shop);
            people.sign(withoutHardwareKeys(shop));
            ShopRecoveryPoints cloud = new ShopRecoveryPoints(aws);

            shop.recoveryPoints = cloud.lookups();

            askToDestroy(shop);
            shop.roles.plan(
                    given -> assertThat(shop.product(RunKind.PLAN, given))
                            .isInstanceOf(Delivery.Plan.class)
                            .actual(),
                    given -> shop.product(RunKind.RENDER, given));
            assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.AwaitingApproval);
            assertThat(shop.review()).contains("The apply waits for a recovery point");
            shop.roles.render(given -> shop.product(RunKind.RENDER, given));
            cloud.poll(shop.roles::attest);
            assertThat(shop.status().recoveryPoints.getFirst().message).contains("only automatic backups");

            shop.roles.vote("ada", 1, "approve");
            shop.roles.vote("ben", 1, "approve");
            shop.roles.attest();
            assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
            assertThat(aws.snapshots("orders", "manual")).isEmpty();
            cloud.poll(shop.roles::attest);
            cloud.poll(shop.roles::attest);
            assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Approved);
            assertThat(aws.rds.describeDBInstances().dbInstances()).hasSize(1);

            cloud.poll(() -> shop.roles.name(ShopAtWork.POD));
            assertThat(shop.runApply().get()).isZero();
            assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Applied);
            assertThat(aws.rds.describeDBInstances().dbInstances()).isEmpty();
            assertThat(aws.snapshots("orders", "manual"))
                    .extracting(it -> it.dbSnapshotArn())
                    .containsExactly(shop.status().recoveryPoints.getFirst().arn);
        }
    }

    /** An import gives the provider's own state without its minutes of waiting for a new database. */
    private String imported(ProviderPackage provider, MotoAccount aws) throws IOException {
        Path laptop = Files.createDirectory(folder.resolve("laptop"));
        Files.writeString(laptop.resolve("main.tf"), PROVIDER.formatted("""
                access_key = "none"
                secret_key = "none"
                endpoints {
                  iam = "%1$s"
                  rds = "%1$s"
                  sts = "%1$s"
                }""".formatted(aws.endpoint)) + DATABASE);
        Tofu.run(laptop, "init", "-input=false", "-plugin-dir=" + provider.mirror());
        Tofu.run(laptop, "import", "-input=false", ADDRESS, "orders");
        return Files.readString(laptop.resolve("terraform.tfstate"))
                .replace("registry.terraform.io/", "registry.opentofu.org/");
    }

    /** A lift without a signed backup, recorded before the change is opened. */
    private static void liftGuard(RealEngineShop shop) {
        GuardLift lift = new GuardLift();
        lift.address = ADDRESS;
        lift.until = Shop.NOW.plus(Duration.ofDays(1)).toString();
        DeletionGuard guard = shop.world.shop.guard(1, ADDRESS);
        guard.getSpec().lifts = List.of(lift);
        shop.world.git.append(Shop.NOW.minusSeconds(60), shop.world.shop.settings(guard, "ada", "ben"));
        shop.world.install(guard);
    }

    /** The plan is tier critical, which by default needs the touch of a hardware key. */
    private static ChangePolicy withoutHardwareKeys(RealEngineShop shop) {
        TierRule critical = new TierRule();
        critical.tier = TierName.Critical;
        critical.touch = TouchNeed.NotRequired;
        ChangePolicy policy = shop.world.shop.policy(2);
        policy.getSpec().tiers = List.of(critical);
        return policy;
    }

    private static void askToDestroy(RealEngineShop shop) {
        FileEditSpec edit = new FileEditSpec();
        edit.path = "shop/database.tf";
        edit.operation = EditOperation.Delete;
        DeclaredEffect delete = new DeclaredEffect();
        delete.effect = EffectName.Delete;
        delete.atMost = 1;
        shop.ask(spec -> {
            spec.source = new ChangeSource();
            spec.source.files = List.of(edit);
            spec.intent = new DeclaredIntent();
            spec.intent.effects = List.of(delete);
        });
    }
}
