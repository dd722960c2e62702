package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunVariables;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunEnvironmentTest {
    private static final String PROVIDER =
            "//iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/p/providers/k";

    @TempDir
    Path folder;

    private RunPaths paths;

    @BeforeEach
    void a_pod() throws IOException {
        paths = new RunPaths(folder);
        for (Path needed : List.of(paths.tree(), paths.run(), paths.cloudToken().getParent())) {
            Files.createDirectories(needed);
        }
    }

    private Map<String, String> prepared(Map<String, String> given) throws IOException {
        try (RunEnvironment environment = new RunEnvironment(paths, given)) {
            return environment.variables();
        }
    }

    @Test
    void scripts_become_executable_only_where_the_stack_asks_for_it() throws IOException {
        Path script = Files.writeString(paths.tree().resolve("run"), "#!/bin/sh\n");
        Path text = Files.writeString(paths.tree().resolve("main.tf"), "# !\n");

        assertThat(prepared(Map.of("AWS_REGION", "eu-west-1"))).containsOnlyKeys("AWS_REGION");
        assertThat(Files.isExecutable(script)).isFalse();

        prepared(Map.of(RunVariables.SCRIPTS, "true"));
        assertThat(script).isExecutable();
        assertThat(Files.isExecutable(text)).isFalse();
    }

    @Test
    void aws_finds_the_pods_token_below_another_root() throws IOException {
        String variable = "AWS_WEB_IDENTITY_TOKEN_FILE";

        assertThat(prepared(Map.of(variable, "/var/run/holdpoint-cloud/token")))
                .containsEntry(variable, folder + "/var/run/holdpoint-cloud/token");
        assertThat(prepared(Map.of(variable, "/tools/token"))).containsEntry(variable, "/tools/token");
    }

    @Test
    void google_gets_a_credential_file_that_names_the_pods_token() throws IOException {
        Path file =
                Path.of(prepared(Map.of(RunVariables.GOOGLE_PROVIDER, PROVIDER)).get("GOOGLE_APPLICATION_CREDENTIALS"));

        JsonNode json = new ObjectMapper().readTree(file.toFile());
        assertThat(json.path("audience").asText()).isEqualTo(PROVIDER);
        assertThat(json.at("/credential_source/file").asText())
                .isEqualTo(paths.cloudToken().toString());
        assertThat(json.has("service_account_impersonation_url")).isFalse();
    }

    @Test
    void a_stacks_own_sign_in_stays_in_force() throws IOException {
        assertThat(prepared(Map.of(RunVariables.AZURE, "true", "ARM_OIDC_TOKEN_FILE_PATH", "/token")))
                .doesNotContainKey("ARM_OIDC_REQUEST_URL");
        assertThat(prepared(
                        Map.of(RunVariables.GOOGLE_PROVIDER, PROVIDER, "GOOGLE_APPLICATION_CREDENTIALS", "own.json")))
                .containsEntry("GOOGLE_APPLICATION_CREDENTIALS", "own.json");
    }

    @Test
    void azure_gets_the_current_token_for_the_runs_bearer_token() throws Exception {
        try (RunEnvironment environment = new RunEnvironment(paths, Map.of(RunVariables.AZURE, "true"))) {
            String url = environment.variables().get("ARM_OIDC_REQUEST_URL");
            String bearer = environment.variables().get("ARM_OIDC_REQUEST_TOKEN");
            assertThat(get(url, bearer).statusCode()).isEqualTo(404);

            for (String token : List.of("first", "renewed")) {
                Files.writeString(paths.cloudToken(), token);
                assertThat(new ObjectMapper()
                                .readTree(get(url, bearer).body())
                                .path("value")
                                .asText())
                        .isEqualTo(token);
            }
            assertThat(get(url, "another").statusCode()).isEqualTo(401);
        }
    }

    private static HttpResponse<String> get(String url, String bearer) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create(url))
                            .header("Authorization", "Bearer " + bearer)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }
}
