package dev.holdpoint.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.util.Arrays;
import org.bouncycastle.util.BigIntegers;
import org.junit.jupiter.api.Test;

class BouncyCastleEd25519Test {

    private static final byte[] MESSAGE = "approve".getBytes(StandardCharsets.US_ASCII);
    private static final BigInteger PRIME = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));
    private static final BigInteger ORDER =
            BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));

    private final BouncyCastleEd25519 check = new BouncyCastleEd25519();

    @Test
    void a_signature_of_the_jdk_is_accepted_but_not_with_any_bit_changed() throws GeneralSecurityException {
        KeyPair pair = pair();
        Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(pair.getPrivate());
        signer.update(MESSAGE);
        byte[] signature = signer.sign();

        assertThat(check.accepts(key(pair), MESSAGE, signature)).isTrue();
        assertThat(check.accepts(key(pair()), MESSAGE, signature)).isFalse();
        assertThat(check.accepts(key(pair), new byte[0], signature)).isFalse();
        for (int bit = 0; bit < signature.length * 8; bit++) {
            byte[] changed = signature.clone();
            changed[bit / 8] ^= (byte) (1 << (bit % 8));
            assertThat(check.accepts(key(pair), MESSAGE, changed))
                    .as("bit " + bit)
                    .isFalse();
        }
    }

    /** Its signer could otherwise have an approval counted that {@code git verify-tag} rejects. */
    @Test
    void a_signature_that_only_bouncy_castle_takes_is_not_accepted() throws GeneralSecurityException {
        KeyPair pair = pair();
        KeyPair nonce = pair();
        // Adding the point of order two negates both coordinates.
        BigInteger encoded = number(key(nonce));
        BigInteger negated = PRIME.subtract(encoded.clearBit(255));
        byte[] r = bytes(encoded.testBit(255) ? negated : negated.setBit(255));
        BigInteger k = number(MessageDigest.getInstance("SHA-512").digest(Arrays.concatenate(r, key(pair), MESSAGE)));
        byte[] signature = Arrays.concatenate(
                r, bytes(scalar(nonce).add(k.multiply(scalar(pair))).mod(ORDER)));

        Signature jdk = Signature.getInstance("Ed25519");
        jdk.initVerify(pair.getPublic());
        jdk.update(MESSAGE);
        assertThat(jdk.verify(signature)).isFalse();
        assertThat(Ed25519.verify(signature, 0, key(pair), 0, MESSAGE, 0, MESSAGE.length))
                .isTrue();
        assertThat(check.accepts(key(pair), MESSAGE, signature)).isFalse();
    }

    private static KeyPair pair() throws GeneralSecurityException {
        return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    }

    private static byte[] key(KeyPair pair) {
        return Arrays.copyOfRange(pair.getPublic().getEncoded(), 12, 44);
    }

    /** RFC 8032, 5.1.5. */
    private static BigInteger scalar(KeyPair pair) throws GeneralSecurityException {
        byte[] seed = ((EdECPrivateKey) pair.getPrivate()).getBytes().orElseThrow();
        byte[] half = Arrays.copyOf(MessageDigest.getInstance("SHA-512").digest(seed), 32);
        return number(half).shiftRight(3).shiftLeft(3).clearBit(255).setBit(254);
    }

    private static BigInteger number(byte[] littleEndian) {
        return new BigInteger(1, Arrays.reverse(littleEndian));
    }

    private static byte[] bytes(BigInteger number) {
        return Arrays.reverse(BigIntegers.asUnsignedByteArray(32, number));
    }
}
