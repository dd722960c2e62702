package dev.holdpoint.forge.github;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.holdpoint.ports.Stalled;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A GitHub App's private key, which signs the JSON Web Tokens that identify the App. */
final class GitHubAppKey {
    private static final Pattern PEM =
            Pattern.compile("-----BEGIN (RSA )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]{1,16384})-----END ");

    /** DER of a PKCS#8 key's version and algorithm (rsaEncryption). */
    private static final byte[] RSA = HexFormat.of().parseHex("020100300d06092a864886f70d0101010500");

    private final String appId;
    private final PrivateKey key;

    /** @throws Stalled if the id or the key cannot be read */
    GitHubAppKey(String appId, String pem) {
        this.appId = appId.strip();
        if (!this.appId.matches("[-\\w.]{1,64}")) {
            throw new Stalled("the GitHub App's id is empty or malformed; copy the App ID from the App's settings page"
                    + " into the role's Git Secret");
        }
        // A key that went through JSON or an environment variable often has \n in place of its line breaks.
        Matcher block = PEM.matcher(pem.replace("\\r", "").replace("\\n", "\n"));
        try {
            if (!block.find()) {
                throw new GeneralSecurityException("no PEM block with an unencrypted private key");
            }
            byte[] der = Base64.getMimeDecoder().decode(block.group(2));
            key = KeyFactory.getInstance("RSA")
                    .generatePrivate(new PKCS8EncodedKeySpec(block.group(1) == null ? der : pkcs8(der)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new Stalled(
                    "the GitHub App's private key is not an unencrypted RSA key in PEM format; generate a private key on the"
                            + " App's settings page and put the whole .pem file into the role's Git Secret",
                    e);
        }
    }

    /** GitHub issues PKCS#1, and the JDK reads only PKCS#8, which is the same key in a wrapper. */
    private static byte[] pkcs8(byte[] pkcs1) {
        int content = RSA.length + 4 + pkcs1.length;
        return ByteBuffer.allocate(4 + content)
                .putShort((short) 0x3082)
                .putShort((short) content)
                .put(RSA)
                .putShort((short) 0x0482)
                .putShort((short) pkcs1.length)
                .put(pkcs1)
                .array();
    }

    /** GitHub refuses a token issued in its future or valid for over ten minutes; these times bear clocks four minutes apart. */
    String jwt(Instant now) {
        String claims = "{\"iat\":" + (now.getEpochSecond() - 240) + ",\"exp\":" + (now.getEpochSecond() + 300)
                + ",\"iss\":" + (appId.matches("[1-9][0-9]*") ? appId : '"' + appId + '"') + "}";
        String signed = base64("{\"alg\":\"RS256\",\"typ\":\"JWT\"}".getBytes(US_ASCII)) + "."
                + base64(claims.getBytes(US_ASCII));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(key);
            signature.update(signed.getBytes(US_ASCII));
            return signed + "." + base64(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new Stalled(
                    "the GitHub App's private key cannot sign; generate a new one on the App's settings page", e);
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
