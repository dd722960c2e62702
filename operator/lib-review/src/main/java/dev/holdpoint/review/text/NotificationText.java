package dev.holdpoint.review.text;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.notifications.Notification;
import dev.holdpoint.ports.notifications.NotificationTarget;
import dev.holdpoint.review.redaction.Patterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The body of a notification's request. Details come from statuses, which are redacted where they are written; strings that look
 * like credentials are masked once more here.
 */
public final class NotificationText {
    private static final int MAX_LISTED = 10;
    private static final int MAX_SECTION = 3000;
    private static final int MAX_DETAIL = 1000;

    /** Slack allows 3,000 characters in a section, which has five code spans and two links at most. */
    private static final int MAX_NAME = 320;

    private static final int MAX_SHOWN_DETAIL = 700;
    private static final Pattern LINK = Pattern.compile("https?://[A-Za-z0-9._~:/?#%=+,;-]{1,600}");

    private final Notification notification;
    private final Optional<String> console;

    private NotificationText(Notification notification, Optional<String> console) {
        this.notification = notification;
        this.console = console;
    }

    public static String of(Notification notification, NotificationTarget target) {
        NotificationText text = new NotificationText(notification, target.console());
        return switch (target.format()) {
            case SLACK -> text.slack().toString();
            case JSON -> text.json().toString();
        };
    }

    /** Only the review's redactor knows the state's secrets, so a title may leave the cluster only if the review shows it whole. */
    public static boolean showsUnmasked(String review, String title) {
        return !title.isBlank() && oneLine(review).contains(oneLine(title));
    }

    private static String oneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    private static String redacted(String text) {
        return Excerpt.marked(MarkdownText.line(oneLine(Patterns.scrub(text))), MAX_DETAIL);
    }

    private ObjectNode json() {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("version", 1)
                .put("event", notification.reason().event())
                .put("headline", notification.reason().headline());
        ArrayNode items = body.putArray("items");
        for (Notification.Item item : notification.items()) {
            ObjectNode one = items.addObject().put("id", item.id()).put("stack", item.stack());
            item.change().ifPresent(change -> one.put("change", Patterns.withoutShapes(change)));
            item.title().ifPresent(title -> one.put("title", redacted(title)));
            item.tier().ifPresent(tier -> one.put("tier", tier));
            one.put("detail", redacted(item.detail()));
            command(item).ifPresent(command -> one.put("command", command));
            link(item.url()).ifPresent(url -> one.put("url", url));
            consoleLink(item).ifPresent(url -> one.put("consoleUrl", url));
        }
        return body;
    }

    /** Slack shows the blocks, where {@code verbatim} turns off automatic links and mentions. Compatible services show the text. */
    private ObjectNode slack() {
        List<Notification.Item> items = notification.items();
        List<String> sections = new ArrayList<>();
        sections.add(
                "*" + notification.reason().headline() + "*" + (items.size() > 1 ? " (" + items.size() + ")" : ""));
        items.stream().limit(MAX_LISTED).map(this::section).forEach(sections::add);
        if (items.size() > MAX_LISTED) {
            sections.add("and " + (items.size() - MAX_LISTED) + " more"
                    + console.map(url -> " in the <" + url + "/|console>").orElse(""));
        }
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("text", String.join("\n\n", sections))
                .put("unfurl_links", false)
                .put("unfurl_media", false);
        ArrayNode blocks = body.putArray("blocks");
        sections.forEach(section -> blocks.addObject()
                .put("type", "section")
                .putObject("text")
                .put("type", "mrkdwn")
                .put("verbatim", true)
                .put("text", section));
        return body;
    }

    private String section(Notification.Item item) {
        List<String> lines = new ArrayList<>();
        lines.add((item.stack().isEmpty() ? "Settings" : "Stack " + code(item.stack(), MAX_NAME))
                + item.change()
                        .map(change -> ", change " + code(Patterns.withoutShapes(change), MAX_NAME))
                        .orElse("")
                + item.tier().map(tier -> ", tier *" + tier + "*").orElse(""));
        item.title().ifPresent(title -> lines.add(code(redacted(title), MAX_NAME)));
        lines.add(code(redacted(item.detail()), MAX_SHOWN_DETAIL));
        List<String> links = new ArrayList<>();
        link(item.url())
                .ifPresent(url -> links.add("<" + url + (item.change().isPresent() ? "|Pull request>" : "|Issue>")));
        consoleLink(item).ifPresent(url -> links.add("<" + url + "|Console>"));
        if (!links.isEmpty()) {
            lines.add(String.join(" · ", links));
        }
        String section = String.join("\n", lines);
        // A shortened command would not run, so one that does not fit is left to the pull request.
        return command(item)
                .map(command -> section + "\n```" + command + "```")
                .filter(it -> it.length() <= MAX_SECTION)
                .orElse(section);
    }

    /** None for a change whose name looks like a credential. */
    private static Optional<String> command(Notification.Item item) {
        return item.command().filter(command -> Patterns.withoutShapes(command).equals(command));
    }

    private Optional<String> consoleLink(Notification.Item item) {
        return link(console.map(root -> root
                + item.change()
                        .map(change -> "/changes/" + change)
                        .orElse(item.stack().isEmpty() ? "/" : "/stacks/" + item.stack())));
    }

    private static Optional<String> link(Optional<String> url) {
        return url.filter(LINK.asMatchPredicate());
    }

    /** Some services find mentions and URLs even in code, so a zero-width space breaks those up. */
    private static String code(String text, int most) {
        String escaped = MarkdownText.line(text)
                .replace('`', '\'')
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("@", "@\u200b")
                .replace("://", ":\u200b//");
        return "`" + Excerpt.marked(escaped, most).replaceFirst("&[a-z]*…$", "…") + "`";
    }
}
