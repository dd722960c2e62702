package dev.holdpoint.aws.copies;

import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.sts.StsClient;

/** Builds the S3 client of a bucket. It uses the process's proxy, and its trust store unless the settings or the login name a CA. */
public final class BucketClient {
    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration SILENCE = Duration.ofSeconds(30);
    private static final Duration CALL = Duration.ofMinutes(5);
    private static final String BACKEND_CA = "spec.backend.caBundle of the stack";

    private BucketClient() {}

    public static S3Client of(StateCopiesSpec spec, BucketLogin login) {
        return s3(
                        spec.region,
                        http(
                                Optional.ofNullable(spec.caBundle),
                                "spec.stateCopies.caBundle of the ChangeRepository",
                                login),
                        login,
                        Optional.ofNullable(spec.endpoint).map(URI::create))
                .forcePathStyle(spec.endpoint != null)
                .build();
    }

    public static S3Client of(S3Backend backend, BucketLogin login) {
        return s3(backend.region(), http(backend.caBundle(), BACKEND_CA, login), login, backend.endpoint())
                .forcePathStyle(backend.pathStyle())
                .fipsEnabled(fips(backend, backend.endpoint()))
                .build();
    }

    /** The client of a backend's lock table. */
    public static DynamoDbClient table(S3Backend backend, BucketLogin login) {
        return configured(
                        DynamoDbClient.builder(),
                        backend.region(),
                        http(backend.caBundle(), BACKEND_CA, login),
                        login,
                        backend.tableEndpoint())
                .fipsEnabled(fips(backend, backend.tableEndpoint()))
                .build();
    }

    /** The client with which a login assumes a role for a backend. */
    static StsClient sts(S3Backend backend, BucketLogin login) {
        return configured(
                        StsClient.builder(),
                        backend.region(),
                        http(
                                backend.caBundle()
                                        .filter(any -> backend.stsEndpoint().isPresent()),
                                BACKEND_CA,
                                login),
                        login,
                        backend.stsEndpoint())
                .fipsEnabled(fips(backend, backend.stsEndpoint()))
                .build();
    }

    /** The SDK refuses the flag together with an endpoint. Null leaves the choice to its own variable. */
    private static Boolean fips(S3Backend backend, Optional<URI> endpoint) {
        return (backend.fips() && endpoint.isEmpty()) ? Boolean.TRUE : null;
    }

    /**
     * Many S3-compatible stores reject the SDK's trailing checksums. Each upload has a Content-MD5 instead. With {@code Expect:
     * 100-continue}, the HTTP client would lose the reason for which a large upload is refused.
     */
    private static S3ClientBuilder s3(
            String region, UrlConnectionHttpClient.Builder http, BucketLogin login, Optional<URI> endpoint) {
        return configured(S3Client.builder(), region, http, login, endpoint)
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false));
    }

    private static <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> B configured(
            B builder, String region, UrlConnectionHttpClient.Builder http, BucketLogin login, Optional<URI> endpoint) {
        requireReadableProfiles();
        endpoint.ifPresent(builder::endpointOverride);
        return builder.httpClientBuilder(http)
                .region(Region.of(region))
                .credentialsProvider(login.provider())
                .overrideConfiguration(it -> it.apiCallTimeout(CALL)
                        .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(2)
                                .build()));
    }

    /** The SDK parses these files for every client, whatever the login, and is stricter than the AWS CLI. */
    private static void requireReadableProfiles() {
        try {
            ProfileFile.defaultProfileFile();
        } catch (IllegalArgumentException e) {
            throw new Stalled(
                    "cannot read " + ProfileFileLocation.configurationFilePath() + " or "
                            + ProfileFileLocation.credentialsFilePath() + " (" + e.getMessage()
                            + "). Correct that line; a [profile] and its settings must not be indented.",
                    e);
        }
    }

    private static UrlConnectionHttpClient.Builder http(Optional<String> caBundle, String field, BucketLogin login) {
        UrlConnectionHttpClient.Builder http =
                UrlConnectionHttpClient.builder().connectionTimeout(CONNECT).socketTimeout(SILENCE);
        caBundle.map(pem -> trust(pem, field))
                .or(() -> login.authorities().map(pem -> trust(pem, BucketLogin.CA_BUNDLE)))
                .ifPresent(trust -> http.tlsTrustManagersProvider(() -> trust));
        return http;
    }

    private static TrustManager[] trust(String pem, String field) {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate authority : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            if (store.size() == 0) {
                throw new CertificateException("no certificate");
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw new Stalled(field + " has no readable certificate; give it in PEM", e);
        }
    }
}
