package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.aws.copies.S3CopyStore;
import dev.holdpoint.devtools.aws.MinioServer;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.NodePorts;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.docs.DocPage;
import dev.holdpoint.ports.copies.CopyArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies a change, destroys the cluster with its etcd data, and runs the commands of {@code docs/operate/disaster-recovery.md} on a new one. */
class RecoveryOnClusterTest extends OnEmptyCluster {
    private static final String DEV = """
            module "checkout" {
              source   = "../../modules/service"
              name     = "checkout-dev"
              replicas = 1
            }
            """;

    private final Cache cache = Cache.ofThisMachine();
    private final GoTools tools = new GoTools(ROOT, cache, new Progress(System.err, cache));

    private MinioServer minio;

    @Test
    void a_new_cluster_plans_no_changes_and_the_ledger_verifies(@TempDir Path folder) throws IOException {
        tools.unavailable(GoTool.MINIO).ifPresent(why -> abort(why));
        onEmptyCluster(DEV, cluster -> {
            startMinio(folder.resolve("minio"));
            StateCopiesSpec bucket = minio.createBucket("copies");
            install(bucket);
            String pull = propose(DEV.replace("replicas = 1", "replicas = 3"));
            clickApprove(pull, "ada");
            awaitMerge(pull);
            await(
                    "the ledger has the end of the apply",
                    () -> ada.attempt("git fetch -q && holdpoint verify")
                            .output()
                            .contains("ended as Applied"));
            String digest = digest();
            awaitCopy(bucket, digest);

            site.loseCluster();
            startMinio(folder.resolve("minio"));
            use(site);
            assertThat(admin.run("get", "namespaces")).doesNotContain("holdpoint");

            String output = type("ROSTER_PIN=" + rosterPin() + "\n"
                    + DocPage.of(ROOT, "docs/operate/disaster-recovery.md").block("states.key --prepare"));
            assertThat(output).contains("recovered serial", "takeover", "SOUND");
            assertThat(digest()).isEqualTo(digest);

            ada.type("git reset -q --hard origin/main");
            String next = propose(DEV.replace("replicas = 1", "replicas = 3") + "# After the recovery.\n");
            assertThat(comments(next)).anyMatch(comment -> comment.contains("No changes"));
            verifyLedger();
        });
    }

    private void startMinio(Path data) throws IOException {
        minio = new MinioServer(data, site.cluster().authority(), site.cluster().nodeAddress(), NodePorts.MINIO);
        minio.start(tools.binary(GoTool.MINIO), site.guests());
        Files.writeString(
                ada.home().resolve("bucket.env"), """
                export AWS_ACCESS_KEY_ID=%1$s HOLDPOINT_COPIES_ACCESS_KEY_ID=%1$s
                export AWS_SECRET_ACCESS_KEY=%2$s HOLDPOINT_COPIES_SECRET_ACCESS_KEY=%2$s
                """.formatted(MinioServer.ACCESS_KEY_ID, minio.secretAccessKey()));
    }

    private void install(StateCopiesSpec bucket) throws IOException {
        type("holdpoint init ~/holdpoint --approver ada --token-file ~/bot-token --reader-token-file ~/read-token"
                + site.initFlags() + " --set replicas=1 --copies s3://" + bucket.bucket + "/shop --copies-region "
                + bucket.region + " --copies-endpoint " + bucket.endpoint + " --copies-ca-file " + ada.authority());
        bucket.prefix = "shop";
        type("holdpoint install ~/holdpoint");
        try (Stream<Path> local = Files.walk(ada.home().resolve(".local"))) {
            Files.move(
                    local.filter(it -> it.endsWith("states.key")).findFirst().orElseThrow(),
                    ada.home().resolve("states.key"));
        }
    }

    /** Returns the number of the pull request. */
    private String propose(String configuration) throws IOException {
        Files.writeString(ada.checkout().resolve("live/dev/main.tf"), configuration);
        Files.deleteIfExists(ada.home().resolve("agent.kubeconfig"));
        String output = type("holdpoint agent kubeconfig agent --out ~/agent.kubeconfig"
                + " && holdpoint propose --kubeconfig ~/agent.kubeconfig --title 'Edit dev'");
        return pullRequest(output);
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

    private String digest() {
        return admin.run(
                        "get", "sstate", "live-dev", "-n", "holdpoint-state", "-o", "jsonpath={.status.current.digest}")
                .strip();
    }

    private String type(String commands) {
        return ada.type(". ~/bucket.env\n" + commands);
    }
}
