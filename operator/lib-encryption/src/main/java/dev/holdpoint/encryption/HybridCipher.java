package dev.holdpoint.encryption;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.HybridEncrypt;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.hybrid.HpkeParameters;
import com.google.crypto.tink.hybrid.HpkePublicKey;
import com.google.crypto.tink.hybrid.HybridConfig;
import com.google.crypto.tink.util.Bytes;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.Cipher;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Public-key encryption with Tink (HPKE, RFC 9180: X25519, HKDF-SHA256, AES-256-GCM), so that an apply run can encrypt
 * the state that it stores but decrypt none. Each ciphertext names its key, so older ones remain readable after a key
 * rotation.
 *
 * <p>The encryption key is chosen by the installed admission policies, not by the contents of a Secret: if someone
 * substituted their own key, states would be lost.
 */
public final class HybridCipher implements Cipher {
    private final Optional<HybridEncrypt> closing;
    private final Optional<HybridDecrypt> opening;
    private Last last = new Last(Sha256.of(new byte[0]), new byte[0]);

    private HybridCipher(Optional<HybridEncrypt> closing, Optional<HybridDecrypt> opening) {
        this.closing = closing;
        this.opening = opening;
    }

    /**
     * What was closed last: each closing gives other bytes, and a state that could not be registered at once is stored again.
     *
     * @param of digest of what it is and says
     */
    private record Last(Sha256 of, byte[] closed) {}

    /**
     * A role's, which also opens.
     *
     * @param pem X25519 private keys (RFC 8410), as {@code openssl genpkey -algorithm X25519} writes them
     * @param publicKey half of the one that closes, in base64; empty when nothing is closed any more
     * @throws Stalled if something else is among them, or the one that closes is not
     */
    public static Cipher of(String pem, String publicKey) {
        List<DecryptionKey> keys = DecryptionKey.parse(pem);
        if (!publicKey.isEmpty()
                && keys.stream().noneMatch(key -> key.publicHalf().equals(publicKey))) {
            throw new Stalled("states are encrypted with " + publicKey + ", but this role has only the private keys of "
                    + keys.stream().map(DecryptionKey::publicHalf).toList()
                    + "; put the right key beside them (docs/security/keys.md). A state is lost if nobody has its key");
        }
        try {
            HybridConfig.register();
            KeysetHandle.Builder all = KeysetHandle.newBuilder();
            for (DecryptionKey key : keys) {
                KeysetHandle.Builder.Entry entry = KeysetHandle.importKey(key.whole(form()));
                all.addEntry(key.equals(keys.getFirst()) ? entry.makePrimary() : entry);
            }
            HybridDecrypt opening = all.build().getPrimitive(RegistryConfiguration.get(), HybridDecrypt.class);
            return new HybridCipher(closing(publicKey), Optional.of(opening));
        } catch (GeneralSecurityException e) {
            throw new Stalled("the state encryption keys cannot be used together: " + e.getMessage(), e);
        }
    }

    /** A run's, which closes and opens nothing. */
    public static Cipher toward(String publicKey) {
        if (publicKey.isEmpty()) {
            return NONE;
        }
        try {
            HybridConfig.register();
            return new HybridCipher(closing(publicKey), Optional.empty());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new Stalled("`" + publicKey + "` is not a public key for state encryption: " + e.getMessage(), e);
        }
    }

    @Override
    public boolean encrypts() {
        return closing.isPresent();
    }

    @AccessesPartialKey
    private static Optional<HybridEncrypt> closing(String publicKey) throws GeneralSecurityException {
        if (publicKey.isEmpty()) {
            return Optional.empty();
        }
        byte[] bytes = Base64.getDecoder().decode(publicKey);
        HpkePublicKey key = HpkePublicKey.create(form(), Bytes.copyFrom(bytes), DecryptionKey.id(bytes));
        KeysetHandle keyset = KeysetHandle.newBuilder()
                .addEntry(KeysetHandle.importKey(key).makePrimary())
                .build();
        return Optional.of(keyset.getPrimitive(RegistryConfiguration.get(), HybridEncrypt.class));
    }

    private static HpkeParameters form() throws GeneralSecurityException {
        return HpkeParameters.builder()
                .setVariant(HpkeParameters.Variant.TINK)
                .setKemId(HpkeParameters.KemId.DHKEM_X25519_HKDF_SHA256)
                .setKdfId(HpkeParameters.KdfId.HKDF_SHA256)
                .setAeadId(HpkeParameters.AeadId.AES_256_GCM)
                .build();
    }

    @Override
    public synchronized byte[] encrypt(byte[] plain, String what) {
        if (closing.isEmpty()) {
            return plain;
        }
        Sha256 of = Sha256.of((what + " " + Sha256.of(plain).hex()).getBytes(StandardCharsets.UTF_8));
        if (!last.of().equals(of)) {
            last = new Last(of, closed(plain, what));
        }
        return last.closed();
    }

    private byte[] closed(byte[] plain, String what) {
        try {
            byte[] closed = closing.orElseThrow().encrypt(plain, context(what));
            return ByteBuffer.allocate(MARK.length() + closed.length)
                    .put(MARK.getBytes(StandardCharsets.ISO_8859_1))
                    .put(closed)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java platform cannot encrypt a " + what, e);
        }
    }

    @Override
    public byte[] decrypt(byte[] stored, String what) {
        if (!Cipher.isEncrypted(stored)) {
            return stored;
        }
        try {
            return opening.orElseThrow(() -> new Stalled("a run may open no " + what))
                    .decrypt(Arrays.copyOfRange(stored, MARK.length(), stored.length), context(what));
        } catch (GeneralSecurityException e) {
            throw new Stalled(
                    "a " + what
                            + " is encrypted, and none of this role's keys decrypts it; put the former key beside them"
                            + " (docs/security/keys.md), or restore the bytes from the backup if somebody changed them",
                    e);
        }
    }

    private static byte[] context(String what) {
        return ("holdpoint/" + what).getBytes(StandardCharsets.UTF_8);
    }
}
