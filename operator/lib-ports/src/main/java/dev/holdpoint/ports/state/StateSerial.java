package dev.holdpoint.ports.state;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Replaces the serial of a state and keeps every other byte, so that all components compute the same result. */
public final class StateSerial {

    private static final JsonFactory JSON = new JsonFactory();

    private StateSerial() {}

    /** Empty when the bytes are not a state of format 4 in UTF-8. */
    public static Optional<byte[]> replaced(byte[] state, long serial) {
        try (JsonParser json = JSON.createParser(state)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                boolean found = json.currentName().equals("serial");
                if (json.nextToken() == JsonToken.VALUE_NUMBER_INT && found) {
                    // The parser reports no byte offset for UTF-16.
                    int start = (int) json.currentTokenLocation().getByteOffset();
                    return start < 0 ? Optional.empty() : spliced(state, start, json.getTextLength(), serial);
                }
                json.skipChildren();
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<byte[]> spliced(byte[] state, int start, int length, long serial) {
        byte[] digits = Long.toString(serial).getBytes(StandardCharsets.US_ASCII);
        byte[] result = new byte[state.length - length + digits.length];
        System.arraycopy(state, 0, result, 0, start);
        System.arraycopy(digits, 0, result, start, digits.length);
        System.arraycopy(state, start + length, result, start + digits.length, state.length - start - length);
        return StateHead.read(result).filter(head -> head.serial() == serial).map(head -> result);
    }
}
