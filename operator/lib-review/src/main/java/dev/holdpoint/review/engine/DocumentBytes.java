package dev.holdpoint.review.engine;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A document on its way to the parser, a piece at a time. Fails at the first byte that is not UTF-8, since the parser lets some
 * forms through that others read otherwise, and gives single values out again for {@link Lazy}.
 */
final class DocumentBytes extends InputStream {
    private static final int PIECE = 8192;
    private static final String NOT_UTF8 = "it is not valid UTF-8";

    private final InputStream in;
    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
    private final ByteBuffer unchecked = ByteBuffer.allocate(PIECE + 4);
    private final CharBuffer nowhere = CharBuffer.allocate(PIECE + 4);

    /** The last piece, and all since the first byte of a value that is being kept. */
    private byte[] recent = new byte[PIECE];

    private int length;
    private long start;
    private boolean keeping;
    private boolean valid = true;

    DocumentBytes(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int at, int most) throws IOException {
        JsonSource.demand(valid, NOT_UTF8);
        int count = in.read(to, at, Math.min(most, PIECE));
        if (count > 0) {
            remember(to, at, count);
        }
        if (unchecked.position() > 0 || !isAscii(to, at, count)) {
            count = check(to, at, count);
        }
        if (start + length > JsonSource.MAX_BYTES) {
            throw new JsonSource.Unexpected("it is larger than " + JsonSource.MAX_BYTES + " bytes");
        }
        return count;
    }

    /** Most pieces are, and need no closer look. */
    private static boolean isAscii(byte[] piece, int at, int count) {
        int all = 0;
        for (int i = at; i < at + count; i++) {
            all |= piece[i];
        }
        return all >= 0;
    }

    /**
     * A character that a piece ends in the middle of waits for the next piece.
     *
     * @return how much of it the parser gets: all before a bad byte, so that it stands there when it is told
     */
    private int check(byte[] piece, int at, int count) throws IOException {
        int waiting = unchecked.position();
        if (count > 0) {
            unchecked.put(piece, at, count);
        }
        unchecked.flip();
        nowhere.clear();
        if (utf8.decode(unchecked, nowhere, count < 0).isError()) {
            valid = false;
            int good = unchecked.position() - waiting;
            JsonSource.demand(good > 0, NOT_UTF8);
            return good;
        }
        unchecked.compact();
        return count;
    }

    private void remember(byte[] piece, int at, int count) throws IOException {
        if (!keeping) {
            start += length;
            length = 0;
        } else if (length + count > JsonSource.MAX_VALUE) {
            throw new StreamConstraintsException("a value is larger than " + JsonSource.MAX_VALUE + " bytes");
        }
        if (length + count > recent.length) {
            recent = Arrays.copyOf(recent, Math.max(length + count, 2 * recent.length));
        }
        System.arraycopy(piece, at, recent, length, count);
        length += count;
    }

    /** From now on everything is kept, the last piece included. */
    void keep() {
        keeping = true;
    }

    /** What stands between two places of the document, both counted in bytes, the first of them since {@link #keep}. */
    byte[] kept(long from, long to) {
        keeping = false;
        return Arrays.copyOfRange(recent, Math.toIntExact(from - start), Math.toIntExact(to - start));
    }
}
