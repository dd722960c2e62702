package dev.holdpoint.kubernetes.storage;

import static dev.holdpoint.testing.StoredHistory.empty;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateHistory;
import dev.holdpoint.ports.state.StoredVersion;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.StoredHistory;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class KubeStateVersionsTest {
    private final KubeServer kube = new KubeServer();
    private final StoredHistory shop = new StoredHistory(kube.client(), Cipher.NONE, "shop");
    private final KubeStateVersions versions = new KubeStateVersions(kube.client(), Cipher.NONE);

    @AfterEach
    void close() {
        kube.close();
    }

    private List<String> rows() {
        StateHistory history = versions.list(shop.state());
        return history.versions().stream()
                .map(version -> version.serial().orElse(-1L) + " "
                        + history.kind(version).word())
                .toList();
    }

    /** The serial comes last, so the first Secret is the same for every serial. */
    private static String large(long serial) {
        byte[] noise = new byte[ByteSecrets.CHUNK + 200_000];
        new Random(1).nextBytes(noise);
        return "{\"version\":4,\"lineage\":\"a-lineage\",\"noise\":\""
                + Base64.getEncoder().encodeToString(noise) + "\",\"serial\":" + serial + "}";
    }

    /** The Secrets of a version whose apply never moved the pointer. */
    private void unconfirmed(long serial, long fence, String state) {
        StateVersion version = new StateVersion();
        version.lineage = "a-lineage";
        version.serial = serial;
        version.digest = Sha256.of(state.getBytes(UTF_8)).hex();
        version.fence = fence;
        new StateBytes(kube.client(), Cipher.NONE).store("shop", state.getBytes(UTF_8), version, null);
    }

    @Test
    void versions_are_told_apart_without_reading_a_secret() {
        shop.apply("agents/one", empty(1), empty(2));
        shop.apply("agents/two", empty(3), empty(4));
        new StoredHistory(kube.client(), Cipher.NONE, "shop-eu").apply("agents/other", empty(9));

        assertThat(rows()).containsExactly("4 current", "3 intermediate", "2 final", "1 intermediate");
        assertThat(kube.secretsGivenOut()).isEmpty();
    }

    @Test
    void a_version_that_never_became_current_is_not_found_by_its_serial() {
        shop.apply("agents/one", empty(1));
        unconfirmed(2, 1, empty(2) + " ");
        assertThat(rows()).containsExactly("2 unused", "1 current");

        shop.apply("agents/two", empty(2), empty(3));
        assertThat(rows()).containsExactlyInAnyOrder("3 current", "2 intermediate", "2 unused", "1 final");
        assertThat(versions.read(versions.list(shop.state()).withSerial(2).orElseThrow()))
                .asString(UTF_8)
                .isEqualTo(empty(2));
    }

    @Test
    void versions_that_share_a_secret_are_read_whole_with_or_without_a_description() {
        List<String> first = shop.undescribed(large(1));
        List<String> second = shop.undescribed(large(2));
        shop.apply("agents/one", large(3), large(4));
        assertThat(second).hasSize(2).startsWith(first.getFirst());

        StateHistory history = versions.list(shop.state())
                .identified(version -> version.with(StoredVersion.Facts.read(versions.read(version))));

        assertThat(history.versions()).hasSize(4);
        for (long serial = 1; serial <= 4; serial++) {
            assertThat(Sha256.of(versions.read(history.withSerial(serial).orElseThrow())))
                    .isEqualTo(Sha256.of(large(serial).getBytes(UTF_8)));
        }
    }

    @Test
    void a_description_that_does_not_match_the_bytes_is_refused() {
        unconfirmed(1, 1, empty(7));
        shop.apply("agents/one", empty(2));

        StoredVersion mislabelled = versions.list(shop.state()).withSerial(1).orElseThrow();

        assertThatThrownBy(() -> versions.read(mislabelled))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("do not contain the state with serial 1");
    }

    @Test
    void candidates_are_listed_and_uploads_are_not() {
        List<String> secrets = shop.candidate(large(5));
        new StateUploads(kube.client(), Cipher.NONE).store("shop", empty(1).getBytes(UTF_8));

        assertThat(versions.list(shop.state()).candidates()).singleElement().satisfies(candidate -> {
            assertThat(candidate.secrets()).isEqualTo(secrets);
            assertThat(Sha256.of(versions.read(candidate))).isEqualTo(Sha256.of(large(5).getBytes(UTF_8)));
        });
    }
}
