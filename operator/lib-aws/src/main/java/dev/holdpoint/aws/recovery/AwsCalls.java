package dev.holdpoint.aws.recovery;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/** Builds clients for one identity and region, and turns the SDK's exceptions into those of the port. */
record AwsCalls(AwsCredentialsProvider credentials, String region, Optional<URI> endpoint) {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The shortest session that STS grants. */
    private static final int SESSION_SECONDS = 900;

    private static final int SERVER_ERROR = 500;

    <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> C client(B builder) {
        endpoint.ifPresent(builder::endpointOverride);
        return builder.region(Region.of(region))
                .credentialsProvider(credentials)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .overrideConfiguration(it -> it.apiCallTimeout(TIMEOUT))
                .build();
    }

    /** The same region with the permissions of a role. */
    AwsCalls as(String role) {
        try (StsClient sts = client(StsClient.builder())) {
            Credentials session = call(
                            "sts:AssumeRole of " + role,
                            () -> sts.assumeRole(it -> it.roleArn(role)
                                    .roleSessionName("holdpoint-attestor")
                                    .durationSeconds(SESSION_SECONDS)))
                    .credentials();
            return new AwsCalls(
                    StaticCredentialsProvider.create(AwsSessionCredentials.create(
                            session.accessKeyId(), session.secretAccessKey(), session.sessionToken())),
                    region,
                    endpoint);
        }
    }

    /** AWS's messages quote ARNs, which may contain sensitive values, so only the error's code is passed on. */
    static <T> T call(String action, Supplier<T> request) {
        try {
            return request.get();
        } catch (AwsServiceException e) {
            String code = Optional.ofNullable(e.awsErrorDetails())
                    .map(details -> details.errorCode())
                    .filter(it -> it.matches("[A-Za-z0-9.]{1,64}"))
                    .orElse("HTTP " + e.statusCode());
            String message = action + " failed with " + code;
            throw e.statusCode() >= SERVER_ERROR || e.isThrottlingException()
                    ? new Unavailable(message)
                    : new Stalled(message);
        } catch (SdkException e) {
            throw new Unavailable(action + " got no answer ("
                    + Objects.requireNonNullElse(e.getCause(), e).getClass().getSimpleName() + ")");
        }
    }

    /** The resource in the plan is not the one that AWS has under its name. */
    static Stalled otherResource() {
        return new Stalled("the resource that has this name in AWS is not the one in the plan; plan again");
    }
}
