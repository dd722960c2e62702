package dev.holdpoint.core.backend;

import dev.holdpoint.core.approval.SignatureCheck;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.SshSignature;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a state that Holdpoint wrote to a backend. The attestor signs it together with the object's address, and stores it as
 * the object's metadata. An engine's write drops the metadata.
 */
public record BackendMark(String stack, String lineage, long serial, Sha256 digest) {
    private static final String NAMESPACE = "holdpoint-backend-mark";
    private static final String MARK = "holdpoint-mark";
    private static final String SIGNATURE = "holdpoint-signature";
    private static final Pattern TEXT = Pattern.compile("v1 (\\S+) ([0-9]{1,18}) ([0-9a-f]{64}) (.*)", Pattern.DOTALL);

    /** Both values are in base64, because metadata travels in HTTP headers. */
    public Map<String, String> metadata(String address, SshSigner signer) {
        String text = "v1 " + stack + " " + serial + " " + digest.hex() + " " + lineage;
        return Map.of(MARK, encode(text), SIGNATURE, encode(signer.sign(signed(address, text), NAMESPACE)));
    }

    /** Empty unless a trusted key signed a mark for this address. The caller compares the digest with the object's body. */
    public static Optional<BackendMark> verify(
            Map<String, String> metadata, String address, Predicate<SshPublicKey> trusted) {
        // Some stores capitalize the names.
        Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        values.putAll(metadata);
        String text = decode(values.getOrDefault(MARK, ""));
        Matcher mark = TEXT.matcher(text);
        return mark.matches()
                        && SshSignature.check(
                                        decode(values.getOrDefault(SIGNATURE, "")), signed(address, text), NAMESPACE)
                                instanceof SignatureCheck.Good good
                        && trusted.test(good.key())
                ? Optional.of(new BackendMark(
                        mark.group(1), mark.group(4), Long.parseLong(mark.group(2)), Sha256.parse(mark.group(3))))
                : Optional.empty();
    }

    /** Whether this is that state, or an earlier one of the same stack and lineage. */
    boolean isNoNewerThan(BackendMark other) {
        return equals(other) || (stack.equals(other.stack) && lineage.equals(other.lineage) && serial < other.serial);
    }

    private static byte[] signed(String address, String text) {
        return (address + "\n" + text).getBytes(StandardCharsets.UTF_8);
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String value) {
        try {
            return new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
