package dev.holdpoint.ports.copies;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.core.approval.SignatureCheck;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.SshSignature;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Describes one copy. It is stored as one line of JSON and the attestor's SSH signature over that line. Anyone with the
 * public state key can encrypt a state, so only the signature proves that a copy is Holdpoint's.
 *
 * @param size of the state as the engine wrote it
 * @param objectVersion the store's version ID of the encrypted state
 * @param objectDigest of the encrypted state
 */
public record CopyManifest(
        StateIdentity state,
        long size,
        Instant written,
        Instant lockedUntil,
        String objectVersion,
        Sha256 objectDigest,
        int objectSize) {
    public static final String NAMESPACE = "holdpoint-state-copy";

    static final String ENDING = ".manifest";
    static final int MAX_BYTES = 16 * 1024;

    private static final String FORMAT = "holdpoint copy v1";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The key of this manifest. */
    public String key() {
        return stem(state, written) + ENDING;
    }

    /** The key of the encrypted state. */
    public String objectKey() {
        return objectKey(state, written);
    }

    static String objectKey(StateIdentity state, Instant written) {
        return stem(state, written) + ".state";
    }

    private static String stem(StateIdentity state, Instant written) {
        return state.keyPrefix() + written.toString().replaceAll("[-:]", "");
    }

    byte[] signedBy(SshSigner signer) {
        String line = JSON.createObjectNode()
                        .put("format", FORMAT)
                        .put("stack", state.stack())
                        .put("lineage", state.lineage())
                        .put("serial", state.serial())
                        .put("digest", state.digest().hex())
                        .put("size", size)
                        .put("written", written.toString())
                        .put("lockedUntil", lockedUntil.toString())
                        .put("objectVersion", objectVersion)
                        .put("objectDigest", objectDigest.hex())
                        .put("objectSize", objectSize)
                + "\n";
        return (line + signer.sign(line.getBytes(StandardCharsets.UTF_8), NAMESPACE)).getBytes(StandardCharsets.UTF_8);
    }

    /** Empty unless a trusted key signed these bytes. */
    static Optional<CopyManifest> verify(byte[] stored, Predicate<SshPublicKey> trusted) {
        String text = new String(stored, StandardCharsets.UTF_8);
        int end = text.indexOf('\n') + 1;
        String line = text.substring(0, end);
        return SshSignature.check(text.substring(end), line.getBytes(StandardCharsets.UTF_8), NAMESPACE)
                                instanceof SignatureCheck.Good good
                        && trusted.test(good.key())
                ? parse(line)
                : Optional.empty();
    }

    private static Optional<CopyManifest> parse(String line) {
        try {
            JsonNode json = JSON.readTree(line);
            if (!FORMAT.equals(json.path("format").asText())) {
                return Optional.empty();
            }
            return Optional.of(new CopyManifest(
                    new StateIdentity(
                            json.required("stack").asText(),
                            json.required("lineage").asText(),
                            json.required("serial").asLong(),
                            Sha256.parse(json.required("digest").asText())),
                    json.required("size").asLong(),
                    Instant.parse(json.required("written").asText()),
                    Instant.parse(json.required("lockedUntil").asText()),
                    json.required("objectVersion").asText(),
                    Sha256.parse(json.required("objectDigest").asText()),
                    json.required("objectSize").asInt()));
        } catch (JsonProcessingException | IllegalArgumentException | DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
