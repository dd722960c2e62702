package dev.holdpoint.cli.cutover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.state.StateBackend;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReadOnlyAdviceTest {
    private static String advice(String type, String workspace, Map<String, String> config) {
        return String.join("\n", ReadOnlyAdvice.of(List.of(new StateBackend(type, config, workspace))));
    }

    @Test
    void the_s3_statement_names_the_state_of_the_workspace_and_its_lock() {
        assertThat(advice("s3", "prod", Map.of("bucket", "acme", "key", "app.tfstate", "region", "cn-north-1")))
                .contains(
                        "{\"Effect\":\"Deny\",\"Principal\":\"*\",\"Action\":[\"s3:PutObject\",\"s3:DeleteObject\"],\"Resource\":"
                                + "[\"arn:aws-cn:s3:::acme/env:/prod/app.tfstate\",\"arn:aws-cn:s3:::acme/env:/prod/app.tfstate.tflock\"]}");
    }

    @Test
    void a_command_names_the_object_as_one_word() {
        assertThat(advice("gcs", "default", Map.of("bucket", "acme", "prefix", "our app/")))
                .contains("gcloud storage objects update 'gs://acme/our app/default.tfstate' --temporary-hold");
        assertThat(advice(
                        "azurerm",
                        "prod",
                        Map.of("storage_account_name", "acme", "container_name", "states", "key", "app $x")))
                .contains("--account-name acme --container-name states --blob-name 'app $xenv:prod'");
    }

    @Test
    void any_other_backend_gets_the_general_advice() {
        assertThat(advice("pg", "default", Map.of()))
                .contains("permission to read pg", "revoke the pipeline's credentials");
    }
}
