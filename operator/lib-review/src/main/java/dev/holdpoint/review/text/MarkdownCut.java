package dev.holdpoint.review.text;

/** Shortens a review from its end, where the least risky sections are, without leaving a code fence or a details element open. */
final class MarkdownCut {
    private MarkdownCut() {}

    /** The text if it fits; otherwise its first lines, followed by the notice. */
    static String fit(String markdown, int limit, String notice) {
        if (markdown.length() <= limit) {
            return markdown;
        }
        StringBuilder kept = new StringBuilder();
        Nesting nesting = new Nesting("", 0);
        for (String line : markdown.split("\n", -1)) {
            Nesting next = nesting.after(line);
            if (kept.length() + line.length() + 1 + next.closing().length() + notice.length() + 2 > limit) {
                break;
            }
            kept.append(line).append('\n');
            nesting = next;
        }
        return kept + nesting.closing() + "\n" + notice + "\n";
    }

    /** @param fence the backticks of the open fence; empty outside of one */
    private record Nesting(String fence, int details) {
        Nesting after(String indented) {
            String line = indented.stripLeading();
            if (!fence.isEmpty()) {
                return line.startsWith(fence) && line.matches("`+") ? new Nesting("", details) : this;
            }
            if (line.startsWith("```")) {
                return new Nesting(line.replaceFirst("[^`].*", ""), details);
            }
            return line.startsWith("<details")
                    ? new Nesting("", details + 1)
                    : line.startsWith("</details>") ? new Nesting("", Math.max(0, details - 1)) : this;
        }

        String closing() {
            return (fence.isEmpty() ? "" : fence + "\n") + "\n</details>\n".repeat(details);
        }
    }
}
