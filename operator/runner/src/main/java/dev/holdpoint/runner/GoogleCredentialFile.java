package dev.holdpoint.runner;

import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The credential configuration for Google's workload identity federation. It contains no secret: Google's libraries read
 * the pod's token from its file for each exchange.
 *
 * @see <a href="https://google.aip.dev/auth/4117">the format</a>
 */
final class GoogleCredentialFile {

    private GoogleCredentialFile() {}

    /** Writes the file and returns the variables by which providers and {@code gcloud} find it. */
    static Map<String, String> write(RunPaths paths, Map<String, String> given) throws IOException {
        String account = given.get(RunVariables.GOOGLE_SERVICE_ACCOUNT);
        String impersonation = account == null
                ? ""
                : ",\n  \"service_account_impersonation_url\": \"https://iamcredentials.googleapis.com/v1/projects/-/serviceAccounts/"
                        + account + ":generateAccessToken\"";
        Path file = paths.run().resolve("google-credentials.json");
        // The stack's settings allow no character in these values that JSON would escape.
        Files.writeString(
                file, """
            {
              "type": "external_account",
              "audience": "%s",
              "subject_token_type": "urn:ietf:params:oauth:token-type:jwt",
              "token_url": "https://sts.googleapis.com/v1/token",
              "credential_source": {"file": "%s", "format": {"type": "text"}}%s
            }
            """.formatted(given.get(RunVariables.GOOGLE_PROVIDER), paths.cloudToken(), impersonation));
        return Map.of(
                "GOOGLE_APPLICATION_CREDENTIALS",
                file.toString(),
                "CLOUDSDK_AUTH_CREDENTIAL_FILE_OVERRIDE",
                file.toString());
    }
}
