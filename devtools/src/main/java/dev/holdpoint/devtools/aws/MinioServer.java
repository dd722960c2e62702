package dev.holdpoint.devtools.aws;

import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.aws.copies.BucketClient;
import dev.holdpoint.aws.copies.BucketLogin;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;

/** A MinIO process with TLS, as a store for state copies. All its data is in one folder. */
public final class MinioServer {
    public static final String ACCESS_KEY_ID = "holdpoint";

    private static final String DAEMON = "minio";
    private static final Duration READY_WITHIN = Duration.ofMinutes(2);

    private final Path folder;
    private final Authority authority;
    private final String address;
    private final int port;

    /** @param folder for its data; a server that ran there before keeps its buckets */
    public MinioServer(Path folder, Authority authority, String address, int port) {
        this.folder = folder;
        this.authority = authority;
        this.address = address;
        this.port = port;
    }

    /** Starts it, unless it runs already, and returns when it answers. */
    public void start(Path program, Daemons daemons) {
        start(program, daemons, Map.of());
    }

    /** @param settings more of MinIO's environment variables */
    public void start(Path program, Daemons daemons, Map<String, String> settings) {
        if (daemons.alive(DAEMON).isEmpty()) {
            Map<String, String> environment = new HashMap<>(settings);
            environment.putAll(Map.of(
                    "MINIO_ROOT_USER",
                    ACCESS_KEY_ID,
                    "MINIO_ROOT_PASSWORD",
                    secretAccessKey(),
                    "MINIO_BROWSER",
                    "off",
                    "MINIO_UPDATE",
                    "off"));
            Authority.KeyAndCertificate tls = authority.server("minio", List.of(address));
            Path certificates = folder.resolve("certs");
            TextFile.write(certificates.resolve("public.crt"), read(tls.certificate()));
            TextFile.write(certificates.resolve("private.key"), read(tls.key()));
            daemons.start(
                    DAEMON,
                    List.of(
                            program.toString(),
                            "server",
                            "--quiet",
                            "--address",
                            address + ":" + port,
                            "--certs-dir",
                            certificates.toString(),
                            dataFolder().toString()),
                    environment);
        }
        try (S3Client s3 = client()) {
            Wait.until(
                    "MinIO answers",
                    READY_WITHIN,
                    () -> answers(s3) || daemons.alive(DAEMON).isEmpty());
            if (!answers(s3)) {
                throw new ClusterTrouble(
                        "MinIO did not start on port " + port, "Its log is " + daemons.log(DAEMON) + ".");
            }
        }
    }

    private static boolean answers(S3Client s3) {
        try {
            s3.listBuckets();
            return true;
        } catch (SdkException e) {
            return false;
        }
    }

    public void stop(Daemons daemons) {
        daemons.stop(DAEMON, Duration.ZERO);
    }

    /** The folder with one subfolder per bucket. */
    public Path dataFolder() {
        return folder.resolve("data");
    }

    public synchronized String secretAccessKey() {
        Path file = folder.resolve("secret-access-key");
        return TextFile.readIfThere(file)
                .orElseGet(() -> read(TextFile.write(file, UUID.randomUUID().toString())));
    }

    public BucketLogin login() {
        return BucketLogin.keys(ACCESS_KEY_ID, secretAccessKey());
    }

    /** The administrator's client. The caller closes it. */
    public S3Client client() {
        return BucketClient.of(settings("none"), login());
    }

    /** Creates a bucket with object lock, and returns the settings that name it. */
    public StateCopiesSpec createBucket(String name) {
        try (S3Client s3 = client()) {
            s3.createBucket(it -> it.bucket(name).objectLockEnabledForBucket(true));
        }
        return settings(name);
    }

    public StateCopiesSpec settings(String bucket) {
        StateCopiesSpec spec = new StateCopiesSpec();
        spec.bucket = bucket;
        spec.region = "us-east-1";
        spec.endpoint = "https://" + address + ":" + port;
        spec.caBundle = read(authority.certificateFile());
        return spec;
    }

    private static String read(Path file) {
        return TextFile.readIfThere(file).orElseThrow();
    }
}
