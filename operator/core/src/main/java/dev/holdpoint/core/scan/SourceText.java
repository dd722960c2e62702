package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Spot;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Decodes a file as UTF-8 and rejects invisible characters, so that the text is what a reviewer sees. */
sealed interface SourceText {
    /** Largest configuration or template file that is read. */
    int MAX_BYTES = 1 << 20;

    record Plain(String text) implements SourceText {}

    record Hostile(Spot at, String why) implements SourceText {}

    /** What makes all of a file one that is not read. */
    private static Hostile whole(String why) {
        return new Hostile(Spot.line(0), why);
    }

    static SourceText of(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            return whole("it has " + bytes.length + " bytes; at most " + MAX_BYTES + " are read.");
        }
        String text;
        try {
            text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            return whole("it is not UTF-8, which the engines require.");
        }
        text = withoutByteOrderMark(text);
        int line = 1;
        int column = 0;
        for (int at = 0; at < text.length(); ) {
            int c = text.codePointAt(at);
            at += Character.charCount(c);
            column++;
            boolean breaksLine = c == '\r' && at < text.length() && text.charAt(at) == '\n';
            if (c == '\n') {
                line++;
                column = 0;
            } else if ((c < ' ' || c > '~') && c != '\t' && !breaksLine && hides(c) && !joinsVisibly(text, at - 1)) {
                return new Hostile(
                        new Spot(line, column), "it contains the invisible character U+" + "%04X".formatted(c) + ".");
            }
        }
        return new Plain(text);
    }

    static boolean hasByteOrderMark(byte[] bytes) {
        return bytes.length >= 3 && bytes[0] == (byte) 0xEF && bytes[1] == (byte) 0xBB && bytes[2] == (byte) 0xBF;
    }

    /** Windows editors write one, and the engines skip it in HCL files. */
    static String withoutByteOrderMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** A joiner hides nothing where it forms an emoji, or shapes a word of Persian or of an Indic script. */
    private static boolean joinsVisibly(String text, int at) {
        char joiner = text.charAt(at);
        if ((joiner != 0x200C && joiner != 0x200D) || at == 0 || at + 1 == text.length()) {
            return false;
        }
        int before = text.codePointBefore(at);
        int after = text.codePointAt(at + 1);
        boolean endsEmoji =
                Character.isExtendedPictographic(before) || Character.isEmojiModifier(before) || before == 0xFE0F;
        return (joiner == 0x200D && endsEmoji && Character.isExtendedPictographic(after))
                || (isShaped(before) && isShaped(after));
    }

    /** The blocks of Arabic, and from Devanagari to Sinhala. */
    private static boolean isShaped(int c) {
        return (c >= 0x0620 && c <= 0x06FF) || (c >= 0x0900 && c <= 0x0DFF);
    }

    private static boolean hides(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.PRIVATE_USE,
                    Character.SURROGATE,
                    Character.UNASSIGNED -> true;
            // Blank, but classified as letters or symbols: Hangul fillers, Braille blank.
            default -> c == 0x115F || c == 0x1160 || c == 0x3164 || c == 0xFFA0 || c == 0x2800;
        };
    }
}
