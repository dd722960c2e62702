package dev.holdpoint.review.redaction;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Detects secrets that nobody marked, by their attribute's name, their format, or how random they look. */
public final class Patterns {
    private static final Pattern SECRET_NAME = Pattern.compile(
            "(?is).*(passw(or)?d|passwd|passphrase|(?<!by|com)pass(?=_|$)|pwd|secret|token|private_?key|credential|api_?key|access_?key|auth_?key"
                    + "|signing_?key|encryption_?key|conn(ection)?_?string|user_?data|dsn$).*");
    private static final Pattern HARMLESS_NAME = Pattern.compile(
            "(?is).*(_arns?|_ids?|_names?|_ttl|_version|_versions|_type|_window.*|_days|_enabled|_required|_validity.*|_replace_on_change)$");

    /** Half of a login, though it is called an id; elsewhere a secret's id is its name. */
    private static final Pattern SECRET_ID = Pattern.compile("(.*_)?SECRET_ID|(?i:.*(vault|role)_secret_id)");

    /** The word {@code secret}, but not in an action of Secrets Manager or in the ARN of a secret. */
    private static final String NOT_OF_AWS = "secret(?<!:secretsmanager:[a-z0-9*-]{0,30}:[0-9*]{0,12}:secret)"
            + "(?!(?<=arn:aws:secret)smanager:"
            + "|smanager:(?:\\*|(?:batchget|get|put|list|describe|create|delete|update|rotate|restore)(?:\\*|secret|resource)))";

    /**
     * Group 1, where there is one, is the part to mask; else all of it. Whoever writes a plan chooses the text: what a part has
     * taken it does not give back ({@code ++}), and none begins again inside of what an earlier try has walked through.
     */
    private static final List<Shape> TOKENS = List.of(
            new Shape("akia asia aroa aida", "(?:AKIA|ASIA|AROA|AIDA)[0-9A-Z]{12,}"),
            new Shape(
                    "gho_ ghp_ ghs_ ghu_ ghr_ github_pat_", "gh[opsur]_[A-Za-z0-9]{20,}|github_pat_[A-Za-z0-9_]{20,}"),
            new Shape("glpat-", "glpat-[A-Za-z0-9_-]{16,}"),
            new Shape("xox", "xox[abposr]-[A-Za-z0-9-]{10,}"),
            new Shape(
                    "k_ k- whsec",
                    "(?<![A-Za-z0-9])(?:sk|pk|rk|tok|whsec)[_-](?:live|test|proj|ant)?[_-]?[A-Za-z0-9_-]{12,}"),
            new Shape("aiza", "AIza[0-9A-Za-z_-]{30,}"),
            new Shape(
                    "eyj",
                    "(?<![A-Za-z0-9_-])(?>[A-Za-z0-9_-]*?(?=eyJ))"
                            + "(eyJ[A-Za-z0-9_-]{10,}+\\.[A-Za-z0-9_-]{5,}+(?:\\.[A-Za-z0-9_-]*+)?)"));

    static final String KEY_HEADER = "-----BEGIN [A-Z ]*PRIVATE KEY-----";
    static final Pattern URL_PASSWORD = Pattern.compile("://[^/\\s:@]*:([^/\\s@]+)@");

    private static final List<Shape> SHAPES = Stream.concat(
                    TOKENS.stream(),
                    Stream.of(
                            new Shape("-----begin", KEY_HEADER + "[\\s\\S]*"),
                            new Shape(List.of("://"), URL_PASSWORD),
                            new Shape(
                                    "pass pwd secret token key credential",
                                    "(?i)(?:password|passwd|passphrase|(?<!by|com)pass(?![a-z])|pwd|" + NOT_OF_AWS
                                            + "|token|api[_-]?key|access[_-]?key|credential)[A-Za-z0-9_-]{0,64}"
                                            + "[\"']?\\s*+[=:]\\s*+[\"']?([^\\s\"',;&}]{3,})"),
                            new Shape(
                                    "authorization",
                                    "(?i)authorization[\"']?\\s*+[:=]\\s*+[\"']?\\s*+((?:(?:bearer|basic)\\s++)?[^\\s\"']{3,})")))
            .toList();

    /** @param clues in lower case; every match contains one, and they are much cheaper to search for than the pattern */
    private record Shape(List<String> clues, Pattern pattern) {
        Shape(String clues, String pattern) {
            this(List.of(clues.split(" ")), Pattern.compile(pattern));
        }

        boolean mayBeIn(String lowerCase) {
            for (String clue : clues) {
                if (lowerCase.contains(clue)) {
                    return true;
                }
            }
            return false;
        }
    }

