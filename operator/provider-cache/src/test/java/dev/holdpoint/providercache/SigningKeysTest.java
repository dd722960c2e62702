package dev.holdpoint.providercache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.providercache.SigningKeys.BadSignature;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.bcpg.ArmoredOutputStream;
import org.bouncycastle.openpgp.bc.BcPGPPublicKeyRing;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys and signatures that GnuPG made, as publishers do. */
@Tag("slow")
@Tag("release")
final class SigningKeysTest {
    private static final byte[] SUMS = ("0".repeat(64) + "  provider.zip\n").getBytes(UTF_8);
    private static final String LONG_AGO = "--faked-system-time=20200101T000000!";

    @TempDir
    static Path home;

    private static String publisher;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(hasGpg(), "gpg is not installed");
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
        Files.write(home.resolve("SUMS"), SUMS);
        publisher = key("rsa2048", "never");
    }

    @AfterAll
    static void stopTheAgentOfThisHome() throws Exception {
        if (hasGpg()) {
            new ProcessBuilder("gpgconf", "--homedir", home.toString(), "--kill", "gpg-agent")
                    .start()
                    .waitFor();
        }
    }

    private static boolean hasGpg() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(it -> Files.isExecutable(Path.of(it, "gpg")));
    }

    private static byte[] gpg(String... arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(
                List.of("gpg", "--homedir", home.toString(), "--batch", "--pinentry-mode=loopback", "--passphrase="));
        words.addAll(List.of(arguments));
        Process gpg = new ProcessBuilder(words)
                .directory(home.toFile())
                .redirectError(home.resolve("log").toFile())
                .start();
        byte[] output = gpg.getInputStream().readAllBytes();
        assertThat(gpg.waitFor()).as(Files.readString(home.resolve("log"))).isZero();
        return output;
    }

    /** Returns its fingerprint. */
    private static String key(String algorithm, String lifetime) throws Exception {
        return created(
                gpg(LONG_AGO, "--status-fd=1", "--yes", "--quick-generate-key", "Acme", algorithm, "sign", lifetime));
    }

    private static String subkey(String primary) throws Exception {
        return created(gpg(LONG_AGO, "--status-fd=1", "--quick-add-key", primary, "ed25519", "sign", "1y"));
    }

    private static String created(byte[] status) {
        return new String(status, UTF_8).replaceFirst("(?s).*KEY_CREATED . (\\w{40}).*", "$1");
    }

    private static String exported(String key) throws Exception {
        return new String(gpg("--armor", "--export", key), UTF_8);
    }

    private static byte[] signed(String key, String option) throws Exception {
        return gpg(LONG_AGO, "--local-user", key + "!", option, "--output=-", "--detach-sign", "SUMS");
    }

    private static void refused(String keys, byte[] signature, String problem) {
        assertThatThrownBy(() -> SigningKeys.in(keys).verify(SUMS, signature))
                .isInstanceOf(BadSignature.class)
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "rsa2048, never, --digest-algo=SHA512",
        "rsa2048, never, --digest-algo=SHA1",
        "dsa1024, never, --digest-algo=SHA1",
        "nistp256, never, --digest-algo=SHA256",
        "ed25519, never, --textmode",
        "ed25519, never, --armor",
        "ed25519, 1d, --digest-algo=SHA256"
    })
    void old_algorithms_and_expired_keys_verify_this_file_and_no_other(String algorithm, String lifetime, String option)
            throws Exception {
        String key = algorithm.equals("rsa2048") ? publisher : key(algorithm, lifetime);
        SigningKeys keys = SigningKeys.in(exported(key));
        byte[] signature = signed(key, option);

        assertThat(keys.verify(SUMS, signature)).isEqualTo(key);
        assertThatThrownBy(() -> keys.verify(Arrays.copyOf(SUMS, 10), signature))
                .hasMessage("does not match the file");
        try (ShippedClasses jar = new ShippedClasses()) {
            assertThat(jar.verify(exported(key), SUMS, signature)).isEqualTo(key);
        }
    }

    @Test
    void the_jars_part_of_bouncy_castle_makes_ssh_offer_no_key_exchange_that_it_cannot_finish() throws Exception {
        try (ShippedClasses jar = new ShippedClasses()) {
            assertThat(jar.sshKeyEncapsulations()).isEmpty();
        }
    }

    @Test
    void keys_are_found_among_other_text_and_broken_blocks() throws Exception {
        String key = exported(publisher);
        String broken = key.substring(0, 200) + "\n-----END PGP PUBLIC KEY BLOCK-----\n";
        String text = "\uFEFF" + broken + exported(key("ed25519", "never")) + "const Key = `"
                + key.strip().replace("\n", "\r\n") + "`";

        assertThat(SigningKeys.in(text).only(publisher).verify(SUMS, signed(publisher, "--yes")))
                .isEqualTo(publisher);
        assertThat(SigningKeys.in(broken + "<html>").isEmpty()).isTrue();
    }

    /** HashiCorp signs with a subkey. */
    @Test
    void a_subkey_counts_only_for_the_key_that_certified_it() throws Exception {
        String other = key("ed25519", "never");
        byte[] signature = signed(subkey(other), "--yes");
        assertThat(SigningKeys.in(exported(other)).only(other).verify(SUMS, signature))
                .isEqualTo(other);

        var keys = new BcPGPPublicKeyRing(gpg("--export", other)).getPublicKeys();
        keys.next();
        ByteArrayOutputStream appended = new ByteArrayOutputStream();
        try (ArmoredOutputStream out = new ArmoredOutputStream(appended)) {
            out.write(gpg("--export", publisher));
            keys.next().encode(out);
        }
        assertThat(SigningKeys.in(appended.toString(UTF_8)).only(publisher).isEmpty())
                .isFalse();
        refused(appended.toString(UTF_8), signature, "unknown key");
    }

    @Test
    void a_revocation_in_any_copy_of_a_key_counts() throws Exception {
        String key = key("ed25519", "never");
        byte[] signature = signed(key, "--yes");
        String before = exported(key);
        // GnuPG puts a colon before the certificate, so that nobody imports it by accident.
        Path revocation = home.resolve("openpgp-revocs.d/" + key + ".rev");
        Files.writeString(revocation, Files.readString(revocation).replace(":-----BEGIN", "-----BEGIN"));
        gpg("--import", revocation.toString());

        refused(before + exported(key), signature, "revoked key " + key);
    }

    @Test
    void other_keys_digests_and_files_are_refused_with_the_reason() throws Exception {
        String keys = exported(publisher);
        String other = key("ed25519", "never");
        byte[] good = signed(publisher, "--yes");

        refused(keys, signed(other, "--yes"), "unknown key " + other.substring(24));
        refused(keys, signed(publisher, "--digest-algo=RIPEMD160"), "digest that is not accepted");
        for (byte[] file : List.of(
                new byte[0],
                "<html>Sign in</html>".getBytes(UTF_8),
                Arrays.copyOf(good, 40),
                gpg("--export", publisher))) {
            refused(keys, file, "not a detached OpenPGP signature");
        }
    }
}
