package dev.holdpoint.console.page;

import dev.holdpoint.console.data.ChangeRow;
import dev.holdpoint.console.data.RequesterNames;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A change as a line of a list, or as the head of its page. */
record ChangeItem(
        ChangeRow row,
        String href,
        String stackHref,
        Badge phase,
        Badge tier,
        List<Badge> effects,
        String requester,
        String pullRequest,
        ShownTime created) {
    static final Comparator<ChangeRow> NEWEST_FIRST = Comparator.comparing(ChangeRow::created)
            .reversed()
            .thenComparing(ChangeRow::name)
            .thenComparing(ChangeRow::namespace);

    static ChangeItem of(ChangeRow row, RequesterNames names, Instant now) {
        return new ChangeItem(
                row,
                PageLinks.change(row.id()),
                PageLinks.stack(row.stack()),
                Badge.phase(row),
                Badge.tier(row.tier()),
                Stream.of(row.summary().split(" "))
                        .filter(it -> !it.isEmpty())
                        .map(ChangeItem::effect)
                        .toList(),
                names.of(row),
                PageLinks.external(row.pullRequest()),
                ShownTime.of(row.created(), now));
    }

    /** Colours one part of a summary such as "+1 ~2 -0". */
    private static Badge effect(String part) {
        if (!part.matches(".[1-9][0-9]*")) {
            return Badge.plain(part);
        }
        return switch (part.charAt(0)) {
            case '+' -> Badge.good(part);
            case '-' -> Badge.bad(part);
            default -> Badge.warn(part);
        };
    }
}