    private static final int SHORTEST_WORD = 20;
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9+/=_-]{" + SHORTEST_WORD + ",}");
    private static final Pattern IMAGE_DIGEST = Pattern.compile("@sha256:[0-9a-f]{64}");
    /** Names that AWS gives to things of its own; random, but no secret. */
    private static final Pattern CLOUD_ID = Pattern.compile(
            "(?:acl|ami|eipalloc|eni|i|igw|lt|nat|rtb|sg|snap|subnet|tgw|vol|vpc|vpce)" + "-[0-9a-f]{8,17}"
                    + "|(?:targetgroup|(?:loadbalancer|listener|listener-rule)/(?:app|net|gwy))/[A-Za-z0-9-]{1,32}(?:/[0-9a-f]{16}){1,3}");

    /** The end of a name that a provider generates from a prefix: a time to a tenth of a millisecond, and a counter. */
    private static final Pattern GENERATED_SUFFIX = Pattern.compile(
            "20\\d\\d(?:0[1-9]|1[0-2])[0-3]\\d[0-2]\\d[0-5]\\d[0-5]\\d{5}0000[0-9a-f]{4}(?![A-Za-z0-9])");

    /** An image that is tagged with a Git commit. */
    private static final Pattern IMAGE_OF_COMMIT =
            Pattern.compile("[a-z0-9.-]++(?::\\d++)?/[a-z0-9._/-]++:(?:[a-z0-9.]{1,15}+-)?[0-9a-f]{40}");

    private static final double RANDOM = 3.6;

    private Patterns() {}

    /** Whether a place of this name holds a secret, whatever stands there. */
    public static boolean secretName(String name) {
        return SECRET_NAME.matcher(name).matches()
                && (!HARMLESS_NAME.matcher(name).matches()
                        || SECRET_ID.matcher(name).matches());
    }

    /** The matches of token formats. */
    static Stream<MatchResult> tokens(String text) {
        String lowerCase = lowerCase(text);
        return TOKENS.stream()
                .filter(shape -> shape.mayBeIn(lowerCase))
                .flatMap(shape -> shape.pattern().matcher(text).results());
    }

    /** The text without what looks like a secret. */
    public static String scrub(String text) {
        return scrub(text, word -> false);
    }

    /** @param isPublic words that stay although they look random */
    static String scrub(String text, Predicate<String> isPublic) {
        String rest = withoutShapes(text);
        return IMAGE_OF_COMMIT.matcher(text).matches() ? rest : randomWords(rest, isPublic);
    }

    /** The text without what has the shape of a credential; what is only random stays, as in names that people chose. */
    public static String withoutShapes(String text) {
        String out = text;
        String lowerCase = lowerCase(text);
        for (Shape shape : SHAPES) {
            if (!shape.mayBeIn(lowerCase)) {
                continue;
            }
            Matcher matcher = shape.pattern().matcher(out);
            StringBuilder next = new StringBuilder();
            while (matcher.find()) {
                String found = matcher.group();
                String part = matcher.groupCount() > 0 ? matcher.group(1) : found;
                boolean masked = part.contains(Taint.MASK.substring(1, Taint.MASK.length() - 1));
                matcher.appendReplacement(
                        next, Matcher.quoteReplacement(masked ? found : found.replace(part, Taint.MASK)));
            }
            matcher.appendTail(next);
            out = next.toString();
            lowerCase = lowerCase(out);
        }
        return out;
    }

    /** Of ASCII letters only, as the patterns have it. {@code toLowerCase} takes quadratic time for some other letters. */
    private static String lowerCase(String text) {
        char[] letters = text.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= 'A' && letters[i] <= 'Z') {
                letters[i] = (char) (letters[i] + 'a' - 'A');
            }
        }
        return new String(letters);
    }

    private static String randomWords(String text, Predicate<String> isPublic) {
        if (!hasLongWord(text)) {
            return text;
        }
        Matcher matcher = WORD.matcher(text);
        StringBuilder out = new StringBuilder();
        while (matcher.find()) {
            int digest = matcher.start() - "@sha256:".length();
            boolean image = digest >= 0
                    && IMAGE_DIGEST
                            .matcher(text.substring(digest, Math.min(text.length(), digest + 8 + 64)))
                            .matches();
            matcher.appendReplacement(
                    out,
                    Matcher.quoteReplacement(
                            image || !random(matcher.group()) || isPublic.test(matcher.group())
                                    ? matcher.group()
                                    : "(masked)"));
        }
        matcher.appendTail(out);
        return out.toString();
    }

    /** Whether {@link #WORD} may match. The pattern would walk through each short word once for each of its letters. */
    private static boolean hasLongWord(String text) {
        int run = 0;
        for (int i = 0; i < text.length() && run < SHORTEST_WORD; i++) {
            run = text.charAt(i) == ' ' || text.charAt(i) == '.' ? 0 : run + 1;
        }
        return run == SHORTEST_WORD;
    }

    /** Letters and digits mixed, and hardly any character more frequent than another. */
    static boolean random(String whole) {
        String word = GENERATED_SUFFIX.matcher(whole).replaceAll("");
        boolean digits = word.chars().anyMatch(c -> c >= '0' && c <= '9');
        boolean letters = word.toLowerCase(Locale.ROOT).chars().anyMatch(c -> c >= 'a' && c <= 'z');
        return isHex(word)
                || (!CLOUD_ID.matcher(word).matches()
                        && digits
                        && letters
                        && longestRun(word) >= 16
                        && entropy(word) > RANDOM);
    }

    /** Whether a word has the shape of a key in hexadecimal. */
    static boolean isHex(String word) {
        return word.length() >= 32 && word.chars().allMatch(HexFormat::isHexDigit);
    }

    /** The longest piece between the joints that names have. */
    private static int longestRun(String word) {
        int longest = 0;
        for (String piece : word.split("[-_/]")) {
            longest = Math.max(longest, piece.length());
        }
        return longest;
    }

    private static double entropy(String word) {
        int[] count = new int[128];
        word.chars().filter(c -> c < 128).forEach(c -> count[c]++);
        double bits = 0;
        for (int n : count) {
            if (n > 0) {
                double share = n / (double) word.length();
                bits -= share * Math.log(share) / Math.log(2);
            }
        }
        return bits;
    }
}
