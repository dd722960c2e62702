package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The known parts of a string, used to narrow a computed path to the files that it can name. A pattern only decides which
 * files count as inputs of unchanged code. It never lets a new read run.
 *
 * @param text literal characters, with a wildcard for each unknown part
 */
record PathPattern(String text) {
    /** Any text, including {@code ../}. */
    static final PathPattern ANY = new PathPattern("*");

    /** A relative path that stays in its folder, such as a result of {@code fileset}. */
    static final PathPattern BELOW = new PathPattern("?");

    private static final int MAX_LENGTH = 1024;

    /** The engines normalize some characters, so these count as unknown. */
    private static final Pattern UNUSUAL = Pattern.compile("[^\\w./@+= -]+");

    private static final Pattern NAME = Pattern.compile("[\\w?]([\\w?./-]*[\\w?])?");

    PathPattern {
        text = text.length() > MAX_LENGTH ? "*" : text;
    }

    static PathPattern literal(String text) {
        return text.length() > MAX_LENGTH
                ? ANY
                : new PathPattern(UNUSUAL.matcher(text).replaceAll("*"));
    }

    /** The results of a glob that stays in its folder. */
    static PathPattern glob(String glob) {
        String end = glob.replaceFirst("(?s)^.*[^A-Za-z0-9_.-]", "");
        return end.endsWith(".") ? BELOW : BELOW.then(literal(end));
    }

    /** A pattern that covers all of these. */
    static PathPattern anyOf(List<PathPattern> options) {
        if (options.stream().distinct().count() == 1) {
            return options.getFirst();
        }
        return !options.isEmpty()
                        && options.stream().allMatch(it -> NAME.matcher(it.text).matches() && !it.text.contains(".."))
                ? BELOW
                : ANY;
    }

    PathPattern then(PathPattern next) {
        return new PathPattern(text + next.text);
    }

    boolean isLiteral() {
        return !text.contains("*") && !text.contains("?");
    }

    /** Whether a file of the repository may be at or below this path, which starts at the root module's folder. */
    Predicate<RepoPath> contains(String root) {
        int wildcard = text.indexOf('?');
        String start = wildcard < 0 ? text : text.substring(0, text.lastIndexOf('/', wildcard) + 1);
        boolean leaves = text.contains("*") || text.startsWith("/") || text.indexOf("..", start.length()) >= 0;
        String folder = leaves ? "" : ModuleSources.resolve(root, start).orElse("");
        return file -> RepoPath.isWithin(file.text(), folder);
    }

    /** Whether this path may name a file of the repository. A path that leaves its folder still keeps its literal end. */
    Predicate<RepoPath> names(String root) {
        String end = text.replaceFirst("^.*[*?/]", "");
        return contains(root).and(file -> end.endsWith(".") || file.text().endsWith(end));
    }
}
