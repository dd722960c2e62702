package dev.holdpoint.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.core.text.Excerpt;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The user's AWS CLI, which knows every kind of login, and asks for an MFA code on the terminal if a profile needs one. */
public record AwsCli(Path program, Map<String, String> environment) {
    /** The variables that win over {@code AWS_PROFILE}. */
    public static final List<String> CREDENTIAL_VARIABLES = List.of(
            "AWS_ACCESS_KEY_ID",
            "AWS_SECRET_ACCESS_KEY",
            "AWS_SESSION_TOKEN",
            "AWS_SECURITY_TOKEN",
            "AWS_CREDENTIAL_EXPIRATION",
            "AWS_ROLE_ARN",
            "AWS_WEB_IDENTITY_TOKEN_FILE",
            "AWS_CONTAINER_CREDENTIALS_FULL_URI",
            "AWS_DEFAULT_PROFILE");

    /** Empty if it is not on the PATH. */
    public static Optional<AwsCli> find(Map<String, String> environment) {
        return Programs.of(environment).find("aws").map(it -> new AwsCli(it.toAbsolutePath(), environment));
    }

    /** The environment with this profile as its only login. */
    public static Map<String, String> withProfile(Map<String, String> environment, String profile) {
        Map<String, String> result = withoutLogin(environment);
        result.put("AWS_PROFILE", profile);
        return result;
    }

    /** The environment with these keys, in the JSON of STS or of a credential process, as its only login. */
    public static Map<String, String> withKeys(Map<String, String> environment, JsonNode keys) {
        Map<String, String> result = withoutLogin(environment);
        result.put("AWS_ACCESS_KEY_ID", keys.path("AccessKeyId").asText());
        result.put("AWS_SECRET_ACCESS_KEY", keys.path("SecretAccessKey").asText());
        if (keys.hasNonNull("SessionToken")) {
            result.put("AWS_SESSION_TOKEN", keys.path("SessionToken").asText());
        }
        return result;
    }

    private static Map<String, String> withoutLogin(Map<String, String> environment) {
        Map<String, String> result = new HashMap<>(environment);
        CREDENTIAL_VARIABLES.forEach(result::remove);
        result.remove("AWS_PROFILE");
        return result;
    }

    public Answer run(String... arguments) {
        ProgramCall call = new ProgramCall(Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                        .toList())
                .withOnly(environment);
        call.environment().putAll(Map.of("AWS_DEFAULT_OUTPUT", "json", "AWS_CLI_AUTO_PROMPT", "off", "AWS_PAGER", ""));
        try {
            ProgramCall.Result result = call.run();
            return new Answer(
                    result.exit(),
                    result.output().strip(),
                    Excerpt.of(result.errors().strip().replaceAll("\\s+", " "), 500));
        } catch (IOException e) {
            throw UserError.stalled("cannot run " + program + ": " + e.getMessage());
        }
    }

    /** @param output may contain credentials */
    public record Answer(int exit, String output, String errors) {
        public boolean ok() {
            return exit == 0;
        }

        /** Version 1 exits with 2 for an unknown command, and version 2 with 252. */
        public boolean isUnknownCommand() {
            return exit == 2 || exit == 252;
        }

        public JsonNode json() {
            try {
                return Mappers.JSON.readTree(output);
            } catch (IOException e) {
                throw UserError.stalled("the AWS CLI printed no JSON; check that `aws` on your PATH is the AWS CLI");
            }
        }
    }
}
