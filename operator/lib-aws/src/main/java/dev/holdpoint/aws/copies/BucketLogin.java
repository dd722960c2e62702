package dev.holdpoint.aws.copies;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;

/** The identity for a bucket. It is never the node's: every pod on the node may have that one too. */
public final class BucketLogin {
    static final String CA_BUNDLE = "AWS_CA_BUNDLE";

    private final AwsCredentialsProvider provider;

    private final Optional<Path> authorities;

    private BucketLogin(AwsCredentialsProvider provider) {
        this(provider, Optional.empty());
    }

    private BucketLogin(AwsCredentialsProvider provider, Optional<Path> authorities) {
        this.provider = provider;
        this.authorities = authorities;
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
        return new BucketLogin(
                identity(environment, otherwise).provider,
                Optional.ofNullable(environment.get(CA_BUNDLE))
                        .filter(file -> !file.isBlank())
                        .map(Path::of));
    }

    private static BucketLogin identity(Map<String, String> environment, String otherwise) {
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

    /**
     * This login in a role, at the backend's token service.
     *
     * @param externalId the one that the role's trust policy asks for
     */
    public BucketLogin assuming(String role, Optional<String> externalId, S3Backend backend) {
        return new BucketLogin(new RoleSession(this, role, externalId, backend), authorities);
    }

    /** Signs in, and returns the keys under the names that STS gives them. */
    public Map<String, String> resolve() {
        AwsCredentials keys = provider.resolveCredentials();
        Map<String, String> all =
                new HashMap<>(Map.of("AccessKeyId", keys.accessKeyId(), "SecretAccessKey", keys.secretAccessKey()));
        if (keys instanceof AwsSessionCredentials session) {
            all.put("SessionToken", session.sessionToken());
        }
        return all;
    }

    AwsCredentialsProvider provider() {
        return provider;
    }

    /** The certificates in the file that {@code AWS_CA_BUNDLE} names. The engines and the AWS CLI read that variable too. */
    Optional<String> authorities() {
        return authorities.map(file -> {
            try {
                return Files.readString(file, StandardCharsets.ISO_8859_1);
            } catch (IOException e) {
                throw new Stalled(CA_BUNDLE + " names " + file + ", which cannot be read; correct or unset it", e);
            }
        });
    }
}
