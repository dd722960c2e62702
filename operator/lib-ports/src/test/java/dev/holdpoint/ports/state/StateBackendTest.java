package dev.holdpoint.ports.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class StateBackendTest {
    @Test
    void a_workspace_becomes_a_part_of_the_address_so_that_the_engine_cannot_create_it() {
        StateBackend s3 = new StateBackend("s3", Map.of("bucket", "b", "key", "k"), "prod");
        StateBackend remote =
                new StateBackend("remote", Map.of("organization", "acme", "workspaces.prefix", "web-"), "prod");

        assertThat(s3.configuration()).contains("\"key\":\"env:/prod/k\"");
        assertThat(s3.address()).isEqualTo("s3 b/env:/prod/k");
        assertThat(s3.selectedWorkspace()).isEmpty();
        assertThat(new StateBackend("s3", Map.of("key", "k", "workspace_key_prefix", ""), "prod").configuration())
                .contains("\"key\":\"prod/k\"");
        assertThat(remote.configuration()).contains("\"workspaces\":{\"name\":\"web-prod\"}");
        assertThat(new StateBackend("azurerm", Map.of("key", "k"), "prod").configuration())
                .contains("kenv:prod");
        assertThat(new StateBackend("gcs", Map.of("bucket", "b"), "prod").selectedWorkspace())
                .contains("prod");
    }

    @Test
    void a_secret_argument_goes_only_to_the_same_server() {
        StateBackend own = http("https://git.example/state/web");

        assertThat(http("https://git.example/state/dns").sharesLogin(own)).isTrue();
        assertThat(http("https://other.example/state/dns").sharesLogin(own)).isFalse();
        assertThat(new StateBackend("consul", own.config(), "default").sharesLogin(own))
                .isFalse();
    }

    private static StateBackend http(String address) {
        return new StateBackend("http", Map.of("address", address), "default");
    }
}
