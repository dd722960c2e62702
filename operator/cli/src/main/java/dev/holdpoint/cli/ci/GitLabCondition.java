package dev.holdpoint.cli.ci;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** Evaluates the {@code if} of a GitLab rule, as far as its variables are known. */
final class GitLabCondition {
    /** In this order, "and" is the minimum and "or" the maximum. */
    enum Truth {
        NO,
        MAYBE,
        YES;

        static Truth of(boolean value) {
            return value ? YES : NO;
        }

        Truth and(Truth other) {
            return compareTo(other) < 0 ? this : other;
        }

        Truth or(Truth other) {
            return compareTo(other) > 0 ? this : other;
        }
    }

    private static final Pattern TOKEN = Pattern.compile(
            "\\$\\{?\\w+}?|\"[^\"]*+\"|'[^']*+'|/(?:\\\\.|[^/\\\\])*+/[a-z]*|null|[=!][=~]|&&|\\|\\||\\S");
    private static final Set<String> COMPARISONS = Set.of("==", "!=", "=~", "!~");
    private static final int MAX_TOKENS = 500;

    private final Deque<String> tokens;
    private final Map<String, String> variables;

    private GitLabCondition(String text, Map<String, String> variables) {
        this.tokens =
                TOKEN.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(ArrayDeque::new));
        this.variables = variables;
    }

    /** @param variables empty text for one that is not set; any other variable may have any value */
    static Truth of(String text, Map<String, String> variables) {
        GitLabCondition condition = new GitLabCondition(text, variables);
        if (condition.tokens.size() > MAX_TOKENS) {
            return Truth.MAYBE;
        }
        Truth result = condition.either();
        return condition.tokens.isEmpty() ? result : Truth.MAYBE;
    }

    private Truth either() {
        Truth result = both();
        while (takes("||")) {
            result = result.or(both());
        }
        return result;
    }

    private Truth both() {
        Truth result = comparison();
        while (takes("&&")) {
            result = result.and(comparison());
        }
        return result;
    }

    private Truth comparison() {
        if (takes("(")) {
            Truth inner = either();
            return takes(")") ? inner : Truth.MAYBE;
        }
        Optional<String> left = value(next());
        if (tokens.isEmpty() || !COMPARISONS.contains(tokens.peek())) {
            return left.map(it -> Truth.of(!it.isEmpty())).orElse(Truth.MAYBE);
        }
        String operator = next();
        String right = next();
        return left.flatMap(it -> operator.endsWith("~")
                        ? matches(right, it)
                        : value(right).map(it::equals))
                .map(same -> Truth.of(same != operator.startsWith("!")))
                .orElse(Truth.MAYBE);
    }

    /** Empty unless the pattern is a valid {@code /regex/}. */
    static Optional<Boolean> matches(String pattern, String text) {
        Matcher parts = Pattern.compile("/(.*)/([a-z]*)").matcher(pattern);
        try {
            return parts.matches()
                    ? Optional.of(
                            Pattern.compile(parts.group(1), parts.group(2).contains("i") ? Pattern.CASE_INSENSITIVE : 0)
                                    .matcher(text)
                                    .find())
                    : Optional.empty();
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
    }

    private Optional<String> value(String token) {
        if (token.startsWith("$")) {
            return Optional.ofNullable(variables.get(token.replaceAll("[${}]", "")));
        }
        if (token.matches("(?s)[\"'].+")) {
            return Optional.of(token.substring(1, token.length() - 1));
        }
        return token.equals("null") ? Optional.of("") : Optional.empty();
    }

    private String next() {
        return tokens.isEmpty() ? "" : tokens.pop();
    }

    private boolean takes(String token) {
        return token.equals(tokens.peek()) && tokens.remove(token);
    }
}
