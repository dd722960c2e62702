package dev.holdpoint.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.Cipher;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class HybridCipherTest {
    private static final byte[] STATE = "{\"password\": \"hunter2\"}".getBytes(StandardCharsets.UTF_8);

    private final Cipher role = HybridCipher.of(CipherKeys.OPENSSL, CipherKeys.PUBLIC);

    private static String key(String algorithm) {
        try {
            byte[] key = KeyPairGenerator.getInstance(algorithm)
                    .generateKeyPair()
                    .getPrivate()
                    .getEncoded();
            return "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                    + "\n-----END PRIVATE KEY-----\n";
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void a_run_closes_what_a_role_opens_and_opens_nothing_itself() {
        Cipher run = HybridCipher.toward(CipherKeys.PUBLIC);

        byte[] closed = run.encrypt(STATE, "state");

        assertThat(new String(closed, StandardCharsets.ISO_8859_1)).doesNotContain("hunter2", "password");
        assertThat(Cipher.isEncrypted(closed)).isTrue();
        assertThat(role.decrypt(closed, "state")).isEqualTo(STATE);
        assertThatThrownBy(() -> run.decrypt(closed, "state")).isInstanceOf(Stalled.class);
        assertThatThrownBy(() -> Cipher.NONE.decrypt(closed, "state"))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("docs/security/keys.md");
    }

    @Test
    void a_former_key_still_opens_and_the_installed_one_closes() {
        String former = key("X25519");
        byte[] closed = HybridCipher.toward(
                        DecryptionKey.parse(former).getFirst().publicHalf())
                .encrypt(STATE, "state");
        Cipher both = HybridCipher.of(former + CipherKeys.OPENSSL, CipherKeys.PUBLIC);

        assertThat(both.decrypt(closed, "state")).isEqualTo(STATE);
        assertThat(role.decrypt(both.encrypt(STATE, "state"), "state")).isEqualTo(STATE);
        assertThatThrownBy(() -> role.decrypt(closed, "state"))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("former key");
    }

    @Test
    void what_was_changed_or_was_something_else_does_not_open() {
        byte[] closed = role.encrypt(STATE, "state").clone();
        assertThatThrownBy(() -> role.decrypt(closed, "plan")).isInstanceOf(Stalled.class);
        closed[closed.length - 1] ^= 1;
        assertThatThrownBy(() -> role.decrypt(closed, "state")).isInstanceOf(Stalled.class);
    }

    /** Secrets are named by what they hold, and nobody deletes them: each attempt would leave a set of its own. */
    @Test
    void what_is_stored_again_at_once_is_closed_as_before() {
        byte[] closed = role.encrypt(STATE, "state");
        assertThat(role.encrypt(STATE.clone(), "state")).isEqualTo(closed);
        assertThat(role.encrypt(STATE, "plan")).isNotEqualTo(closed);
    }

    /** An installation may get its key later. */
    @Test
    void what_was_stored_before_there_was_a_key_is_still_read() {
        byte[] gzip = {0x1f, (byte) 0x8b, 8};
        assertThat(role.decrypt(gzip, "state")).isEqualTo(gzip);
        assertThat(Cipher.NONE.decrypt(gzip, "state")).isEqualTo(gzip);
        assertThat(HybridCipher.toward("").encrypt(gzip, "state")).isEqualTo(gzip);
    }

    @Test
    void another_key_is_refused_with_the_command_that_makes_the_right_one() {
        for (String wrong :
                new String[] {"", "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----", key("Ed25519")}) {
            assertThatThrownBy(() -> HybridCipher.of(wrong, ""))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining("openssl genpkey -algorithm X25519");
        }
        assertThatThrownBy(() -> HybridCipher.toward("AAAA")).isInstanceOf(Stalled.class);
    }
}
