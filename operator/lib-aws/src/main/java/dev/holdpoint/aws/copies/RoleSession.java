package dev.holdpoint.aws.copies;

import dev.holdpoint.ports.backend.S3Backend;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;

/** The session of an assumed role. It starts on first use, and is renewed before it expires. */
final class RoleSession implements AwsCredentialsProvider {
    /** Longer than the longest request. */
    private static final Duration MARGIN = Duration.ofMinutes(10);

    private final BucketLogin caller;
    private final String role;
    private final Optional<String> externalId;
    private final S3Backend backend;
    private Credentials session;

    RoleSession(BucketLogin caller, String role, Optional<String> externalId, S3Backend backend) {
        this.caller = caller;
        this.role = role;
        this.externalId = externalId;
        this.backend = backend;
    }

    @Override
    public synchronized AwsCredentials resolveCredentials() {
        if (session == null || Instant.now().plus(MARGIN).isAfter(session.expiration())) {
            try (StsClient sts = BucketClient.sts(backend, caller)) {
                session = BucketCalls.request(
                                "sts:AssumeRole of " + role,
                                e ->
                                        "check that the role exists and trusts this identity, and allow this identity to assume it",
                                () -> sts.assumeRole(it -> it.roleArn(role)
                                        .roleSessionName("holdpoint")
                                        .externalId(externalId.orElse(null))))
                        .credentials();
            }
        }
        return AwsSessionCredentials.create(session.accessKeyId(), session.secretAccessKey(), session.sessionToken());
    }
}
