package dev.holdpoint.settings;

import dev.holdpoint.core.approval.Parsed;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Reads text files as editors and shells save them: UTF-8 or UTF-16, with or without a byte order mark. */
public final class TextEncoding {
    private static final int PIECE = 8192;

    private TextEncoding() {}

    /** @param mark bytes of the byte order mark */
    private record Detected(Charset charset, int mark) {
        /** JSON and YAML start with an ASCII character, so UTF-16 without a mark shows by its zero byte. */
        static Detected in(byte[] head) {
            int first = head.length > 0 ? head[0] & 0xff : -1;
            int second = head.length > 1 ? head[1] & 0xff : -1;
            if (first == 0xef && second == 0xbb && head.length > 2 && (head[2] & 0xff) == 0xbf) {
                return new Detected(StandardCharsets.UTF_8, 3);
            }
            if ((first == 0xff && second == 0xfe) || (first > 0 && second == 0)) {
                return new Detected(StandardCharsets.UTF_16LE, second == 0 ? 0 : 2);
            }
            if ((first == 0xfe && second == 0xff) || (first == 0 && second > 0)) {
                return new Detected(StandardCharsets.UTF_16BE, first == 0 ? 0 : 2);
            }
            return new Detected(StandardCharsets.UTF_8, 0);
        }
    }

    /** The text of a file, or the line of the first byte that is not text. */
    public static Parsed<String> decode(byte[] bytes) {
        Detected found = Detected.in(bytes);
        ByteBuffer in = ByteBuffer.wrap(bytes, found.mark(), bytes.length - found.mark());
        try {
            return new Parsed.Ok<>(found.charset().newDecoder().decode(in).toString());
        } catch (CharacterCodingException e) {
            long breaks = new String(bytes, 0, in.position(), found.charset())
                    .chars()
                    .filter(c -> c == '\n')
                    .count();
            return new Parsed.Bad<>(
                    "line " + (breaks + 1) + " is not valid " + found.charset() + "; save the file as UTF-8");
        }
    }

    /** The same text as UTF-8 without a mark, converted as it is read. Bytes that claim to be UTF-8 pass unchecked. */
    public static InputStream asUtf8(InputStream raw) throws IOException {
        InputStream in = new BufferedInputStream(raw);
        in.mark(3);
        Detected found = Detected.in(in.readNBytes(3));
        in.reset();
        in.skipNBytes(found.mark());
        return found.charset().equals(StandardCharsets.UTF_8)
                ? in
                : new Utf8Bytes(new InputStreamReader(in, found.charset().newDecoder()));
    }

    private static final class Utf8Bytes extends InputStream {
        private final Reader text;
        private final char[] chars = new char[PIECE + 1];
        private ByteBuffer bytes = ByteBuffer.allocate(0);

        Utf8Bytes(Reader text) {
            this.text = text;
        }

        @Override
        public int read() throws IOException {
            return fill() ? bytes.get() & 0xff : -1;
        }

        @Override
        public int read(byte[] to, int at, int most) throws IOException {
            if (!fill()) {
                return -1;
            }
            int count = Math.min(most, bytes.remaining());
            bytes.get(to, at, count);
            return count;
        }

        private boolean fill() throws IOException {
            int count = bytes.hasRemaining() ? 0 : text.read(chars, 0, PIECE);
            if (count > 0) {
                if (Character.isHighSurrogate(chars[count - 1])) {
                    count += Math.max(0, text.read(chars, count, 1));
                }
                bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(chars, 0, count));
            }
            return bytes.hasRemaining();
        }
    }
}
