package dev.holdpoint.review.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Markdown list in which one sentence may be about many resources. Addresses that do not fit beside their sentence follow at
 * the end of the list, so that they push out no other sentence.
 */
final class ItemList {
    /** Characters of the addresses in one item. */
    private static final int LONGEST = 3_000;

    /** @param name the short form, for a page that has no room for the line */
    private record Item(Supplier<String> line, String name) {}

    private final List<Item> items = new ArrayList<>();
    private final List<Item> continued = new ArrayList<>();

    /** An item about one place, or about none. */
    void add(Supplier<String> line, String name) {
        items.add(new Item(() -> "- " + line.get() + "\n", "- " + name + "\n"));
    }

    /**
     * An item about several places.
     *
     * @param labels for each address, with anything else that names it
     * @param rule ends the short form
     */
    void add(String noun, List<String> addresses, List<String> labels, Supplier<String> sentence, String rule) {
        int named = fitting(addresses);
        String more = named < addresses.size() ? " and " + (addresses.size() - named) + " more below" : "";
        add(
                () -> "**Each of " + addresses.size() + " " + noun + "**: " + sentence.get() + "\n  - "
                        + String.join(", ", labels.subList(0, named)) + more,
                codes(addresses.subList(0, named)) + rule);
        List<String> rest = addresses.subList(named, addresses.size());
        while (!rest.isEmpty()) {
            int count = fitting(rest);
            String line =
                    "- As for " + MarkdownText.code(addresses.getFirst()) + ": " + codes(rest.subList(0, count)) + "\n";
            continued.add(new Item(() -> line, line));
            rest = rest.subList(count, rest.size());
        }
    }

    /** How many of these addresses one item names. */
    static int fitting(List<String> addresses) {
        int count = 0;
        int length = 0;
        while (count < addresses.size() && length < LONGEST) {
            length += addresses.get(count++).length() + "``, ".length();
        }
        return count;
    }

    private static String codes(List<String> addresses) {
        return addresses.stream().map(MarkdownText::code).collect(Collectors.joining(", "));
    }

    List<String> lines() {
        return new LazyLines<>(all(), item -> item.line().get());
    }

    List<String> names() {
        return all().stream().map(Item::name).toList();
    }

    /** The lines without the addresses that do not fit. */
    String withoutContinued() {
        return items.stream().map(item -> item.line().get()).collect(Collectors.joining());
    }

    private List<Item> all() {
        return Stream.concat(items.stream(), continued.stream()).toList();
    }
}
