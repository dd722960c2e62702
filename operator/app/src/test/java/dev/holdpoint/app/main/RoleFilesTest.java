package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.encryption.CipherKeys;
import dev.holdpoint.ports.Cipher;
import dev.holdpoint.ports.GitLogin;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.testing.Processes;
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
                .hasMessageContainingAll(CipherKeys.PUBLIC, "docs/keys.md");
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
                .hasMessageContainingAll("key.aws-kms", "docs/keys.md", "make a new key")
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

    /** Of all that an operator may do with Git, an apply needs to read. */
    @Test
    void applies_get_a_login_of_their_own_and_never_the_operators() throws IOException {
        write("url", "https://git.example/infra.git\n", "username", "operator\n", "password", "hunter2\n");
        RoleFiles files = RoleFiles.of("secrets");
        assertThatThrownBy(() -> files.reader(folder))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("operator-git", "reader-username", "reader-password", "docs/install.md");

        write("reader-username", "token\n", "reader-password", "hunter2\n");
        assertThatThrownBy(() -> files.reader(folder))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("can push")
                .message()
                .doesNotContain("hunter2");

        write("reader-password", "hunter3\n");
        assertThat(files.reader(folder)).isEqualTo(new GitLogin("https://git.example/infra.git", "token", "hunter3"));
    }

    @Test
    void where_keys_are_outside_the_login_of_applies_is_too() throws IOException {
        write("url", "https://git.example/infra.git", "reader-username", "reader", "reader-password", "hunter3");
        assertThatThrownBy(() -> RoleFiles.of("aws-kms").reader(folder))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("reader-password.aws-kms");
    }

    /** The same rules, with keys in the place of passwords; a key with a passphrase is found when the role starts. */
    @Test
    void with_an_ssh_url_the_logins_are_keys() throws IOException {
        write("url", "ssh://git.example/infra.git\n", "username", "git\n", "ssh-privatekey", key("operator", ""));
        RoleFiles files = RoleFiles.of("secrets");
        assertThat(files.login(folder))
                .isEqualTo(new GitLogin(
                        "ssh://git.example/infra.git",
                        "git",
                        key("operator", "").strip()));
        assertThatThrownBy(() -> files.reader(folder))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("reader-username", "reader-ssh-privatekey", "docs/install.md");

        write("reader-username", "git\n", "reader-ssh-privatekey", key("operator", ""));
        assertThatThrownBy(() -> files.reader(folder))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("reader-ssh-privatekey", "can push");

        write("reader-ssh-privatekey", key("locked", "hunter2"));
        assertThatThrownBy(() -> files.reader(folder))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("reader-ssh-privatekey", "passphrase");

        write("reader-ssh-privatekey", key("reader", ""));
        assertThat(files.reader(folder).secret()).isEqualTo(key("reader", "").strip());
    }

    private String key(String name, String passphrase) throws IOException {
        Path file = folder.resolve("key-of-" + name);
        if (!Files.exists(file)) {
            Processes.must(folder, "ssh-keygen", "-q", "-t", "ed25519", "-N", passphrase, "-f", file.toString());
        }
        return Files.readString(file);
    }

    private void write(String... namesAndTexts) throws IOException {
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            Files.writeString(folder.resolve(namesAndTexts[i]), namesAndTexts[i + 1]);
        }
    }

    @Test
    void another_place_for_keys_is_refused() {
        assertThatThrownBy(() -> RoleFiles.of("aws"))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("HOLDPOINT_KEYS", "aws-kms");
    }

    @Test
    void the_forge_token_is_the_git_password_unless_there_is_a_token_and_an_ssh_key_is_never_sent() throws IOException {
        Files.writeString(folder.resolve("url"), "https://git.example/shop/infra.git\n");
        Files.writeString(folder.resolve("username"), "operator");
        Files.writeString(folder.resolve("password"), "first\r\n");
        assertThat(RoleFiles.plain().forgeToken(folder)).isEqualTo("first");

        Files.writeString(folder.resolve("url"), "ssh://git.example/shop/infra.git");
        assertThatThrownBy(() -> RoleFiles.plain().forgeToken(folder))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("add the key token");

        Files.writeString(folder.resolve("token"), "second\n");
        assertThat(RoleFiles.plain().forgeToken(folder)).isEqualTo("second");
    }
}
