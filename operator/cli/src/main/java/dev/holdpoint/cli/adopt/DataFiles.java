package dev.holdpoint.cli.adopt;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.scan.eval.UnitValue;
import java.util.Map;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Decodes YAML and JSON as Terragrunt would. A value on which parsers differ, such as {@code 012} or {@code on}, stays unknown. */
final class DataFiles {
    private static final int MAX_VALUES = 100_000;
    private static final int MAX_DEPTH = 30;

    private int values;

    private DataFiles() {}

    /** The reason for a failure has no part of the text. */
    static Parsed<UnitValue> decode(String function, String text) {
        try {
            return new Parsed.Ok<>(
                    function.equals("jsondecode")
                            ? json(Mappers.JSON.readTree(text))
                            : new DataFiles().yaml(YamlValue.parse("", text), 0));
        } catch (JsonProcessingException e) {
            return new Parsed.Bad<>(
                    e.getLocation() == null
                            ? "too large"
                            : "line " + e.getLocation().getLineNr());
        } catch (UserError e) {
            return new Parsed.Bad<>("not YAML");
        }
    }

    private static UnitValue json(JsonNode node) {
        return switch (node.getNodeType()) {
            case OBJECT ->
                new UnitValue.Obj(
                        node.propertyStream().collect(Collectors.toMap(Map.Entry::getKey, it -> json(it.getValue()))),
                        false);
            case ARRAY ->
                new UnitValue.Seq(node.valueStream().map(DataFiles::json).toList());
            case STRING -> UnitValue.of(node.asText());
            case NULL -> UnitValue.Special.NULL;
            default -> plain(node.asText());
        };
    }

    /** Aliases can make a small file unfold without end. */
    private UnitValue yaml(YamlValue value, int depth) {
        if (++values > MAX_VALUES || depth > MAX_DEPTH) {
            return UnitValue.Special.UNKNOWN;
        }
        return switch (value.node()) {
            case null -> UnitValue.Special.NULL;
            // YamlValue has replaced an emoji there.
            case ScalarNode scalar when scalar.getValue().contains("\uFFFD") -> UnitValue.Special.UNKNOWN;
            case ScalarNode scalar ->
                scalar.getTag().equals(Tag.STR)
                                && !(scalar.isPlain() && scalar.getValue().matches("[yYnN]|0[0-9o]+"))
                        ? UnitValue.of(scalar.getValue())
                        : plain(scalar.getValue());
            case SequenceNode list ->
                value.items().size() < list.getValue().size()
                        ? UnitValue.Special.UNKNOWN
                        : new UnitValue.Seq(value.items().stream()
                                .map(item -> yaml(item, depth + 1))
                                .toList());
            default ->
                new UnitValue.Obj(
                        value.entries().entrySet().stream()
                                .collect(Collectors.toMap(Map.Entry::getKey, it -> yaml(it.getValue(), depth + 1))),
                        false);
        };
    }

    private static UnitValue plain(String text) {
        return text.matches("true|false")
                ? new UnitValue.Bool(text.equals("true"))
                : text.matches("0|-?[1-9][0-9]{0,17}") ? UnitValue.of(Long.parseLong(text)) : UnitValue.Special.UNKNOWN;
    }
}
