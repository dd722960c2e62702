package dev.holdpoint.core.digest;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;

/** The checksum that S3 and the engines' lock table require. No decision about trust may rest on it. */
public record Md5(String hex) {
    public static Md5 of(byte[] bytes) {
        try {
            return new Md5(
                    HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(bytes)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java platform lacks MD5, which S3 requires", e);
        }
    }

    public String base64() {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
    }
}
