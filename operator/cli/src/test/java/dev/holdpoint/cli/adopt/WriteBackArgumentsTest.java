package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class WriteBackArgumentsTest {
    private static Map<String, String> signed(Map<String, String> more) {
        Map<String, String> written = new HashMap<>(Map.of("bucket", "b", "key", "k", "region", "eu-west-1"));
        written.putAll(more);
        return WriteBackArguments.spec(WriteBackArguments.kept(written)).config.stream()
                .collect(Collectors.toMap(it -> it.name, it -> it.value));
    }

    @Test
    void a_key_counts_only_with_encrypt_as_in_the_engines() {
        assertThat(signed(Map.of("kms_key_id", "key"))).doesNotContainKey("kms_key_id");
        assertThat(signed(Map.of("kms_key_id", "key", "encrypt", "true"))).containsKey("kms_key_id");
    }

    @Test
    void a_key_that_a_policy_would_read_as_a_wildcard_is_refused() {
        assertThatThrownBy(() -> signed(Map.of("key", "*"))).hasMessageContaining("key has * or ?");
        assertThatThrownBy(() -> signed(Map.of("dynamodb_table", "lock?")))
                .hasMessageContaining("dynamodb_table has * or ?");
    }

    @Test
    void the_tags_that_write_back_drops_are_noticed() {
        assertThat(WriteBackArguments.hasTags(Map.of("state_tags.keep", "long")))
                .isTrue();
        assertThat(WriteBackArguments.hasTags(Map.of("key", "state_tags"))).isFalse();
    }

    @Test
    void terragrunts_table_an_empty_prefix_and_fips_are_kept_and_the_login_is_not() {
        assertThat(signed(Map.of(
                        "lock_table",
                        "locks",
                        "workspace_key_prefix",
                        "",
                        "use_fips_endpoint",
                        "true",
                        "profile",
                        "admin")))
                .containsEntry("dynamodb_table", "locks")
                .containsEntry("workspace_key_prefix", "")
                .containsKey("use_fips_endpoint")
                .doesNotContainKeys("lock_table", "profile");
    }
}
