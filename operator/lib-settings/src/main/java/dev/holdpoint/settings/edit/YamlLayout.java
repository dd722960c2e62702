package dev.holdpoint.settings.edit;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.CollectionNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** The positions of the values and comments in a YAML text whose lines all end with a line feed. */
final class YamlLayout {
    private static final Pattern COMMENT = Pattern.compile("#[^\n]*");

    final List<Node> documents = new ArrayList<>();
    private final String text;

    /** The text with its scalars overwritten, so that each remaining {@code #} is in a comment. */
    private final StringBuilder syntax;

    /** A field from its name on, or an item from its dash on. */
    record Entry(int start, int end, Node value) {}

    YamlLayout(String text) {
        this.text = text;
        syntax = new StringBuilder(text);
        // SnakeYAML counts code points, where a String counts a surrogate pair as two.
        String counted = text.replaceAll("[\\x{10000}-\\x{10FFFF}]", "xx");
        for (Node document : new Yaml().composeAll(new StringReader(counted))) {
            overwriteScalars(document);
            collect(document);
        }
    }

    /** Finds the same objects as {@code YamlDocuments}. */
    private void collect(Node node) {
        if (node instanceof MappingNode object) {
            Map<String, Node> fields = new HashMap<>();
            object.getValue().forEach(it -> fields.put(((ScalarNode) it.getKeyNode()).getValue(), it.getValueNode()));
            if (fields.get("kind") instanceof ScalarNode kind
                    && kind.getValue().endsWith("List")
                    && fields.get("items") instanceof SequenceNode items) {
                items.getValue().forEach(this::collect);
            } else {
                documents.add(node);
            }
        }
    }

    private void overwriteScalars(Node node) {
        switch (node) {
            case MappingNode object ->
                object.getValue().forEach(field -> {
                    overwriteScalars(field.getKeyNode());
                    overwriteScalars(field.getValueNode());
                });
            case SequenceNode list -> list.getValue().forEach(this::overwriteScalars);
            default ->
                IntStream.range(isBlockText(node) ? lineEnd(start(node)) + 1 : start(node), end(node))
                        .forEach(at -> syntax.setCharAt(at, 'x'));
        }
    }

    /** The fields of an object or the items of a list. */
    List<Entry> entries(Node node) {
        List<Entry> entries = new ArrayList<>();
        if (node instanceof MappingNode object) {
            for (NodeTuple field : object.getValue()) {
                entries.add(new Entry(start(field.getKeyNode()), end(field.getValueNode()), field.getValueNode()));
            }
        } else if (node instanceof SequenceNode list) {
            for (Node item : list.getValue()) {
                int from = entries.isEmpty() ? start(list) : entries.getLast().end();
                entries.add(new Entry(isFlow(list) ? start(item) : nextDash(from), end(item), item));
            }
        }
        return entries;
    }

    private int nextDash(int from) {
        int at = from;
        while (text.charAt(at) != '-' || !Character.isWhitespace(text.charAt(at + 1))) {
            at = text.charAt(at) == '#' ? lineEnd(at) : at + 1;
        }
        return at;
    }

    static boolean isFlow(Node node) {
        return node instanceof CollectionNode<?> collection && collection.getFlowStyle() == FlowStyle.FLOW;
    }

    private boolean isBlockText(Node node) {
        return text.startsWith("|", start(node)) || text.startsWith(">", start(node));
    }

    static int start(Node node) {
        return node.getStartMark().getIndex();
    }

    /** SnakeYAML's own end of a block includes the comments and blank lines after it. */
    private int end(Node node) {
        int end = node.getEndMark().getIndex();
        return switch (node) {
            case MappingNode object
            when !isFlow(node) -> end(object.getValue().getLast().getValueNode());
            case SequenceNode list when !isFlow(node) -> end(list.getValue().getLast());
            case ScalarNode scalar when isBlockText(node) && scalar.getValue().endsWith("\n\n") -> end - 1;
            default ->
                start(node) + text.substring(start(node), end).stripTrailing().length();
        };
    }

    List<MatchResult> comments(int from, int to) {
        return COMMENT.matcher(syntax).region(from, to).results().toList();
    }

    int lineStart(int at) {
        return text.lastIndexOf('\n', at - 1) + 1;
    }

    int lineEnd(int at) {
        return text.indexOf('\n', at);
    }

    boolean startsLine(int at) {
        return text.substring(lineStart(at), at).isBlank();
    }

    /** A line break, and the spaces that lead to the same column. */
    String below(int at) {
        return "\n" + " ".repeat(at - lineStart(at));
    }
}
