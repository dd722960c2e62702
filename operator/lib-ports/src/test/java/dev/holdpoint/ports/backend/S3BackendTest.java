package dev.holdpoint.ports.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.backend.LockKind;
import dev.holdpoint.ports.Stalled;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3BackendTest {
    private static S3Backend backend(String workspace, Map<String, String> more) {
        Map<String, String> config = new HashMap<>(Map.of("bucket", "b", "key", "shop/state", "region", "eu-west-1"));
        config.putAll(more);
        return new S3Backend(config, workspace, Optional.empty());
    }

    @Test
    void a_workspace_has_its_own_key() {
        assertThat(backend("default", Map.of()).address()).isEqualTo("s3://b/shop/state");
        assertThat(backend("prod", Map.of()).key()).isEqualTo("env:/prod/shop/state");
        assertThat(backend("prod", Map.of("workspace_key_prefix", "ws")).path()).isEqualTo("b/ws/prod/shop/state");
        assertThat(backend("prod", Map.of("workspace_key_prefix", "")).path()).isEqualTo("b/prod/shop/state");
    }

    @Test
    void only_the_configured_locks_count_and_a_reader_takes_none() {
        S3Backend both =
                backend("default", Map.of("use_lockfile", "true", "dynamodb_table", "t", "endpoint", "minio:9000"));

        assertThat(both.lockKinds()).containsExactly(LockKind.FILE, LockKind.TABLE);
        assertThat(both.endpoint()).contains(URI.create("https://minio:9000"));
        assertThat(both.forReading().config()).containsOnlyKeys("bucket", "key", "region", "endpoint");
        assertThat(backend("default", Map.of("use_lockfile", "false")).lockKinds())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            use_lock_file    | true        | has use_lock_file, which is no argument
            secret_key       | s3cr3t      | has secret_key, which is no argument
            sse_customer_key | s3cr3t      | customer-provided keys are not supported
            use_lockfile     | yes         | sets use_lockfile to neither true nor false
            endpoints.s3     | https://a b | has no URL in endpoints.s3
            region           | ''          | lacks region
            """)
    void a_wrong_argument_is_named(String name, String value, String message) {
        assertThatThrownBy(() -> backend("default", Map.of(name, value)))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cr3t");
    }
}
