package dev.holdpoint.review.engine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The fields of one Protocol Buffers message, in their order, nested ones left as bytes. Enough to check a few fields of
 * {@code tfplan} without its schema (https://protobuf.dev/programming-guides/encoding).
 */
final class WireMessage {
    private static final int MAX_FIELDS = 1_000_000;
    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int BYTES = 2;
    private static final int FIXED32 = 5;

    private final byte[] bytes;
    private final List<Field> fields = new ArrayList<>();
    private int at;

    private WireMessage(byte[] bytes) {
        this.bytes = bytes;
    }

    /** One field; {@code content} is empty where it holds a number, and {@code value} 0 where it does not. */
    record Field(int number, int type, byte[] content, long value) {
        private byte[] bytes() throws InvalidPlanFile {
            if (type != BYTES) {
                throw new InvalidPlanFile("a text in it is none");
            }
            return content;
        }
    }

    /** Reads all fields. */
    static WireMessage read(byte[] bytes) throws InvalidPlanFile {
        WireMessage message = new WireMessage(bytes);
        while (message.at < bytes.length) {
            if (message.fields.size() == MAX_FIELDS) {
                throw new InvalidPlanFile("a message has too many fields");
            }
            message.fields.add(message.next());
        }
        return message;
    }

    /** The content of a field that occurs exactly once and holds bytes. */
    byte[] only(int number, String name) throws InvalidPlanFile {
        List<Field> found = fields.stream().filter(f -> f.number == number).toList();
        if (found.size() != 1 || found.get(0).type != BYTES) {
            throw new InvalidPlanFile("its " + name + " occurs " + found.size() + " times or has another type");
        }
        return found.get(0).content;
    }

    /** The contents of a repeated field, in their order. */
    List<byte[]> all(int number) throws InvalidPlanFile {
        List<byte[]> found = new ArrayList<>();
        for (Field field : fields) {
            if (field.number == number) {
                found.add(field.bytes());
            }
        }
        return found;
    }

    /** A field that may be left out, as text; empty when it is. Of several the last counts, as the format has it. */
    String text(int number) throws InvalidPlanFile {
        List<byte[]> found = all(number);
        return found.isEmpty() ? "" : new String(found.getLast(), StandardCharsets.UTF_8);
    }

    /** A number that may be left out, and is 0 then. Of several the last counts. */
    long number(int number) throws InvalidPlanFile {
        long value = 0;
        for (Field field : fields) {
            if (field.number == number) {
                // Go would pass over a field of another type, and read another number than we.
                if (field.type != VARINT) {
                    throw new InvalidPlanFile("a number in it is none");
                }
                value = field.value;
            }
        }
        return value;
    }

    /** Whether a field occurs at all. */
    boolean has(int number) {
        return fields.stream().anyMatch(field -> field.number == number);
    }

    /** All fields, in their order. */
    List<Field> fields() {
        return Collections.unmodifiableList(fields);
    }

    /** How many fields there are. */
    int size() {
        return fields.size();
    }

    private Field next() throws InvalidPlanFile {
        long tag = varint();
        long number = tag >>> 3;
        if (number < 1 || number > 0x1fffffff) {
            throw new InvalidPlanFile("a message is damaged");
        }
        return switch ((int) (tag & 7)) {
            case VARINT -> new Field((int) number, VARINT, new byte[0], varint());
            case FIXED64 -> new Field((int) number, FIXED64, skip(8), 0);
            case FIXED32 -> new Field((int) number, FIXED32, skip(4), 0);
            case BYTES -> new Field((int) number, BYTES, skip(varint()), 0);
            default -> throw new InvalidPlanFile("a message has a field of an unknown type");
        };
    }

    private byte[] skip(long length) throws InvalidPlanFile {
        if (length < 0 || length > bytes.length - at) {
            throw new InvalidPlanFile("a message is cut off");
        }
        int from = at;
        at += (int) length;
        return Arrays.copyOfRange(bytes, from, at);
    }

    private long varint() throws InvalidPlanFile {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            if (at == bytes.length) {
                throw new InvalidPlanFile("a message is cut off");
            }
            byte b = bytes[at++];
            value |= (long) (b & 0x7f) << shift;
            if (b >= 0) {
                return value;
            }
        }
        throw new InvalidPlanFile("a number is too long");
    }
}
