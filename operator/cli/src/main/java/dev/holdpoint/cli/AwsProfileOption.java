package dev.holdpoint.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.aws.copies.BucketLogin;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The login with which a person's command reads a bucket. The cluster's login may be another AWS identity, and is left alone. */
public final class AwsProfileOption {
    private static final Duration RENEW_BEFORE = Duration.ofMinutes(5);

    @Option(
            names = "--aws-profile",
            paramLabel = "NAME",
            description = "the AWS profile for the bucket only (default: your AWS keys, or AWS_PROFILE)")
    private String profile;

    /** Kept, so that a command asks for at most one MFA code. */
    private Map<String, String> resolved = Map.of();

    private Instant renewal = Instant.MIN;

    /** This option if it was given, and else the named profile. */
    public AwsProfileOption orElse(String name) {
        AwsProfileOption other = new AwsProfileOption();
        other.profile = name;
        return profile == null ? other : this;
    }

    /** The option if it was given, after a space, for a printed command. */
    public String flags() {
        return profile == null ? "" : " --aws-profile " + ShellWord.of(profile);
    }

    /** @param bucket names it in the error if there is no login */
    public BucketLogin login(UserSession user, String bucket) {
        return BucketLogin.fromEnvironment(
                resolve(user),
                "there is no login for " + bucket
                        + "; pass --aws-profile, or set AWS_PROFILE, or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
    }

    /** The variables of an engine that reads the bucket. Without the option, the engine finds the user's login itself. */
    public Map<String, String> forEngine(UserSession user) {
        return profile == null ? user.environment() : resolve(user);
    }

    private synchronized Map<String, String> resolve(UserSession user) {
        Map<String, String> given =
                profile == null ? user.environment() : AwsCli.withProfile(user.environment(), profile);
        boolean usesProfile = !given.getOrDefault("AWS_PROFILE", "").isBlank()
                && Stream.of("AWS_ACCESS_KEY_ID", "AWS_WEB_IDENTITY_TOKEN_FILE", "AWS_CONTAINER_CREDENTIALS_FULL_URI")
                        .allMatch(name -> given.getOrDefault(name, "").isBlank());
        if (!usesProfile) {
            return given;
        }
        if (!user.clock().instant().isBefore(renewal)) {
            Optional<JsonNode> keys = export(given);
            resolved = keys.map(it -> AwsCli.withKeys(given, it)).orElse(given);
            renewal = keys.map(it -> it.path("Expiration").textValue())
                    .map(it -> OffsetDateTime.parse(it).toInstant().minus(RENEW_BEFORE))
                    .orElse(Instant.MAX);
        }
        return resolved;
    }

    /** Empty without version 2 of the AWS CLI. The SDK then reads the profile, but knows neither MFA nor {@code aws login}. */
    private static Optional<JsonNode> export(Map<String, String> environment) {
        String name = environment.get("AWS_PROFILE");
        return AwsCli.find(environment)
                .map(cli -> cli.run("configure", "export-credentials", "--profile=" + name, "--format=process"))
                .filter(answer -> !answer.isUnknownCommand())
                .map(answer -> {
                    if (!answer.ok()) {
                        throw UserError.stalled("cannot sign in with the AWS profile " + name + " (" + answer.errors()
                                + "). Check it with: aws sts get-caller-identity --profile " + ShellWord.of(name));
                    }
                    return answer.json();
                });
    }
}
