package dev.holdpoint.settings.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.holdpoint.settings.YamlDocuments;
import dev.holdpoint.settings.edit.YamlLayout.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Makes a YAML text have other values. Only the fields and items that differ are written, so layout and comments stay, except for a comment
 * at the end of a removed line.
 */
final class YamlEditor {
    private final YamlLayout layout;
    private final boolean asJson;
    private final List<Splice> splices = new ArrayList<>();

    private record Splice(int from, int to, String text) {}

    private YamlEditor(YamlLayout layout, boolean asJson) {
        this.layout = layout;
        this.asJson = asJson;
    }

    /**
     * Returns a text that was read again and has exactly the wanted values; empty if there is none.
     *
     * @param wanted one object for each that {@link YamlDocuments} finds in the text
     */
    static Optional<String> edit(String text, List<JsonNode> wanted) {
        String newline = text.contains("\r\n") ? "\r\n" : "\n";
        String lines = text.replaceAll("\r+\n|\r", "\n");
        String whole = lines.endsWith("\n") ? lines : lines + "\n";
        YamlLayout layout;
        try {
            layout = new YamlLayout(whole);
        } catch (YAMLException e) {
            return Optional.empty();
        }
        // A new block of text would swallow a deeply indented comment below it. JSON strings cannot.
        return Stream.of(false, true)
                .map(asJson ->
                        new YamlEditor(layout, asJson).apply(whole, wanted).replace("\n", newline))
                .filter(edited -> YamlDocuments.read(edited).ok().equals(Optional.of(wanted)))
                .findFirst();
    }

    private String apply(String text, List<JsonNode> wanted) {
        List<JsonNode> old = YamlDocuments.read(text).orThrow();
        for (int i = 0; i < old.size(); i++) {
            editEntries(layout.documents.get(i), old.get(i), wanted.get(i));
        }
        splices.sort(Comparator.comparingInt(Splice::from).thenComparingInt(Splice::to));
        StringBuilder edited = new StringBuilder(text);
        splices.reversed().forEach(it -> edited.replace(it.from(), it.to(), it.text()));
        return edited.toString();
    }

    /** Returns false, and edits nothing, if no entry of the old value remains. */
    private boolean editEntries(Node node, JsonNode old, JsonNode now) {
        List<EntryMatch> matches = EntryMatch.between(old, now);
        List<Integer> kept = matches.stream()
                .filter(EntryMatch::isKept)
                .map(EntryMatch::position)
                .sorted()
                .toList();
        if (kept.isEmpty()) {
            return false;
        }
        boolean flow = YamlLayout.isFlow(node);
        List<Entry> entries = layout.entries(node);
        Entry previous = null;
        for (EntryMatch match : matches) {
            if (match.isKept()) {
                previous = entries.get(match.position());
                if (!match.in(old).equals(match.value())
                        && !editEntries(previous.value(), match.in(old), match.value())) {
                    replace(previous, match, flow);
                }
            } else if (previous == null) {
                insertBefore(entries.get(kept.getFirst()), match, flow);
            } else {
                insertAfter(previous, match, flow);
            }
        }
        for (int i = 0; i < entries.size(); i++) {
            if (kept.contains(i)) {
                continue;
            }
            if (!flow) {
                removeLines(entries.get(i));
            } else if (i < kept.getLast()) {
                replaceInFlow(entries.get(i).start(), entries.get(i + 1).start(), "");
            } else {
                replaceInFlow(entries.get(i - 1).end(), entries.get(i).end(), "");
            }
        }
        return true;
    }

    private void insertBefore(Entry next, EntryMatch added, boolean flow) {
        int at = next.start();
        if (flow || !layout.startsLine(at)) {
            insert(at, flow ? json(added) + ", " : block(added, at) + layout.below(at));
            return;
        }
        // The comments above an entry belong to it.
        int above = layout.lineStart(at);
        for (MatchResult comment : layout.comments(0, above).reversed()) {
            if (comment.end() + 1 == above && layout.startsLine(comment.start())) {
                above = layout.lineStart(comment.start());
            }
        }
        insert(above, layout.below(at).substring(1) + block(added, at) + "\n");
    }

    private void insertAfter(Entry previous, EntryMatch added, boolean flow) {
        if (flow) {
            insert(previous.end(), ", " + json(added));
        } else {
            insert(layout.lineEnd(previous.end()), layout.below(previous.start()) + block(added, previous.start()));
        }
    }

    private void insert(int at, String text) {
        splices.add(new Splice(at, at, text));
    }

    private void replace(Entry entry, EntryMatch match, boolean flow) {
        if (flow) {
            int value = YamlLayout.start(entry.value());
            replaceInFlow(
                    value == entry.end() ? entry.start() : value,
                    entry.end(),
                    value == entry.end() ? json(match) : match.value().toString());
            return;
        }
        StringBuilder text = new StringBuilder(block(match, entry.start()));
        int end = layout.lineEnd(entry.end());
        for (MatchResult comment : layout.comments(entry.start(), end)) {
            if (comment.start() < layout.lineEnd(entry.start())) {
                text.insert((text + "\n").indexOf('\n'), " " + comment.group());
            } else if (layout.startsLine(comment.start())) {
                text.append(layout.below(entry.start())).append(comment.group());
            }
        }
        splices.add(new Splice(entry.start(), end, text.toString()));
    }

    private void replaceInFlow(int from, int to, String text) {
        splices.add(new Splice(
                from,
                to,
                text
                        + layout.comments(from, to).stream()
                                .map(it -> " " + it.group() + layout.below(to))
                                .collect(Collectors.joining())));
    }

    private void removeLines(Entry entry) {
        String comments = layout.comments(entry.start(), entry.end()).stream()
                        .filter(it -> layout.startsLine(it.start()))
                        .map(it -> layout.below(entry.start()) + it.group())
                        .collect(Collectors.joining())
                + "\n";
        int end = layout.lineEnd(entry.end()) + 1;
        splices.add(
                layout.startsLine(entry.start())
                        ? new Splice(layout.lineStart(entry.start()), end, comments.substring(1))
                        : new Splice(entry.start(), end, comments));
    }

    /** An entry in the column of this position, without a final line break. */
    private String block(EntryMatch entry, int at) {
        if (asJson) {
            return (entry.name().isEmpty() ? "- " : "") + json(entry);
        }
        Object alone =
                entry.name().<Object>map(name -> Map.of(name, entry.value())).orElse(List.of(entry.value()));
        return SettingsYaml.text(List.of(), alone).lines().collect(Collectors.joining(layout.below(at)));
    }

    private static String json(EntryMatch entry) {
        return entry.name().map(name -> TextNode.valueOf(name) + ": ").orElse("") + entry.value();
    }
}
