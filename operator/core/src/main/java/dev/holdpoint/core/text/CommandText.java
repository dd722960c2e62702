package dev.holdpoint.core.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The commands that messages ask people to run. Each is complete, and stays on one line wherever it is shown. */
public final class CommandText {
    private static final int PLAN_DIGITS = 32;

    /** A requester chooses instance keys. These characters reach a shell unchanged through Markdown and single quotes. */
    private static final Pattern PASTEABLE_ADDRESS = Pattern.compile("\\w[\\p{L}\\p{N}_.\\[\\]\"/:@+=,* -]{0,299}");

    /** A word, or a command between backticks with its punctuation. */
    private static final Pattern UNBREAKABLE =
            Pattern.compile(" *+(?:`(?:/?holdpoint|kubectl|git|helm|terraform|tofu|ssh-keygen) [^`]*+`|[^ ])++");

    private CommandText() {}

    /** @param changes namespace/name, several with spaces between them, or a pull request's number */
    public static String approve(String changes, String digest) {
        return "holdpoint approve " + changes + " --plan "
                + digest.substring(0, Math.min(PLAN_DIGITS, digest.length()));
    }

    /** @param change namespace/name */
    public static String allow(String change, String commit) {
        return "holdpoint allow " + change + " --commit " + commit;
    }

    /** @param stack a name, or {@code *} for all */
    public static String resume(String stack) {
        return stack.equals("*") ? "holdpoint resume" : "holdpoint resume " + stack;
    }

    /** @param change namespace/name */
    public static String kill(String change) {
        return "holdpoint stop " + change + " --kill";
    }

    /** Empty if the address cannot be shown so that it is safe to paste. */
    public static Optional<String> lift(String guard, String address) {
        return Optional.of(address)
                .filter(PASTEABLE_ADDRESS.asMatchPredicate())
                .map(it -> it.matches("[\\w.-]+") ? it : "'" + it + "'")
                .map(word -> "holdpoint guard lift " + guard + " " + word);
    }

    /** Breaks one line at spaces, but never inside a command between backticks. */
    public static List<String> wrap(String text, int width) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        Matcher words = UNBREAKABLE.matcher(text.stripTrailing());
        while (words.find()) {
            String word = words.group();
            if (!line.isEmpty() && line.length() + word.length() > width) {
                lines.add(line.toString());
                line.setLength(0);
                word = word.stripLeading();
            }
            line.append(word);
        }
        lines.add(line.toString());
        return lines;
    }

    /** The command with which a requester hands a draft to reviewers. */
    public static String ready(String change) {
        return "holdpoint ready " + change;
    }
}
