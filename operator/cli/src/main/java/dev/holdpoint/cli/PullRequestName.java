package dev.holdpoint.cli;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A pull request as people name it: {@code 7}, {@code #7}, {@code !7} or the URL of one of its pages.
 *
 * @param repository {@code HOST/PATH} in lower case; empty unless a URL was given
 */
public record PullRequestName(long number, Optional<String> repository) {
    private static final String NUMBER = "([1-9][0-9]{0,17})";
    private static final Pattern SHORT = Pattern.compile("[#!]?" + NUMBER);
    private static final String REPOSITORY = "(?i)(?:https?://)?(?:[^/@]*@)?([-\\w.:]+/[-\\w.~]+/[-\\w.~/]+?)";
    private static final String PAGE = NUMBER + "(?:\\.diff|\\.patch)?(?:[/?#].*)?";
    private static final Pattern GITLAB = Pattern.compile(REPOSITORY + "/-/merge_requests/" + PAGE);
    private static final Pattern OTHERS = Pattern.compile(REPOSITORY + "/(?:pulls?|merge_requests)/" + PAGE);

    /**
     * Empty if the text may be a change's name instead.
     *
     * @throws UserError for the URL of anything else
     */
    public static Optional<PullRequestName> parse(String given) {
        String text = given.strip();
        Matcher number = SHORT.matcher(text);
        if (number.matches()) {
            return Optional.of(new PullRequestName(Long.parseLong(number.group(1)), Optional.empty()));
        }
        Optional<PullRequestName> found = ofUrl(text);
        if (found.isEmpty() && text.contains("://")) {
            // The URL is not repeated, because it may contain a token.
            throw UserError.badInput(
                    "this URL is not that of a pull request; expected one with /pull/NUMBER, /pulls/NUMBER or /-/merge_requests/NUMBER");
        }
        return found;
    }

    static Optional<PullRequestName> ofUrl(String url) {
        return Stream.of(GITLAB, OTHERS)
                .map(form -> form.matcher(url))
                .filter(Matcher::matches)
                .findFirst()
                .map(parts ->
                        new PullRequestName(Long.parseLong(parts.group(2)), Optional.of(normalized(parts.group(1)))));
    }

    /** The form of {@link #repository}, for a host and a path. */
    public static String normalized(String address) {
        return address.toLowerCase(Locale.ROOT)
                .replaceFirst("^(?:www\\.)?([^/]*?)(?::443)?/", "$1/")
                .replaceAll("/+", "/")
                .replaceFirst("(\\.git)?/?$", "");
    }

    /** A change may be named like a number. Such a name takes precedence over the pull request. */
    public static boolean mayBeChangeName(String text) {
        return text.matches("[0-9]+");
    }

    @Override
    public String toString() {
        return "pull request " + number;
    }
}
