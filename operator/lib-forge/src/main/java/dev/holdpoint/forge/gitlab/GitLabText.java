package dev.holdpoint.forge.gitlab;

import java.util.regex.Pattern;

/**
 * Keeps GitLab from acting on the text that Holdpoint sends. GitLab runs a line such as {@code /approve} as a quick action of the
 * sender, and closes the issue after "closes #1" in a description, even inside a code block. A zero-width space stops both. Code
 * blocks get no exception for quick actions either, because GitLab's releases differ in what they take for one.
 */
final class GitLabText {
    private static final String SEPARATOR = "\u200B";

    static final GitLabText QUICK_ACTIONS = new GitLabText("^", "/");

    static final GitLabText CLOSING_WORDS = new GitLabText(
            "\\b(?:clos(?:e[sd]?|ing)|fix(?:e[sd]|ing)?|resolv(?:e[sd]?|ing)|implement(?:s|ed|ing)?)",
            ":? ++(?:issues? ++)?(?:https?://|GL-|\\[issue:|[-\\w./]{0,255}+#)");

    private final Pattern plain;
    private final Pattern escaped;

    /** The separator goes between two patterns. Separators that are there already get one more, so every text can be restored. */
    private GitLabText(String before, String after) {
        int flags = Pattern.MULTILINE | Pattern.UNIX_LINES | Pattern.CASE_INSENSITIVE;
        String rest = "(?=" + SEPARATOR + "*+" + after + ")";
        plain = Pattern.compile("(" + before + ")" + rest, flags);
        escaped = Pattern.compile("(" + before + ")" + SEPARATOR + rest, flags);
    }

    /** GitLab drops carriage returns before it looks for quick actions, so one must not hide the start of a line here. */
    String escape(String text) {
        return plain.matcher(text.replace("\r", "")).replaceAll("$1" + SEPARATOR);
    }

    /** The text as it was before {@link #escape}. */
    String unescape(String text) {
        return escaped.matcher(text).replaceAll("$1");
    }
}
