package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.aws.copies.S3CopyStore;
import dev.holdpoint.e2e.aws.MinioServer;
import dev.holdpoint.e2e.cluster.Cache;
import dev.holdpoint.e2e.cluster.ClusterInstallation;
import dev.holdpoint.e2e.cluster.Daemons;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.cluster.GoTool;
import dev.holdpoint.e2e.cluster.GoTools;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.cluster.LocalCluster;
import dev.holdpoint.e2e.cluster.NativeCluster;
import dev.holdpoint.e2e.cluster.Progress;
import dev.holdpoint.e2e.cluster.Wait;
import dev.holdpoint.e2e.dist.CliArchive;
import dev.holdpoint.e2e.dist.ReleaseInfo;
import dev.holdpoint.e2e.docs.DocPage;
import dev.holdpoint.e2e.forge.GiteaServer;
import dev.holdpoint.e2e.image.Images;
import dev.holdpoint.e2e.registry.LocalRegistry;
import dev.holdpoint.ports.copies.CopyArchive;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies a change, destroys the cluster with its etcd data, and runs the commands of {@code docs/operate/disaster-recovery.md} on a new one. */
class RecoveryOnClusterTest {

    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();
    private static final String REPOSITORY = "/repos/" + ExampleShop.REPOSITORY;
    private static final String DEV = """
            module "checkout" {
              source   = "../../modules/service"
              name     = "checkout-dev"
              replicas = 1
            }
            """;

    private final Cache cache = Cache.ofThisMachine();
    private final Progress progress = new Progress(System.err, cache);
    private final GoTools tools = new GoTools(ROOT, cache, progress);
    private final ExampleShop shop = new ExampleShop(ROOT, cache, EmptyCluster.NAME, progress);

    @TempDir
    private Path folder;

    private volatile String image;
    private volatile MinioServer minio;
    private GiteaServer gitea;
    private NewUser ada;

    @Test
    void a_new_cluster_plans_no_changes_and_the_ledger_verifies() throws IOException {
        InstalledCluster.trouble()
                .or(() -> tools.unavailable(GoTool.GITEA))
                .or(() -> tools.unavailable(GoTool.MINIO))
                .ifPresent(why -> abort(why));
        try (EmptyCluster empty = EmptyCluster.start(surroundings())) {
            NativeCluster cluster = empty.cluster();
            signUp(cluster);
            StateCopiesSpec bucket = minio.createBucket("copies");
            install(cluster, bucket);
            String pull = propose(DEV.replace("replicas = 1", "replicas = 3"));
            gitea.user("ada")
                    .review(
                            pull,
                            "APPROVED",
                            gitea.user("ada").get(pull).at("/head/sha").asText(),
                            "");
            Wait.until(
                    "the pull request is merged",
                    Duration.ofMinutes(8),
                    () -> gitea.user("ada").get(pull).path("merged").asBoolean());
            Wait.until(
                    "the ledger has the end of the apply",
                    Duration.ofMinutes(2),
                    () -> ada.attempt("git fetch -q && holdpoint verify")
                            .output()
                            .contains("ended as Applied"));
            String digest = digest(cluster);
            awaitCopy(bucket, digest);

            cluster.down();
            assertThat(cache.folder("clusters", EmptyCluster.NAME).resolve("etcd"))
                    .doesNotExist();
            cluster.up(surroundings());
            assertThat(admin(cluster).run("get", "namespaces")).doesNotContain("holdpoint");

            String pin = found(
                    "rosterPin: \"?([0-9a-f]{64})", Files.readString(ada.home().resolve("holdpoint/values.yaml")));
            String output = type("ROSTER_PIN=" + pin + "\n"
                    + DocPage.of(ROOT, "docs/operate/disaster-recovery.md").block("states.key --prepare"));

            assertThat(output).contains("recovered serial", "takeover", "SOUND");
            assertThat(digest(cluster)).isEqualTo(digest);
            ada.type("git reset -q --hard origin/main");
            String next = propose(DEV.replace("replicas = 1", "replicas = 3") + "# After the recovery.\n");
            assertThat(gitea.user("ada")
                            .get(next.replace("/pulls/", "/issues/") + "/comments")
                            .findValuesAsText("body"))
                    .anyMatch(comment -> comment.contains("No changes"));
            assertThat(type("git fetch -q && holdpoint verify --root " + pin)).contains("SOUND");
        }
    }

