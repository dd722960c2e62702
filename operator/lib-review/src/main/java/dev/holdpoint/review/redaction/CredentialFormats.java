package dev.holdpoint.review.redaction;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises credentials by the redaction's formats. A wrong refusal costs more than a wrong mask, so examples, names and references are left out. */
public final class CredentialFormats {
    private static final String KEY_LINES = "[A-Za-z0-9+/]{40}[A-Za-z0-9+/=\\s\\\\]*+";

    /** Quotes and comment signs between a key's lines. Other text ends the key, so that a mask cannot hide it from reviewers. */
    private static final String BETWEEN_LINES = "[\"'#>,;*+\\s]++";

    /** The body may follow escaped line breaks, or the headers of an encrypted key. */
    private static final Pattern PRIVATE_KEY = Pattern.compile(
            Patterns.KEY_HEADER + "(?:(?!-----)[\\s\\S]){0,200}?(" + KEY_LINES + "(?:" + BETWEEN_LINES + KEY_LINES
                    + ")*+(?:" + BETWEEN_LINES + "[A-Za-z0-9+/=\\\\]++(?=" + BETWEEN_LINES + "-----END))?)");

    private static final Pattern PLACEHOLDER = Pattern.compile(
            "(?i)example|placeholder|redacted|change.?(?:me|it)|replace|dummy|your[_-]|xxxxx|\\*\\*\\*|\\.\\.\\."
                    + "|[$%#{]\\{|\\$\\(|^\\$++(?:\\d|[a-z_][\\w.:]*+)$|^[<{\\[(].*[>}\\])]$"
                    + "|^%(?:\\[\\d]|\\(\\w+\\))?[sv]$|^(?:my|db)?[_-]?(?:pass(?:word|wd)?|pwd?|secret|token)$");

    /** Ids of AWS principals, and publishable keys. */
    private static final Pattern PUBLIC = Pattern.compile("AROA|AIDA|pk[_-]");

    /** Ordinary names start with these prefixes too. */
    private static final Pattern WEAK_PREFIX = Pattern.compile("(?:sk|rk|tok|whsec)[_-]");

    private static final int AWS_KEY_LENGTH = 20;

    /** Mixed case tells a secret access key from a commit id. */
    private static final Pattern AWS_SECRET =
            Pattern.compile("(?<![A-Za-z0-9+/])(?=.{0,39}[A-Z])(?=.{0,39}[a-z])[A-Za-z0-9+/]{40}(?![A-Za-z0-9+/=])");

    private static final int AWS_PAIR_DISTANCE = 300;

    /** The kind of an id without its secret key, which alone grants nothing. */
    static final String KEY_ID = "an AWS access key id";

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
                                .map(it -> Match.of(it, isLoneKeyId(text, it) ? KEY_ID : "an access token or key"))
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

    private static boolean isKeyId(String token) {
        return token.startsWith("AKIA") || token.startsWith("ASIA");
    }

    private static boolean isLoneKeyId(String text, MatchResult token) {
        return isKeyId(token.group())
                && AWS_SECRET
                        .matcher(text)
                        .region(
                                Math.max(0, token.start() - AWS_PAIR_DISTANCE),
                                Math.min(text.length(), token.end() + AWS_PAIR_DISTANCE))
                        .useTransparentBounds(true)
                        .results()
                        .allMatch(it -> isPlaceholder(it.group()));
    }

    private static boolean isToken(String text, Match match) {
        String token = text.substring(match.start(), match.end());
        boolean insideWord = match.start() > 0
                && Character.isLetterOrDigit(text.charAt(match.start() - 1))
                && !text.startsWith("\\", match.start() - 2);
        if (insideWord || isPlaceholder(token) || PUBLIC.matcher(token).lookingAt()) {
            return false;
        }
        if (isKeyId(token)) {
            return token.length() == AWS_KEY_LENGTH;
        }
        return !WEAK_PREFIX.matcher(token).lookingAt() || Patterns.random(token);
    }

    /** A quote ends the URL before the at sign, and {@code oci://image:tag@sha256:…} has no login. */
    private static boolean isPassword(String text, MatchResult url) {
        return !isPlaceholder(url.group(1)) && !url.group(1).contains("\"") && !text.startsWith("sha256:", url.end());
    }
}
