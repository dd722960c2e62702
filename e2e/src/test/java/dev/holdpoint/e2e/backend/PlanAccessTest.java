package dev.holdpoint.e2e.backend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CheckOutcome;
import dev.holdpoint.api.CheckResult;
import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.aws.backend.S3BackendStore;
import dev.holdpoint.core.backend.BackendMark;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.devtools.aws.MinioServer;
import dev.holdpoint.e2e.copies.MinioExtension;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.runner.check.StateObjectProbe;
import dev.holdpoint.runner.check.StateObjectProbe.Session;
import dev.holdpoint.testing.Shop;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/** The check run's probe and the adapter against MinIO, which verifies signatures and policies. */
@ExtendWith(MinioExtension.class)
class PlanAccessTest {
    private static final byte[] STATE = "{}".getBytes(StandardCharsets.UTF_8);
    private static final String ALLOW = """
            {"Effect":"Allow","Action":["s3:*"],"Resource":["arn:aws:s3:::*"]}""";
    private static final String DENY = """
            {"Effect":"Deny","Action":["s3:GetObject"],"Resource":["arn:aws:s3:::plan-access/*"]}""";

    private static S3Backend backend(StateCopiesSpec bucket) {
        return new S3Backend(
                Map.of(
                        "bucket",
                        bucket.bucket,
                        "key",
                        "a shop/ü+*~.tfstate",
                        "region",
                        bucket.region,
                        "endpoints.s3",
                        bucket.endpoint),
                "prod",
                Optional.of(bucket.caBundle));
    }

    @Test
    void only_a_denial_of_every_role_passes(MinioServer minio) throws Exception {
        StateCopiesSpec bucket = minio.createBucket("plan-access");
        TrustManager[] trust = trust(bucket.caBundle);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust, null);
        StateObjectProbe probe = new StateObjectProbe(backend(bucket).objectUrl(), bucket.region, tls);
        Session reader = session(minio, trust, "reader", ALLOW);
        Session denied = session(minio, trust, "denied", ALLOW + "," + DENY);

        assertThat(probe.run(List.of(reader)).message)
                .as("before the object exists")
                .contains("reader can read");
        try (BackendStore store = new S3BackendStore(backend(bucket), minio.login())) {
            store.write(STATE, Map.of(), Optional.empty());
        }

        assertThat(probe.run(List.of(denied)).outcome).isEqualTo(CheckOutcome.Passed);
        CheckResult open = probe.run(List.of(denied, reader));
        assertThat(open.outcome).isEqualTo(CheckOutcome.Failed);
        assertThat(open.message).contains("reader can read").doesNotContain(reader.secret());
        CheckResult wrongKey = probe.run(List.of(new Session("reader", reader.keyId(), "wrong", reader.token())));
        assertThat(wrongKey.outcome).isEqualTo(CheckOutcome.Failed);
        assertThat(wrongKey.message).contains("cannot tell", "SignatureDoesNotMatch");
    }

    @Test
    void a_mark_survives_the_store_and_counts_only_at_its_address(MinioServer minio, @TempDir Path folder) {
        Shop shop = new Shop(folder);
        S3Backend backend = backend(minio.createBucket("marks"));
        BackendMark mark = new BackendMark("shop", "a lineage ü", 7, Sha256.of(STATE));
        try (BackendStore store = new S3BackendStore(backend, minio.login())) {
            store.write(STATE, mark.metadata(backend.address(), shop.key("attestor")), Optional.empty());
            Map<String, String> metadata = store.head().orElseThrow().metadata();

            assertThat(BackendMark.verify(
                            metadata, backend.address(), shop.key("attestor").key()::equals))
                    .contains(mark);
            assertThat(BackendMark.verify(
                            metadata, backend.address(), shop.key("ada").key()::equals))
                    .isEmpty();
            assertThat(BackendMark.verify(metadata, "s3://marks/other", any -> true))
                    .isEmpty();
        }
    }

    private static Session session(MinioServer minio, TrustManager[] trust, String name, String statements) {
        try (StsClient sts = StsClient.builder()
                .endpointOverride(URI.create(minio.settings("none").endpoint))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(MinioServer.ACCESS_KEY_ID, minio.secretAccessKey())))
                .httpClientBuilder(UrlConnectionHttpClient.builder().tlsTrustManagersProvider(() -> trust))
                .build()) {
            Credentials given = sts.assumeRole(it -> it.roleArn("arn:aws:iam::1:role/" + name)
                            .roleSessionName(name)
                            .policy("{\"Version\":\"2012-10-17\",\"Statement\":[" + statements + "]}"))
                    .credentials();
            return new Session(name, given.accessKeyId(), given.secretAccessKey(), given.sessionToken());
        }
    }

    private static TrustManager[] trust(String pem) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry(
                "minio",
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII))));
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }
}
