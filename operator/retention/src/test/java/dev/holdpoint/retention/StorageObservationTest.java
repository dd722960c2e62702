package dev.holdpoint.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.kubernetes.storage.ByteSecrets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StorageObservationTest {
    @Test
    void a_size_that_is_missing_or_no_number_counts_as_a_full_secret() {
        assertThat(StorageObservation.size(Map.of(ByteSecrets.SIZE, "1234"))).isEqualTo(1234);
        assertThat(StorageObservation.size(Map.of())).isEqualTo(ByteSecrets.CHUNK);
        for (String size : List.of("x", "-1", "9".repeat(30))) {
            assertThat(StorageObservation.size(Map.of(ByteSecrets.SIZE, size))).isEqualTo(ByteSecrets.CHUNK);
        }
    }
}
