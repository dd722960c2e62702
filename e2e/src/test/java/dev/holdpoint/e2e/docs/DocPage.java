package dev.holdpoint.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A page of the documentation. Tests run the commands that stand there, so that words and test cannot part.
 *
 * @param name for messages
 */
public record DocPage(String name, String text) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```[a-z]*\\n(.*?)^ *```$");
    private static final Pattern SPAN = Pattern.compile("`([^`\\n]+)`");

    /** @param name as {@code docs/install/install.md} */
    public static DocPage of(Path root, String name) {
        return new DocPage(name, TextFile.readIfThere(root.resolve(name)).orElseThrow());
    }

    /** The one block of code that has this in it. */
    public String block(String words) {
        return only("block of code with", words, find(BLOCK, text, code -> code.contains(words)));
    }

    /** The commands of that block, without what the page shows as their answers. */
    public List<String> commands(String words) {
        return block(words)
                .lines()
                .filter(line -> line.startsWith("kubectl ") || line.startsWith("holdpoint "))
                .toList();
    }

    /** The one command within a sentence that begins so. */
    public String inSentence(String begins) {
        return only(
                "command in a sentence that begins with",
                begins,
                find(SPAN, BLOCK.matcher(text).replaceAll(""), code -> code.startsWith(begins)));
    }

    private static List<String> find(Pattern pattern, String text, Predicate<String> wanted) {
        return pattern.matcher(text)
                .results()
                .map(found -> found.group(1))
                .filter(wanted)
                .distinct()
                .toList();
    }

    private String only(String what, String words, List<String> found) {
        assertThat(found).as("%s has one %s: %s", name, what, words).hasSize(1);
        return found.getFirst();
    }
}
