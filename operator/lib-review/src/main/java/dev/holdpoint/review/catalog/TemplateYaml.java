package dev.holdpoint.review.catalog;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.TemplateFormat;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** Parses a CloudFormation template in YAML. It refuses aliases, merges and duplicate keys, on which parsers differ. */
public final class TemplateYaml {
    private static final int MAX_DEPTH = 60;
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*+)(\\.\\d++)?");

    /** YAML 1.1 reads these as booleans and numbers, and CloudFormation may then spell them differently. */
    private static final Pattern AMBIGUOUS = Pattern.compile(
            "(?i)yes|no|on|off|true|false|null|[-+]?(0x[\\da-f_]++|0b[01_]++|\\d[\\d_:]*+(\\.[\\d_]*+)?(e[-+]?\\d++)?|\\.(\\d++|inf|nan))");

    private final Parser events;
    private int line;

    private TemplateYaml(String text) {
        // SnakeYAML fails if a surrogate pair straddles the end of a full buffer, so no read fills it.
        events = new ParserImpl(
                new StreamReader(new StringReader(text) {
                    @Override
                    public int read(char[] buffer, int offset, int length) throws IOException {
                        return super.read(buffer, offset, length > 1 ? length - 1 : length);
                    }
                }),
                new LoaderOptions());
    }

    static Optional<Value> parse(String text) {
        try {
            return Optional.of(new TemplateYaml(text).document());
        } catch (YAMLException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The place and the cause of a failure to parse, for the file's author. It may quote the text. */
    public static Optional<String> problem(String text) {
        TemplateYaml yaml = new TemplateYaml(text);
        try {
            yaml.document();
            return Optional.empty();
        } catch (MarkedYAMLException e) {
            return Optional.of("line " + (e.getProblemMark().getLine() + 1) + ": " + e.getProblem());
        } catch (YAMLException | IllegalArgumentException e) {
            return Optional.of("near line " + (yaml.line + 1) + ": " + e.getMessage());
        }
    }

    private Value document() {
        require(takes(Event.ID.StreamStart) && takes(Event.ID.DocumentStart), "the file is empty");
        Value document = node(0);
        require(takes(Event.ID.DocumentEnd) && takes(Event.ID.StreamEnd), "a second document follows");
        return document;
    }

    private Value node(int depth) {
        Event event = events.getEvent();
        line = event.getStartMark().getLine();
        if (event instanceof ScalarEvent scalar) {
            return tagged(
                    scalar.getTag(),
                    scalar.isPlain() && scalar.getTag() == null
                            ? plain(scalar.getValue())
                            : new Value.Text(scalar.getValue()));
        }
        require(event instanceof CollectionStartEvent, "YAML aliases are not supported");
        require(depth < MAX_DEPTH, "values are nested too deeply");
        return tagged(
                ((CollectionStartEvent) event).getTag(),
                event.is(Event.ID.MappingStart) ? mapping(depth + 1) : sequence(depth + 1));
    }

    private Value mapping(int depth) {
        Map<String, Value> entries = new TreeMap<>();
        while (!takes(Event.ID.MappingEnd)) {
            require(
                    events.getEvent() instanceof ScalarEvent key
                            && key.getTag() == null
                            && !key.getValue().equals("<<")
                            && entries.put(key.getValue(), node(depth)) == null,
                    "a key is repeated, or is not a plain name");
        }
        return Value.Fields.of(entries);
    }

    private Value sequence(int depth) {
        List<Value> items = new ArrayList<>();
        while (!takes(Event.ID.SequenceEnd)) {
            items.add(node(depth));
        }
        return new Value.Many(items);
    }

    private static Value plain(String text) {
        return switch (text) {
            case "", "~", "null" -> Value.nothing();
            case "true", "True", "TRUE" -> new Value.Flag(true);
            case "false", "False", "FALSE" -> new Value.Flag(false);
            default ->
                NUMBER.matcher(text).matches()
                        ? new Value.Digits(text)
                        : AMBIGUOUS.matcher(text).matches()
                                ? Value.Fields.of(Map.of(TemplateFormat.UNQUOTED, new Value.Text(text)))
                                : new Value.Text(text);
        };
    }

    private static Value tagged(String tag, Value value) {
        if (tag == null || tag.equals("tag:yaml.org,2002:str")) {
            return value;
        }
        require(tag.matches("!\\w+"), "a tag is not a CloudFormation function");
        String name = tag.substring(1);
        return Value.Fields.of(Map.of(name.equals("Ref") || name.equals("Condition") ? name : "Fn::" + name, value));
    }

    private boolean takes(Event.ID kind) {
        return events.checkEvent(kind) && events.getEvent() != null;
    }

    private static void require(boolean supported, String problem) {
        if (!supported) {
            throw new YAMLException(problem);
        }
    }
}
