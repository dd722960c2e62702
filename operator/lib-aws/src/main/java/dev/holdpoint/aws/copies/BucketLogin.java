package dev.holdpoint.aws.copies;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import java.nio.file.Path;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;

/** The identity for a bucket. It is never the node's: every pod on the node may have that one too. */
public final class BucketLogin {
    private final AwsCredentialsProvider provider;

    private BucketLogin(AwsCredentialsProvider provider) {
        this.provider = provider;
    }

    public static BucketLogin keys(String accessKeyId, String secretAccessKey) {
        return new BucketLogin(
                StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKeyId, secretAccessKey)));
    }

    /**
     * The identity that the environment names: AWS keys, a web identity, EKS Pod Identity, or {@code AWS_PROFILE}.
     *
     * @param otherwise the error if it names none
     */
    public static BucketLogin fromEnvironment(Map<String, String> environment, String otherwise) {
        String id = environment.getOrDefault("AWS_ACCESS_KEY_ID", "");
        String secret = environment.getOrDefault("AWS_SECRET_ACCESS_KEY", "");
        String session = environment.getOrDefault("AWS_SESSION_TOKEN", "");
        if (!id.isBlank() && !secret.isBlank()) {
            return session.isBlank()
                    ? keys(id, secret)
                    : new BucketLogin(
                            StaticCredentialsProvider.create(AwsSessionCredentials.create(id, secret, session)));
        }
        if (environment.containsKey("AWS_WEB_IDENTITY_TOKEN_FILE") && environment.containsKey("AWS_ROLE_ARN")) {
            return new BucketLogin(WebIdentityTokenFileCredentialsProvider.builder()
                    .webIdentityTokenFile(Path.of(environment.get("AWS_WEB_IDENTITY_TOKEN_FILE")))
                    .roleArn(environment.get("AWS_ROLE_ARN"))
                    .roleSessionName("holdpoint-state-copies")
                    .build());
        }
        if (environment.containsKey("AWS_CONTAINER_CREDENTIALS_FULL_URI")) {
            return new BucketLogin(ContainerCredentialsProvider.builder().build());
        }
        if (environment.containsKey("AWS_PROFILE")) {
            return profile(environment.get("AWS_PROFILE"));
        }
        throw new Stalled(otherwise);
    }

    /** The SDK reports an expired SSO session or a broken profile with several unrelated exceptions. */
    private static BucketLogin profile(String name) {
        AwsCredentialsProvider profile = ProfileCredentialsProvider.create(name);
        return new BucketLogin(() -> {
            try {
                return profile.resolveCredentials();
            } catch (RuntimeException e) {
                throw new Stalled(
                        "cannot sign in with the AWS profile " + Excerpt.of(name, 64) + " ("
                                + Excerpt.of(String.valueOf(e.getMessage()), 200)
                                + "); run `aws sso login` if it uses SSO, and check it with `aws sts get-caller-identity`",
                        e);
            }
        });
    }

    AwsCredentialsProvider provider() {
        return provider;
    }
}
