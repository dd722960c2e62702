package dev.holdpoint.review.text;

import java.util.List;

/** Builds a page of limited length. Sections are truncated line by line, always with a count of the omitted items. */
final class LimitedPage {
    /** Kept free in each section for saying how many were left out. */
    private static final int COUNTS = 120;

    private static final String SHOWN = " shown**; `plan.json` lists every resource.\n";

    private final StringBuilder text = new StringBuilder();
    private final int limit;

    /** @param limit characters of the whole page */
    LimitedPage(int limit) {
        this.limit = limit;
    }

    int left() {
        return limit - text.length();
    }

    LimitedPage add(String block) {
        text.append(block);
        return this;
    }

    /** Items until this section's share or the page is full; then "N of M shown". */
    LimitedPage items(List<String> items, int share, String what) {
        return items(items, List.of(), share, share, what);
    }

    /**
     * The same; of items that have no room their headline is shown, so that many words about one resource hide no other.
     *
     * @param headlines one line for each item, or none
     * @param words characters for whole items
     * @param share characters for them and the headlines of the rest
     */
    LimitedPage items(List<String> items, List<String> headlines, int words, int share, String what) {
        int room = Math.min(share, left()) - COUNTS;
        int ahead = headlines.stream().mapToInt(String::length).sum();
        int end = text.length() + room;
        int full = text.length() + Math.min(words - COUNTS, room);
        int shown = 0;
        for (String item : items) {
            ahead -= headlines.isEmpty() ? 0 : headlines.get(shown).length();
            int after = text.length() + item.length();
            // More headlines than there is room for must not leave every item without its text.
            if (after > full || after + (ahead <= room ? ahead : room / 2) > end) {
                break;
            }
            text.append(item);
            shown++;
        }
        if (shown < items.size()) {
            text.append(shownOf(shown, items.size(), what)).append(headlines.isEmpty() ? "" : "\n");
            headlines(headlines.subList(Math.min(shown, headlines.size()), headlines.size()), end);
        }
        return this;
    }

    static String shownOf(int shown, int all, String what) {
        return "\n**" + shown + " of " + all + " " + what + SHOWN;
    }

    /** Whether a text has a line of {@link #shownOf}. */
    static boolean isCut(String text) {
        return text.contains(SHOWN);
    }

    /** A remark as a quote of its own. */
    static String note(String remark) {
        return "\n> Note: " + sentence(remark) + "\n";
    }

    static String sentence(String remark) {
        return MarkdownText.words(remark, 700) + (remark.endsWith(".") ? "" : ".");
    }

    /** A collapsed block; the body starts and ends with a line break. */
    static String details(String summary, String body) {
        return detailsStart(summary) + body + "\n</details>\n";
    }

    static String detailsStart(String summary) {
        return "\n<details><summary>" + summary + "</summary>\n";
    }

    private void headlines(List<String> lines, int end) {
        int named = 0;
        while (named < lines.size() && text.length() + lines.get(named).length() <= end) {
            text.append(lines.get(named++));
        }
        if (named < lines.size()) {
            text.append("- and ").append(lines.size() - named).append(" more\n");
        }
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
