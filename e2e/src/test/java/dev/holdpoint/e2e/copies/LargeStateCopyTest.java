package dev.holdpoint.e2e.copies;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.aws.copies.BucketLogin;
import dev.holdpoint.aws.copies.S3CopyStore;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.devtools.aws.MinioServer;
import dev.holdpoint.devtools.install.StatesKey;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.storage.KubeStateStore;
import dev.holdpoint.kubernetes.storage.KubeStoredStates;
import dev.holdpoint.kubernetes.storage.RecoveredStates;
import dev.holdpoint.kubernetes.storage.StateBytes;
import dev.holdpoint.ports.copies.CopyArchive;
import dev.holdpoint.ports.copies.CopyManifest;
import dev.holdpoint.ports.copies.StateIdentity;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.Processes;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Copies a 50 MB state from its Secrets to MinIO and recovers it into new Secrets, in a JVM with 128 MB of heap. */
@ExtendWith(MinioExtension.class)
class LargeStateCopyTest {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    @Test
    void a_state_of_50_megabytes_is_copied_and_recovered_within_128(MinioServer minio, @TempDir Path folder)
            throws Exception {
        byte[] state = state();
        Processes.must(folder, "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", "attestor");
        try (KubeServer kube = new KubeServer()) {
            StateVersion version = new StateVersion();
            version.lineage = "large";
            version.serial = 1L;
            version.digest = Sha256.of(state).hex();
            version.secrets = new StateBytes(kube.client(), cipher(folder)).store("large", state);
            Files.writeString(folder.resolve("version"), JSON.asJson(version));
            Files.writeString(folder.resolve("bucket"), JSON.asJson(minio.createBucket("large")));
            Files.writeString(folder.resolve("secret"), minio.secretAccessKey());

            Process child = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx128m",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            SmallHeap.class.getName(),
                            folder.toString(),
                            kube.client().getMasterUrl().toString())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(child.getInputStream().readAllBytes(), UTF_8);
            System.out.print(output);
            assertThat(child.waitFor()).as(output).isZero();

            StateVersion recovered = new RecoveredStates(kube.client(), Clock.systemUTC(), cipher(folder))
                    .current("large")
                    .orElseThrow();
            assertThat(recovered.secrets).doesNotContainAnyElementsOf(version.secrets);
            assertThat(Sha256.of(new KubeStateStore(kube.client(), Clock.systemUTC(), cipher(folder)).bytes(recovered)))
                    .isEqualTo(Sha256.of(state));
        }
    }

    /** A quarter of the text is random, so it compresses far worse than a usual state. */
    private static byte[] state() {
        Random random = new Random(1);
        byte[] noise = new byte[375];
        StringBuilder text = new StringBuilder("{\"version\":4,\"serial\":1,\"lineage\":\"large\",\"resources\":[");
        for (int i = 0; text.length() < 50 << 20; i++) {
            random.nextBytes(noise);
            text.append(i == 0 ? "" : ",")
                    .append("{\"mode\":\"managed\",\"name\":\"r" + i + "\",\"key\":\"")
                    .append(Base64.getEncoder().encodeToString(noise))
                    .append("\",\"policy\":\"" + "s3:GetObject ".repeat(112) + "\"}");
        }
        return text.append("]}").toString().getBytes(UTF_8);
    }

    private static Cipher cipher(Path folder) throws Exception {
        return HybridCipher.of(Files.readString(StatesKey.in(folder)), StatesKey.publicHalf(folder));
    }

    /** The measured process. */
    public static final class SmallHeap {
        private SmallHeap() {}

        public static void main(String[] arguments) throws Exception {
            Path folder = Path.of(arguments[0]);
            StateVersion version = JSON.unmarshal(Files.readString(folder.resolve("version")), StateVersion.class);
            StateCopiesSpec bucket = JSON.unmarshal(Files.readString(folder.resolve("bucket")), StateCopiesSpec.class);
            SshPrivateKey signer = SshPrivateKey.parse(Files.readString(folder.resolve("attestor")))
                    .orThrow();
            Cipher cipher = cipher(folder);
            try (KubernetesClient client = new KubernetesClientBuilder()
                            .withConfig(new ConfigBuilder(Config.empty())
                                    .withMasterUrl(arguments[1])
                                    .build())
                            .build();
                    S3CopyStore store = new S3CopyStore(
                            bucket,
                            BucketLogin.keys(MinioServer.ACCESS_KEY_ID, Files.readString(folder.resolve("secret"))))) {
                CopyArchive archive = new CopyArchive(store, signer.key()::equals);
                Instant start = Instant.now();
                CopyManifest copy = archive.write(
                        StateIdentity.of("large", version),
                        new KubeStoredStates(client).stored(version),
                        new CopyArchive.Keys(cipher, signer),
                        start,
                        Duration.ofDays(1));
                Instant copied = Instant.now();
                new RecoveredStates(client, Clock.systemUTC(), cipher)
                        .store(
                                copy.state(),
                                archive.fetch(archive.newest("large", "large").orElseThrow(), cipher),
                                1);
                System.out.printf(
                        "state %d bytes, stored %d bytes, copied in %d ms, recovered in %d ms%n",
                        copy.size(),
                        copy.objectSize(),
                        Duration.between(start, copied).toMillis(),
                        Duration.between(copied, Instant.now()).toMillis());
            }
        }
    }
}
