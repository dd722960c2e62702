package dev.holdpoint.cli.adopt;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.settings.YamlMistake;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A place in another tool's YAML file. Unlike Holdpoint's settings, such files use aliases and merge keys. Scalars stay text, so
 * that version 1.10 does not become 1.1, and aliases are followed without being copied.
 *
 * @param node null where the file has no value
 */
public record YamlValue(String file, Node node) {
    public static YamlValue parse(String file, String text) {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(100_000);
        options.setCodePointLimit(Tree.MAX_FILE);
        try {
            // Like Atlantis, this reads the first document.
            var documents = new Yaml(options)
                    .composeAll(new StringReader(basicPlane(text)))
                    .iterator();
            return of(file, documents.hasNext() ? documents.next() : null);
        } catch (YAMLException e) {
            YamlMistake mistake = YamlMistake.of(e, text);
            throw UserError.badInputLine(file + ":" + mistake.line() + ": " + mistake.cause() + "; correct the YAML");
        }
    }

    /** SnakeYAML 2.5 fails if its buffer ends inside a surrogate pair. Emojis occur in comments and echo commands. */
    private static String basicPlane(String text) {
        return text.replaceAll("[\\x{10000}-\\x{10FFFF}]", "\uFFFD");
    }

    private static YamlValue of(String file, Node node) {
        return new YamlValue(file, node == null || node.getTag().equals(Tag.NULL) ? null : node);
    }

    public boolean isPresent() {
        return node != null;
    }

    public boolean isMapping() {
        return node instanceof MappingNode;
    }

    /** The value of a key, also from a merged mapping. */
    public YamlValue get(String key) {
        if (node != null && !isMapping()) {
            throw wrong("expected a mapping with keys such as " + key);
        }
        NodeTuple entry = tuples().get(key);
        return of(file, entry == null ? null : entry.getValueNode());
    }

    /** The line of a key, from 1; 0 if it is absent. */
    public int lineOf(String key) {
        NodeTuple entry = tuples().get(key);
        return entry == null ? 0 : entry.getKeyNode().getStartMark().getLine() + 1;
    }

    public Map<String, YamlValue> entries() {
        if (node != null && !isMapping()) {
            throw wrong("expected a mapping, such as {name: value}");
        }
        Map<String, YamlValue> entries = new LinkedHashMap<>();
        tuples().forEach((key, entry) -> entries.put(key, of(file, entry.getValueNode())));
        return entries;
    }

    private Map<String, NodeTuple> tuples() {
        Map<String, NodeTuple> tuples = new LinkedHashMap<>();
        Set<Node> seen = new HashSet<>();
        Deque<Node> open = new ArrayDeque<>(isMapping() ? List.of(node) : List.of());
        while (!open.isEmpty()) {
            Node at = open.pop();
            if (!seen.add(at)) {
                continue;
            }
            if (at instanceof SequenceNode merged) {
                merged.getValue().reversed().forEach(open::push);
            } else if (at instanceof MappingNode mapping) {
                for (NodeTuple entry : mapping.getValue()) {
                    if (entry.getKeyNode().getTag().equals(Tag.MERGE)) {
                        open.push(entry.getValueNode());
                    } else if (entry.getKeyNode() instanceof ScalarNode name) {
                        tuples.putIfAbsent(name.getValue(), entry);
                    }
                }
            }
        }
        return tuples;
    }

    /** No value, in the same file. */
    public YamlValue absent() {
        return of(file, null);
    }

    /** The texts of a list, or a single text. */
    public List<String> oneOrMore() {
        return node instanceof ScalarNode scalar ? List.of(scalar.getValue()) : texts();
    }

    /** All values at any depth, one after the other, apart from those below these keys. */
    public String allText(Set<String> skipped) {
        StringBuilder text = new StringBuilder();
        Set<Node> seen = new HashSet<>();
        Deque<Node> open = new ArrayDeque<>(node == null ? List.of() : List.of(node));
        while (!open.isEmpty()) {
            Node at = open.pop();
            if (!seen.add(at)) {
                continue;
            }
            if (at instanceof ScalarNode scalar) {
                text.append(scalar.getValue()).append('\n');
            } else if (at instanceof SequenceNode list) {
                list.getValue().reversed().forEach(open::push);
            } else if (at instanceof MappingNode mapping) {
                mapping.getValue().reversed().stream()
                        .filter(entry ->
                                !(entry.getKeyNode() instanceof ScalarNode key && skipped.contains(key.getValue())))
                        .forEach(entry -> open.push(entry.getValueNode()));
            }
        }
        return text.toString();
    }

    public List<YamlValue> items() {
        return switch (node) {
            case null -> List.of();
            case SequenceNode list ->
                list.getValue().stream()
                        .map(item -> of(file, item))
                        .filter(YamlValue::isPresent)
                        .toList();
            default -> throw wrong("expected a list, such as [a, b]");
        };
    }

    public Optional<String> text() {
        return switch (node) {
            case null -> Optional.empty();
            case ScalarNode scalar -> Optional.of(scalar.getValue());
            default -> throw wrong("expected a single value");
        };
    }

    List<String> texts() {
        return items().stream().flatMap(item -> item.text().stream()).toList();
    }

    public UserError wrong(String problem) {
        return UserError.badInputLine(file + ":" + (node.getStartMark().getLine() + 1) + ": " + problem);
    }
}
