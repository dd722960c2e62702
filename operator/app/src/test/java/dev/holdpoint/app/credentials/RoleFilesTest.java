package dev.holdpoint.app.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.encryption.CipherKeys;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.Cipher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoleFilesTest {
    @TempDir
    Path folder;

    @Test
    void where_keys_are_in_secrets_states_may_stay_open() {
        Path none = folder.resolve("states");
        assertThat(RoleFiles.of("").cipher(none, "")).isSameAs(Cipher.NONE);
        assertThat(RoleFiles.of("secrets").cipher(none, "")).isSameAs(Cipher.NONE);
    }

    /** Which key closes is installed, and not up to whoever can write a Secret: states closed with another one are lost. */
    @Test
    void a_key_that_lies_there_closes_nothing_unless_it_is_the_installed_one() throws IOException {
        Path file = Files.writeString(folder.resolve("states"), CipherKeys.OPENSSL);
        byte[] state = {0x1f, (byte) 0x8b, 8};
        assertThat(RoleFiles.of("secrets").cipher(file, "").encrypt(state, "state"))
                .isEqualTo(state);
        assertThat(RoleFiles.of("secrets").cipher(file, CipherKeys.PUBLIC).encrypt(state, "state"))
                .isNotEqualTo(state);
        assertThatThrownBy(() -> RoleFiles.of("secrets").cipher(file, "A".repeat(43) + "="))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll(CipherKeys.PUBLIC, "docs/security/keys.md");
        assertThatThrownBy(() -> RoleFiles.of("secrets").cipher(folder.resolve("none"), CipherKeys.PUBLIC))
                .isInstanceOf(Stalled.class);
    }

    @Test
    void where_keys_are_outside_states_are_closed() {
        assertThatThrownBy(() -> RoleFiles.of("aws-kms").cipher(folder.resolve("states"), ""))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("statesKey");
    }

    /** Whoever reads Secrets could read it, so it must not go on as if nothing were. */
    @Test
    void where_keys_are_outside_a_plain_one_is_refused() throws IOException {
        Path key = Files.writeString(folder.resolve("key"), "hunter2");
        assertThatThrownBy(() -> RoleFiles.of("aws-kms").signer(key))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("key.aws-kms", "docs/security/keys.md", "make a new key")
                .message()
                .doesNotContain("hunter2");
    }

    @Test
    void where_keys_are_outside_each_has_to_be_there() {
        RoleFiles files = RoleFiles.of("aws-kms");
        for (String name : new String[] {"key", "states"}) {
            assertThatThrownBy(() -> files.cipher(folder.resolve(name), CipherKeys.PUBLIC))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining(name + ".aws-kms");
        }
    }

    @Test
    void another_place_for_keys_is_refused() {
        assertThatThrownBy(() -> RoleFiles.of("aws"))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("HOLDPOINT_KEYS", "aws-kms");
    }
}