    private ClusterInstallation surroundings() {
        return new ClusterInstallation() {
            @Override
            public void surround(LocalCluster cluster) {
                shop.start(cluster);
                minio = new MinioServer(folder.resolve("minio"), cluster.authority(), cluster.nodeAddress(), 9000);
                minio.start(
                        tools.binary(GoTool.MINIO), new Daemons(cache.folder("clusters", EmptyCluster.NAME, "guests")));
            }

            @Override
            public void prepare(LocalCluster cluster) {
                image = new Images(ROOT, cache, progress)
                        .importTo(cluster, Optional.empty())
                        .holdpoint();
            }

            @Override
            public void install(LocalCluster cluster) {}
        };
    }

    private void signUp(NativeCluster cluster) throws IOException {
        gitea = shop.gitea(cluster);
        gitea.user("operator")
                .post(
                        REPOSITORY + "/contents/live/dev/main.tf",
                        Map.of(
                                "message",
                                "Add dev",
                                "content",
                                Base64.getEncoder().encodeToString(DEV.getBytes(StandardCharsets.UTF_8))));
        gitea.admin()
                .send(
                        "PATCH",
                        REPOSITORY + "/branch_protections/holdpoint-ledger",
                        Map.of("push_whitelist_usernames", List.of("operator")));
        ada = new NewUser(
                Files.createDirectory(folder.resolve("ada")),
                cluster.adminKubeconfig(),
                cluster.authority().certificateFile());
        ReleaseInfo release = ReleaseInfo.of(ROOT, Optional.of(image));
        ada.unpack(new CliArchive(ROOT, cache, progress).write(release, folder.resolve("dist")), release.name());
        ada.signUp(gitea, ExampleShop.REPOSITORY);
        Files.writeString(ada.home().resolve("read-token"), gitea.token("reader"));
        Files.writeString(ada.home().resolve("bot-token"), gitea.token("operator"));
        Files.writeString(
                ada.home().resolve("bucket.env"), """
                export AWS_ACCESS_KEY_ID=%1$s HOLDPOINT_COPIES_ACCESS_KEY_ID=%1$s
                export AWS_SECRET_ACCESS_KEY=%2$s HOLDPOINT_COPIES_SECRET_ACCESS_KEY=%2$s
                """.formatted(MinioServer.ACCESS_KEY_ID, minio.secretAccessKey()));
    }

    private void install(NativeCluster cluster, StateCopiesSpec bucket) throws IOException {
        type("holdpoint init ~/holdpoint --yes --approver ada --token-file ~/bot-token --reader-token-file ~/read-token"
                + " --repo " + shop.gitUrl(cluster) + " --ca-file " + ada.authority() + " --provider-registry "
                + LocalRegistry.url(cluster) + " --provider-ca-file " + ada.authority()
                + " --set pullPolicy=Never --set replicas=1 --copies s3://" + bucket.bucket + "/shop --copies-region "
                + bucket.region + " --copies-endpoint " + bucket.endpoint + " --copies-ca-file " + ada.authority());
        bucket.prefix = "shop";
        type("holdpoint install ~/holdpoint");
        try (Stream<Path> local = Files.walk(ada.home().resolve(".local"))) {
            Files.move(
                    local.filter(it -> it.endsWith("states.key")).findFirst().orElseThrow(),
                    ada.home().resolve("states.key"));
        }
    }

    /** Returns the API path of the pull request. */
    private String propose(String configuration) throws IOException {
        Files.writeString(ada.checkout().resolve("live/dev/main.tf"), configuration);
        Files.deleteIfExists(ada.home().resolve("agent.kubeconfig"));
        String output = type("holdpoint agent kubeconfig agent --out ~/agent.kubeconfig"
                + " && holdpoint propose --kubeconfig ~/agent.kubeconfig --title 'Edit dev'");
        return REPOSITORY + "/pulls/" + found("Review: https://\\S+/pulls/(\\d+)", output);
    }

    private void awaitCopy(StateCopiesSpec bucket, String digest) {
        try (S3CopyStore store = new S3CopyStore(bucket, minio.login())) {
            Wait.until(
                    "the state has a copy",
                    Duration.ofMinutes(2),
                    () -> new CopyArchive(store, any -> true)
                            .copies("live-dev")
                            .anyMatch(copy -> copy.state().digest().hex().equals(digest)));
        }
    }

    private static Kubectl admin(NativeCluster cluster) {
        return new Kubectl(cluster.kubectl(), cluster.adminKubeconfig());
    }

    private static String digest(NativeCluster cluster) {
        return admin(cluster)
                .run("get", "sstate", "live-dev", "-n", "holdpoint-state", "-o", "jsonpath={.status.current.digest}")
                .strip();
    }

    private String type(String commands) {
        return ada.type(". ~/bucket.env\n" + commands);
    }

    private static String found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(pattern + " is not in " + text))
                .group(1);
    }
}
