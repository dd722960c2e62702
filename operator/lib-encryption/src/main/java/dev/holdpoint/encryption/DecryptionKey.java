package dev.holdpoint.encryption;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.hybrid.HpkeParameters;
import com.google.crypto.tink.hybrid.HpkePrivateKey;
import com.google.crypto.tink.hybrid.HpkePublicKey;
import com.google.crypto.tink.subtle.X25519;
import com.google.crypto.tink.util.Bytes;
import com.google.crypto.tink.util.SecretBytes;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.interfaces.XECPrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An X25519 private key, parsed from a PEM file. */
record DecryptionKey(byte[] scalar, byte[] publicBytes) {
    private static final Pattern PEM =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

    private static final String REMEDY = "; `openssl genpkey -algorithm X25519` makes one";

    /** In their order, at least one. */
    static List<DecryptionKey> parse(String pem) {
        List<DecryptionKey> keys = new ArrayList<>();
        Matcher blocks = PEM.matcher(pem);
        while (blocks.find()) {
            keys.add(read(Base64.getMimeDecoder().decode(blocks.group(1))));
        }
        if (keys.isEmpty()) {
            throw new Stalled("the state encryption key is not PEM text with a PRIVATE KEY" + REMEDY);
        }
        return keys;
    }

    private static DecryptionKey read(byte[] der) {
        try {
            PrivateKey key = KeyFactory.getInstance("X25519").generatePrivate(new PKCS8EncodedKeySpec(der));
            byte[] scalar = ((XECPrivateKey) key).getScalar().orElseThrow();
            return new DecryptionKey(scalar, X25519.publicFromPrivate(scalar));
        } catch (GeneralSecurityException e) {
            // Its message could quote the key.
            throw new Stalled("the state encryption key is not an X25519 private key" + REMEDY);
        }
    }

    /** As it is installed. */
    String publicHalf() {
        return Base64.getEncoder().encodeToString(publicBytes);
    }

    /** In front of everything that the key closes. */
    static int id(byte[] publicBytes) {
        return Integer.parseUnsignedInt(Sha256.of(publicBytes).hex().substring(0, 8), 16);
    }

    @AccessesPartialKey
    HpkePrivateKey whole(HpkeParameters form) throws GeneralSecurityException {
        return HpkePrivateKey.create(
                HpkePublicKey.create(form, Bytes.copyFrom(publicBytes), id(publicBytes)),
                SecretBytes.copyFrom(scalar, InsecureSecretKeyAccess.get()));
    }
}
