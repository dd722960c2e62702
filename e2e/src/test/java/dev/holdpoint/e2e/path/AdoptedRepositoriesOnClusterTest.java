package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.SecretValue;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.app.main.Holdpoint;
import dev.holdpoint.devtools.aws.Moto;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.Release;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.ports.run.SecretStore;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The sample repositories, each in a folder of one Git repository, are adopted and planned on real pods. The stacks get only what
 * {@code adopt} reported as needs, and local download sites. AWS is moto. The test has its own cluster, since stacks stay.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AdoptedRepositoriesOnClusterTest {
    private static final Path RESOURCES = Path.of(System.getProperty("holdpoint.root"), "e2e/src/test/resources");

    private TestInstallation place;
    private Path stacks;
    private SampleServers servers;

    @BeforeAll
    void adopt() throws Exception {
        assumeTrue(
                InstalledCluster.trouble().isEmpty(),
                () -> InstalledCluster.trouble().orElseThrow());
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        Optional<Moto> moto = Moto.find(cache, progress);
        assumeTrue(moto.isPresent(), Moto.missing());
        place = TestInstallation.on(InstalledCluster.start("adopt"));
        servers = new SampleServers(place, moto.get(), cache, progress);
        stacks = place.installed().folder().resolve("stacks");
        assertThat(Holdpoint.run(
                        "adopt",
                        pushRepositories().toString(),
                        "--out",
                        stacks.toString(),
                        "--offline",
                        "--policy",
                        "shop"))
                .isZero();
    }

    @AfterAll
    void stop() {
        if (servers != null) {
            servers.close();
        }
        if (place != null) {
            place.close();
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "secret-from-environment-dns, 0, terraform_data.added",
        "http-data-prod, 0, office",
        "remote-state-role-prod, 1, depot-parcels",
        "provider-exec-prod, 0, terraform_data.added",
        "terragrunt-unit-live-prod-inbox, 1, aws_sqs_queue.parcels",
        "cloud-block-prod, 1, aws_sqs_queue.parcels",
        "file-per-item-prod, 1, aws_iam_policy.each",
        "parent-module-live-prod, 1, module.inbox.aws_sqs_queue.parcels",
        "provider-fips-flag-prod, 1, aws_sqs_queue.parcels",
        "symlinked-file-live-prod, 1, aws_sqs_queue.parcels",
        "workspaces-and-var-files-app-prod, 1, parcels-prod"
    })
    void an_agents_first_change_is_planned_without_asking_anybody(String name, int resources, String inReview)
            throws IOException {
        plan(name, resources, inReview, () -> {});
    }

    /** Nobody knows which release a version range meant when the baseline was reviewed. */
    @Test
    void a_module_with_a_version_range_is_planned_once_a_person_allows_it() throws IOException {
        String name = "version-with-v-prod";
        plan(name, 1, "module.inbox.aws_sqs_queue.parcels", () -> {
            assertThat(place.status(name).permission).as(() -> place.told(name)).isNotNull();
            String commit = place.status(name).permission.commit;
            String tag = "holdpoint/holdpoint-agents/" + name + "/allow/" + commit.substring(0, 12) + "/ada";
            Voter ada = place.voter("ada");
            ada.git("fetch", "-q", "origin", "refs/" + Voter.branch(name));
            ada.git("-c", "gpg.format=ssh", "tag", "-s", "-m", "allow", tag, commit);
            ada.git("push", "-q", "origin", tag);
            TestInstallation.until(
                    () -> name + " is planned, it is " + place.told(name), () -> hasPlanEnded(place.status(name)));
        });
    }

    /** @param onceWaiting runs when the change first waits for a person */
    private void plan(String name, int resources, String inReview, Runnable onceWaiting) throws IOException {
        InfrastructureStack stack = install(name);
        InfrastructureChange change = Asks.create(
                name, stack.getSpec().path + "/added.tf", "resource \"terraform_data\" \"added\" {}\n", resources + 1);
        change.getSpec().stacks = List.of(name);

        place.ask(change);
        try {
            TestInstallation.until(
                    () -> name + " waits for a person, it is " + place.told(name), () -> isWaiting(place.status(name)));

            onceWaiting.run();
            assertThat(place.status(name).phase).as(() -> place.told(name)).isEqualTo(Phase.AwaitingApproval);
            assertThat(place.voter("ada").page(name, "REVIEW.md")).contains(inReview, "terraform_data.added");
        } finally {
            System.err.println(name + ": " + place.told(name));
            place.withdraw(name);
            // A new version ends the warm pool, in which each pod has a copy of the AWS provider.
            stack.getSpec().version++;
            sign(stack);
        }
    }

    private static boolean isWaiting(ChangeStatus status) {
        return hasPlanEnded(status) || status.permission != null;
    }

    private static boolean hasPlanEnded(ChangeStatus status) {
        return status.phase == Phase.AwaitingApproval || status.phase == Phase.Refused || status.phase == Phase.Failed;
    }

    private Path pushRepositories() throws IOException {
        Voter ada = place.voter("ada");
        ada.fetch();
        ada.git("checkout", "-q", "--detach", "origin/main");
        Command.of(
                        "cp",
                        "-RP",
                        RESOURCES.resolve("repositories") + "/.",
                        ada.folder().toString())
                .run();
        // Pods reach no server on the internet, so moto stands in for the one that the sample reads.
        Path http = ada.folder().resolve("http-data/prod/main.tf");
        Files.writeString(
                http,
                Files.readString(http)
                        .replace("https://ranges.example.com/office.json", servers.aws() + "/moto-api/data.json"));
        ada.git("add", ".");
        ada.git("commit", "-q", "-m", "Add existing infrastructure");
        ada.git("push", "-q", place.repository().toString(), "HEAD:refs/heads/main");
        return ada.folder();
    }

    private InfrastructureStack install(String name) throws IOException {
        new Kubectl(place.installed().cluster().kubectl(), place.cluster().kubeconfig(Release.INSTALLER))
                .applyText(Files.readString(place.installed().root().resolve("manifests/stack/stack.yaml"))
                        .replace("${stack}", name));
        InfrastructureStack stack = place.admin()
                .getKubernetesSerialization()
                .unmarshal(Files.readString(stacks.resolve(name + ".yaml")), InfrastructureStack.class);
        StackSpec spec = stack.getSpec();
        servers.serve(spec);
        spec.cloud = cloud();
        if (spec.secrets != null) {
            SecretValue token = spec.secrets.variables.getFirst();
            place.admin()
                    .resource(new SecretBuilder()
                            .withNewMetadata()
                            .withNamespace(SecretStore.NAMESPACE)
                            .withName(token.secret)
                            .endMetadata()
                            .withStringData(Map.of(token.key, "x".repeat(40)))
                            .build())
                    .create();
        }
        sign(stack);
        return stack;
    }

    private CloudSpec cloud() {
        CloudSpec cloud = new CloudSpec();
        cloud.tokenAudience = "sts.amazonaws.com";
        cloud.plan = new TreeMap<>(Map.of(
                        "AWS_REGION", "eu-north-1",
                        "AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/plan",
                        "AWS_WEB_IDENTITY_TOKEN_FILE", "/var/run/holdpoint-cloud/token",
                        "AWS_EC2_METADATA_DISABLED", "true",
                        "AWS_ENDPOINT_URL", servers.aws(),
                        "AWS_ENDPOINT_URL_STS", servers.aws()))
                .entrySet().stream()
                        .map(entry -> {
                            CloudVariable variable = new CloudVariable();
                            variable.name = entry.getKey();
                            variable.value = entry.getValue();
                            return variable;
                        })
                        .toList();
        return cloud;
    }

    private void sign(InfrastructureStack stack) {
        SignedSettings.put(place, stack, signatures -> stack.getSpec().signatures = signatures);
        TestInstallation.until(() -> stack.getMetadata().getName() + " is in force", () -> {
            SettingsStatus status = place.admin().resource(stack).require().getStatus();
            return status != null && stack.getSpec().version.equals(status.inForce);
        });
    }
}
