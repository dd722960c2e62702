package dev.holdpoint.review.text;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.text.ForgeReferences;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The comment on a pull request that edits settings. All lists may contain text of its author.
 *
 * @param values the lines of the difference
 * @param waits whether it comes into force only a day after the merge
 */
public record SettingsNotice(
        List<String> changes,
        List<String> looser,
        List<String> values,
        List<String> problems,
        List<String> missing,
        boolean waits) {
    private static final String MARKER = "<!-- holdpoint:settings -->\n";
    private static final int MAX_ITEMS = 20;
    private static final int MAX_ITEM = 400;
    private static final int MAX_VALUES = 12_000;

    /** The title of the pull request for a commit with this subject. */
    public static String title(String subject) {
        return ForgeReferences.disarm(Excerpt.marked(MarkdownText.line(subject), MAX_ITEM / 2));
    }

    /**
     * The whole comment.
     *
     * @param automatic whether Holdpoint merges
     * @param obstacle why the forge has refused that; may be empty
     * @param rules the base branch's unmet rules
     */
    public String text(long number, boolean automatic, String obstacle, List<String> rules) {
        if (!problems.isEmpty()) {
            return MARKER + list("These settings cannot come into force", problems)
                    + "The settings in force stay as they are.\n";
        }
        String merge = (automatic ? "Holdpoint merges this pull request" : "A person merges this pull request")
                + (missing.isEmpty() ? "." : " once it is signed.")
                + (rules.isEmpty()
                        ? ""
                        : " It must also meet the branch rules. Unmet at its last update: "
                                + MarkdownText.words(String.join("; ", rules), MAX_ITEM) + ".")
                + (obstacle.isEmpty()
                        ? ""
                        : " The forge refuses that for now: " + MarkdownText.words(obstacle, MAX_ITEM));
        if (changes.isEmpty()) {
            return MARKER + "**No setting in force changes**, so nobody needs to sign. " + merge + "\n";
        }
        return MARKER + list("Settings", changes) + list("May allow more than before", looser)
                + "<details><summary>Changed values</summary>\n\n"
                + MarkdownText.fence(
                        "diff",
                        Excerpt.marked(
                                values.stream().map(MarkdownText::line).collect(Collectors.joining("\n")), MAX_VALUES))
                + "\n</details>\n\n"
                + (missing.isEmpty()
                        ? "**Signed.** "
                        : "**" + MarkdownText.words(String.join("; ", missing), MAX_ITEM)
                                + ".** Clicking Approve is no signature. Each signer runs this in a clone:\n\n"
                                + MarkdownText.command("holdpoint settings approve " + number) + "\n")
                + merge
                + (waits
                        ? " It weakens the protection of production data, so it comes into force **24 hours after the merge**, unless it is reverted."
                        : "")
                + "\n";
    }

    private static String list(String heading, List<String> items) {
        return items.isEmpty()
                ? ""
                : "**" + heading + "**\n\n"
                        + items.stream()
                                .limit(MAX_ITEMS)
                                .map(it -> "- " + MarkdownText.words(it.replace("`", ""), MAX_ITEM) + "\n")
                                .collect(Collectors.joining())
                        + (items.size() > MAX_ITEMS ? "- and " + (items.size() - MAX_ITEMS) + " more\n" : "") + "\n";
    }
}
