package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.Phrases;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.review.NestedJson;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds known secrets wherever they turn up: as they are, in capitals, backwards, inside longer strings, escaped as JSON or URL, in base64 at each
 * of its three alignments, and in hexadecimal. Values under {@link #SHORTEST} characters would turn up by chance; they are
 * masked by place only.
 */
final class Taint {
    /** Characters of the shortest secret that is looked for. */
    static final int SHORTEST = 6;

    /** What stands in its place. */
    static final String MASK = "(sensitive)";

    /** Characters of the beginning by which a longer secret is found. */
    private static final int TELLING = 256;

    /** Lines, or values inside, of one secret that are looked for alone. */
    private static final int MOST_PARTS = 10_000;

    /** How shortened texts end, before they come here. */
    private static final char CUT = '…';

    /** Characters of a text in front of a cut that may be the beginning of a secret. */
    private static final int LONGEST_REST = 100;

    private static final Pattern PROSE = Pattern.compile("[A-Za-z][a-z ,'-]*+");

    private final Map<String, Reach> forms = new HashMap<>();
    private final Phrases phrases;

    /** What has to go with a form of a secret. */
    private enum Reach {
        NOTHING_ELSE,
        /** The characters beside it carry bits of it, and the blob as a whole is of no use to a reader. */
        THE_BLOB,
        /** It is the beginning of a long secret. */
        THE_REST
    }

    Taint(Set<String> secrets) {
        SecretParts inside = new SecretParts(secrets);
        for (String secret : secrets) {
            parts(secret, inside).forEach(this::addForms);
        }
        phrases = new Phrases(forms.keySet());
    }

    /** The secret, its lines, and the values inside when it is JSON or HCL itself: each may turn up without the others. */
    private static Set<String> parts(String secret, SecretParts inside) {
        Set<String> parts = new LinkedHashSet<>();
        parts.add(secret);
        parts.add(secret.strip());
        secret.lines()
                .map(String::strip)
                .filter(line -> line.length() >= SHORTEST)
                .limit(MOST_PARTS)
                .forEach(parts::add);
        inside.of(secret).stream().limit(MOST_PARTS).forEach(parts::add);
        return parts;
    }

    private void addForms(String whole) {
        String secret = Excerpt.of(whole, TELLING);
        byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
        String url = URLEncoder.encode(secret, StandardCharsets.UTF_8);
        String quoted = asQuoted(secret);
        Set<String> plain = new LinkedHashSet<>(List.of(
                secret,
                NestedJson.escape(secret),
                NestedJson.escapeAsGo(secret),
                NestedJson.escape(NestedJson.escape(secret)),
                quoted.toLowerCase(Locale.ROOT), // A finding names a policy's actions in lower case.
                secret.toUpperCase(Locale.ROOT),
                new StringBuilder(secret).reverse().toString(),
                url,
                url.replace("+", "%20")));
        plain.stream().toList().forEach(text -> {
            if (text.contains("%")) {
                plain.add(lowerEscapes(text));
            }
            if (!quoted.equals(secret)) {
                plain.add(asQuoted(text));
            }
        });
        plain.forEach(text -> add(text, secret.length() < whole.length() ? Reach.THE_REST : Reach.NOTHING_ELSE));
        if (secret.length() < SHORTEST) {
            return;
        }
        String hex = HexFormat.of().formatHex(bytes);
        add(hex, Reach.THE_BLOB);
        add(hex.toUpperCase(Locale.ROOT), Reach.THE_BLOB);
        for (int offset = 0; offset < 3; offset++) {
            String text = base64(bytes, offset);
            add(text, Reach.THE_BLOB);
            add(text.replace('+', '-').replace('/', '_'), Reach.THE_BLOB);
        }
    }

    private void add(String form, Reach reach) {
        if (form.length() >= SHORTEST) {
            forms.merge(form, reach, (one, other) -> one.compareTo(other) > 0 ? one : other);
        }
    }

    /** Findings name what they saw in one line, between backticks. */
    private static String asQuoted(String secret) {
        return secret.replace('`', '\'').replaceAll("\\s+", " ");
    }

    private static String lowerEscapes(String url) {
        StringBuilder out = new StringBuilder(url);
        for (int i = url.indexOf('%'); i >= 0; i = url.indexOf('%', i + 1)) {
            for (int j = i + 1; j < Math.min(url.length(), i + 3); j++) {
                out.setCharAt(j, Character.toLowerCase(url.charAt(j)));
            }
        }
        return out.toString();
    }

    /** The characters that depend on these bytes alone when so many others come before them. */
    private static String base64(byte[] bytes, int offset) {
        byte[] shifted = new byte[bytes.length + offset];
        System.arraycopy(bytes, 0, shifted, offset, bytes.length);
        String text = Base64.getEncoder().withoutPadding().encodeToString(shifted);
        int first = (offset * 8 + 5) / 6;
        int end = shifted.length * 8 / 6;
        return text.substring(first, end);
    }

    /** The text with every known secret masked. */
    String scrub(String text) {
        return scrub(text, false);
    }

    /** @param ownWords whether Holdpoint wrote the text, so that plain words in it are not secrets even if a secret equals them */
    String scrub(String text, boolean ownWords) {
        if (forms.isEmpty() || text.length() < SHORTEST) {
            return text;
        }
        StringBuilder out = new StringBuilder();
        int cut = text.indexOf(CUT);
        int i = 0;
        while (i < text.length()) {
            cut = cut >= 0 && cut < i ? text.indexOf(CUT, i) : cut;
            int length = phrases.at(text, i);
            if (ownWords
                    && length > 0
                    && PROSE.matcher(text.substring(i, i + length)).matches()) {
                out.append(text.charAt(i++));
            } else if (length == 0 && isCutOff(text, i, cut)) {
                out.append(MASK);
                i = cut;
            } else if (length == 0) {
                out.append(text.charAt(i++));
            } else {
                i = mask(text, i, length, out);
            }
        }
        return out.toString();
    }

    /** Whether here begins a secret of which somebody showed only so much. */
    private boolean isCutOff(String text, int from, int cut) {
        return cut - from >= SHORTEST && cut - from <= LONGEST_REST && phrases.anyBeginsWith(text.substring(from, cut));
    }

    /** Returns where the text goes on. */
    private int mask(String text, int from, int length, StringBuilder out) {
        int end = from + length;
        switch (forms.get(text.substring(from, end))) {
            case NOTHING_ELSE -> {}
            case THE_REST -> end = text.length();
            case THE_BLOB -> {
                int start = out.length();
                while (start > 0 && encodes(out.charAt(start - 1))) {
                    start--;
                }
                out.setLength(start);
                while (end < text.length() && encodes(text.charAt(end))) {
                    end++;
                }
            }
        }
        out.append(MASK);
        return end;
    }

    private static boolean encodes(char c) {
        return (c >= '0' && c <= '9')
                || (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || c == '+'
                || c == '/'
                || c == '-'
                || c == '_'
                || c == '=';
    }
}
