package dev.holdpoint.core.verdict.attributes;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decodes base64 text in a plan, such as the boot script of a launch template. */
public final class Base64Text {
    /** So much is read; what else a program may do to it is not. */
    private static final int LONGEST = 64 << 10;

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{12,}={0,2}");

    /** What no text holds: controls but for tabs and line breaks, and what UTF-8 does not know. */
    private static final Pattern BINARY = Pattern.compile("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f\\ufffd]");

    private Base64Text() {}

    /** Whatever is behind it, programs and archives as well; empty where it is no base64. */
    public static Optional<String> behind(String text) {
        return text.length() <= LONGEST
                        && text.length() % 4 == 0
                        && BASE64.matcher(text).matches()
                ? Optional.of(new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8))
                : Optional.empty();
    }

    /** The text behind it; the same where there is none. */
    public static String read(String text) {
        return behind(text).filter(found -> !BINARY.matcher(found).find()).orElse(text);
    }
}
