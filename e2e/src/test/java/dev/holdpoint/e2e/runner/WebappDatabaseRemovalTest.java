package dev.holdpoint.e2e.runner;

import static dev.holdpoint.e2e.runner.WebappLaptop.PASSWORD;
import static dev.holdpoint.e2e.runner.WebappLaptop.SESSION_KEY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.EncodedValues;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackVariable;
import dev.holdpoint.cli.init.SoloSettings;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.install.ExampleWebapp;
import dev.holdpoint.e2e.aws.MotoAccount;
import dev.holdpoint.e2e.git.ModuleServer;
import dev.holdpoint.e2e.install.WebappChanges;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.providercache.ModuleCache;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.testing.MemorySecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tenth change of {@code examples/webapp}, with Terraform, the AWS provider and moto. The roles run in process, because the
 * approver's key must become 24 hours old. The review is saved as {@code e2e/target/review-10.md}.
 */
@Timeout(value = 25, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class WebappDatabaseRemovalTest {
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root"));
    private static final String ADDRESS = "aws_db_instance.main";
    private static final String MODULE_VERSION = "1.1.0";
    private static final Map<String, String> SECRETS = Map.of("db_password", PASSWORD, "session_key", SESSION_KEY);

    private final Cache cache = Cache.ofThisMachine();
    private final ExampleWebapp webapp = new ExampleWebapp(ROOT, cache, new Progress(System.out, cache));

    @TempDir
    Path folder;

    @Test
    void the_database_is_removed_after_a_lift() throws Exception {
        RealEngine terraform = RealEngine.ofConda(EngineName.Terraform, ExampleWebapp.TERRAFORM)
                .orElseGet(() -> Assumptions.abort("Terraform needs a conda client"));
        ProviderPackage provider = webapp.provider();
        String h1 = PackageHash.of(provider.folder());
        Path token = Files.writeString(folder.resolve("token"), "a-token");
        try (MotoAccount aws = new MotoAccount();
                ModuleServer registry =
                        new ModuleServer(folder.resolve("modules"), new Authority(folder.resolve("pki")));
                ModuleCache modules = new ModuleCache(
                        any -> List.of(),
                        StaticScan.json(),
                        InstantSource.fixed(Instant.EPOCH),
                        Duration.ofMinutes(2));
                RealEngineShop shop = new RealEngineShop(
                        folder,
                        stack -> {
                            MotoStack.configure(stack, provider, h1, aws, token);
                            configure(stack, terraform, registry);
                        },
                        SoloSettings::adjust)) {
            WebappLaptop laptop = new WebappLaptop(webapp, folder.resolve("laptop"), aws, registry);
            laptop.publishModule(MODULE_VERSION);
            shop.otherEngine = Optional.of(terraform);
            shop.mirror = Optional.of(provider.mirror());
            SECRETS.forEach(shop.world.secrets::put);
            shop.world.operatorModules = Optional.of(modules);
            shop.world.attestorModules = Optional.of(modules);
            Path checkout = pushFirstEightChanges(shop);
            shop.world.stored(laptop.apply(checkout));
            WebappChanges.DATABASE_REMOVAL.edit(checkout);
            SoloRemoval removal = new SoloRemoval(shop, folder.resolve("home"), ADDRESS);
            String snapshot = aws.rds
                    .createDBSnapshot(it -> it.dbInstanceIdentifier("webapp").dbSnapshotIdentifier("webapp-last"))
                    .dbSnapshot()
                    .dbSnapshotArn();

            removal.liftAfterRefusal(snapshot);
            String review = removal.propose(Duration.ofHours(24), Phase.AwaitingApproval);
            Files.writeString(ROOT.resolve("e2e/target/review-10.md"), review);
            assertThat(aws.rds.describeDBInstances().dbInstances()).hasSize(1);
            removal.approveAndApply(review);

            assertThat(review)
                    .contains("tier critical", ADDRESS + " will be destroyed", snapshot, "DB_HOST")
                    .doesNotContain(PASSWORD, SESSION_KEY, "hand-fix-undone");
            assertThat(aws.rds.describeDBInstances().dbInstances()).isEmpty();
            assertThat(aws.snapshots("webapp", "manual")).hasSize(1);
        }
    }

    private static void configure(StackSpec stack, RealEngine terraform, ModuleServer registry) {
        stack.engine.name = terraform.name();
        stack.engine.version = terraform.version();
        stack.engine.sha256 = terraform.sha256();
        stack.capabilities = new CapabilitiesSpec();
        stack.moduleDownloads = registry.settings();
        stack.encodedValues = EncodedValues.Diff;
        StackVariable region = new StackVariable();
        region.name = "region";
        region.value = MotoAccount.REGION;
        stack.variables = List.of(region);
        stack.secrets = new StackSecrets();
        stack.secrets.variables = SECRETS.keySet().stream()
                .sorted()
                .map(name -> MemorySecrets.reference(name, "shop", name))
                .toList();
    }

    private Path pushFirstEightChanges(RealEngineShop shop) throws IOException {
        Path checkout = WebappLaptop.copy(webapp.files(), shop.world.clone.resolve("shop"));
        for (WebappChanges change : EnumSet.range(WebappChanges.IMAGE_TAG, WebappChanges.SERVER_REMOVAL)) {
            change.edit(checkout);
        }
        shop.world.commit("ada", "The application");
        BaseBranchShop people = new BaseBranchShop(shop.world, new ShopAtWork(shop.world));
        people.push();
        people.signStack(stack -> stack.capabilities.baseline = shop.world.git.atServer("rev-parse", "main"));
        return checkout;
    }
}
