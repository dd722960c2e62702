package dev.holdpoint.kubernetes.storage;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateStore;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The outputs of one state version, encrypted to one reader's key, so that a pipeline does not need the key of all states. The
 * Secret's name is derived from state digest and key, so a reader never gets the outputs of an older state.
 */
final class PublishedOutputs {
    private static final String CONTEXT = "outputs";
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(StateStore.MAX_STATE)
                    .build())
            .build();

    private final ByteSecrets secrets;

    PublishedOutputs(KubernetesClient client) {
        this.secrets = new ByteSecrets(client, Namespaces.STATE, "holdpoint.dev/outputs");
    }

    /** See {@link StateStore#publishOutputs}. */
    void publish(String stack, StateVersion version, String readerKey, Supplier<byte[]> state) {
        if (readerKey.isEmpty()) {
            throw new Stalled("an entry of spec.outputReaders of the stack " + stack + " is empty");
        }
        String name = name(stack, version, readerKey);
        if (secrets.find(name).isPresent()) {
            return;
        }
        byte[] encrypted = StoredState.of(onlyOutputs(state.get()), HybridCipher.toward(readerKey), CONTEXT);
        if (encrypted.length > ByteSecrets.CHUNK) {
            throw new Stalled("the outputs of the stack " + stack + " are larger than " + ByteSecrets.CHUNK / 1024
                    + " KiB when compressed, and are not published");
        }
        secrets.create(name, encrypted, Map.of(StateBytes.STACK_LABEL, stack));
    }

    /** A JSON object with the state's field {@code outputs} alone; empty when nothing is published for this key. */
    Optional<byte[]> find(String stack, StateVersion version, String readerKey, Cipher cipher) {
        String name = name(stack, version, readerKey);
        return secrets.find(name).map(stored -> {
            try {
                return StoredState.open(stored, cipher, CONTEXT, StateStore.MAX_STATE);
            } catch (IOException e) {
                throw new Stalled("the Secret " + name + " is damaged", e);
            }
        });
    }

    private static String name(String stack, StateVersion version, String readerKey) {
        return "outputs-" + stack + "-"
                + Sha256.of((version.digest + " " + readerKey).getBytes(StandardCharsets.UTF_8))
                        .shortName(20);
    }

    private static byte[] onlyOutputs(byte[] state) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonParser in = JSON.createParser(state);
                JsonGenerator json = JSON.createGenerator(out)) {
            json.writeStartObject();
            in.nextToken();
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                boolean outputs = in.currentName().equals("outputs");
                in.nextToken();
                if (outputs) {
                    json.writeFieldName("outputs");
                    copy(in, json);
                } else {
                    in.skipChildren();
                }
            }
            json.writeEndObject();
        } catch (IOException e) {
            // The parser's message could quote the state.
            throw new Stalled("the outputs cannot be read from the state");
        }
        return out.toByteArray();
    }

    /** Unlike {@code copyCurrentStructure}, this does not round numbers to doubles. */
    private static void copy(JsonParser in, JsonGenerator out) throws IOException {
        int depth = 0;
        do {
            out.copyCurrentEventExact(in);
            depth += in.currentToken().isStructStart() ? 1 : in.currentToken().isStructEnd() ? -1 : 0;
        } while (depth > 0 && in.nextToken() != null);
    }
}
