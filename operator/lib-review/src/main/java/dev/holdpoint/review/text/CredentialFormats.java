package dev.holdpoint.review.text;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises credentials by the redaction's formats. A wrong refusal costs more than a wrong mask, so examples, names and references are left out. */
public final class CredentialFormats {
    /** The body may follow escaped line breaks, or the headers of an encrypted key. */
    private static final Pattern PRIVATE_KEY = Pattern.compile(
            Patterns.KEY_HEADER + "(?:(?!-----)[\\s\\S]){0,200}?([A-Za-z0-9+/]{40}[A-Za-z0-9+/=\\s\\\\]*+)");

    private static final Pattern PLACEHOLDER = Pattern.compile(
            "(?i)example|placeholder|redacted|change.?(?:me|it)|replace|dummy|your[_-]|xxxxx|\\*\\*\\*|\\.\\.\\."
                    + "|[$%#{]\\{|\\$\\(|^[$<{\\[(]|^%(?:\\[\\d]|\\(\\w+\\))?[sv]$|^(?:my|db)?[_-]?(?:pass(?:word|wd)?|pwd?|secret|token)$");

    /** Ids of AWS principals, and publishable keys. */
    private static final Pattern PUBLIC = Pattern.compile("AROA|AIDA|pk[_-]");

    /** Ordinary names start with these prefixes too. */
    private static final Pattern WEAK_PREFIX = Pattern.compile("(?:sk|rk|tok|whsec)[_-]");

    private static final int AWS_KEY_LENGTH = 20;

    private CredentialFormats() {}

    /** A credential's place in a text, and its kind with an article. The origin is where its header or URL login begins. */
    record Match(int origin, int start, int end, String kind) {
        /** The last group is the credential. */
        static Match of(MatchResult found, String kind) {
            return new Match(found.start(), found.start(found.groupCount()), found.end(found.groupCount()), kind);
        }
    }

    /** In the order of the text. */
    static List<Match> in(String text) {
        return Stream.of(
                        Patterns.tokens(text)
                                .map(it -> Match.of(it, "an access token or key"))
                                .filter(it -> isToken(text, it)),
                        PRIVATE_KEY.matcher(text).results().map(it -> Match.of(it, "a private key")),
                        Patterns.URL_PASSWORD
                                .matcher(text)
                                .results()
                                .filter(it -> isPassword(text, it))
                                .map(it -> Match.of(it, "a password in a URL")))
                .flatMap(Function.identity())
                .sorted(Comparator.comparingInt(Match::start))
                .toList();
    }

    /** The text with each recognised credential masked, and otherwise as it was written. */
    public static String masked(String text) {
        StringBuilder out = new StringBuilder();
        int from = 0;
        for (Match match : in(text)) {
            if (match.start() >= from) {
                out.append(text, from, match.start()).append(Taint.MASK);
            }
            from = Math.max(from, match.end());
        }
        return out.append(text, from, text.length()).toString();
    }

    /** Also masks named and random values, for the output of a scanner that quotes its find. */
    public static String scrubbed(String text) {
        return Patterns.scrub(text);
    }

    static boolean isPlaceholder(String value) {
        return PLACEHOLDER.matcher(value).find();
    }

    private static boolean isToken(String text, Match match) {
        String token = text.substring(match.start(), match.end());
        boolean insideWord = match.start() > 0
                && Character.isLetterOrDigit(text.charAt(match.start() - 1))
                && !text.startsWith("\\", match.start() - 2);
        if (insideWord || isPlaceholder(token) || PUBLIC.matcher(token).lookingAt()) {
            return false;
        }
        if (token.startsWith("AKIA") || token.startsWith("ASIA")) {
            return token.length() == AWS_KEY_LENGTH;
        }
        return !WEAK_PREFIX.matcher(token).lookingAt() || Patterns.random(token);
    }

    /** A quote ends the URL before the at sign, and {@code oci://image:tag@sha256:…} has no login. */
    private static boolean isPassword(String text, MatchResult url) {
        return !isPlaceholder(url.group(1)) && !url.group(1).contains("\"") && !text.startsWith("sha256:", url.end());
    }
}
