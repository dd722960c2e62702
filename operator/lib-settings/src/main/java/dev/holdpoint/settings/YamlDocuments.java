package dev.holdpoint.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.text.Excerpt;
import java.io.FilterReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The one reader of settings files: several documents, empty documents and {@code kind: List}, as {@code kubectl apply} takes them.
 * Aliases are refused, because people must sign what they read, and Jackson would silently read an alias as its own name.
 */
public final class YamlDocuments {
    private static final YAMLMapper YAML = YAMLMapper.builder(YAMLFactory.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .build();

    private static final Set<String> TOP = Set.of("apiVersion", "kind", "metadata", "spec", "status");

    /** SnakeYAML's message names the start of the construct, then the place of the problem, then the problem. */
    private static final Pattern LINE = Pattern.compile("(?m)^ in '[^']*', line (\\d{1,9}), column");

    private YamlDocuments() {}

    /** The objects in a file, or the line and the cause of a syntax error. */
    public static Parsed<List<JsonNode>> read(String text) {
        List<JsonNode> objects = new ArrayList<>();
        try (YAMLParser parser = parser(text)) {
            Optional<String> alias = alias(text);
            if (alias.isPresent()) {
                return new Parsed.Bad<>(alias.get());
            }
            while (parser.nextToken() != null) {
                collect(YAML.readTree(parser), objects);
            }
            return new Parsed.Ok<>(objects);
        } catch (JsonProcessingException e) {
            return new Parsed.Bad<>(explain(e, text));
        } catch (IOException e) {
            throw new UncheckedIOException("a text in memory cannot be read", e);
        }
    }

    /** A top-level field that no Kubernetes object has, usually a field of {@code spec} that lost its indent. */
    public static Optional<String> strayField(JsonNode object) {
        return object.properties().stream()
                .map(member -> member.getKey())
                .filter(name -> !TOP.contains(name))
                .findFirst()
                .map(name -> "unknown field " + name + "; if it belongs to spec, indent it");
    }

    static YAMLParser parser(String text) throws IOException {
        return YAML.getFactory().createParser(new WholeCharacters(text));
    }

    private static void collect(JsonNode document, List<JsonNode> into) {
        if (document.path("kind").asText().endsWith("List")
                && document.path("items").isArray()) {
            document.path("items").forEach(item -> collect(item, into));
        } else if (!document.isNull() && !"".equals(document.textValue())) {
            into.add(document);
        }
    }

    @SuppressWarnings("deprecation") // There is no other way to ask a YAML parser about aliases.
    private static Optional<String> alias(String text) throws IOException {
        try (YAMLParser parser = parser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (parser.isCurrentAlias()) {
                    return Optional.of("line " + parser.currentTokenLocation().getLineNr() + ": *"
                            + Excerpt.marked(parser.getText(), 60)
                            + " is a YAML alias, and aliases are not used in settings; write the value out,"
                            + " or quote it if it is a pattern");
                }
            }
        }
        return Optional.empty();
    }

    private static String explain(JsonProcessingException problem, String text) {
        String message = problem.getOriginalMessage();
        Matcher places = LINE.matcher(message);
        int number = problem.getLocation() == null ? 1 : problem.getLocation().getLineNr();
        while (places.find()) {
            number = Integer.parseInt(places.group(1));
        }
        String line = text.lines().skip(Math.max(0, number - 1)).findFirst().orElse("");
        String cause = message.lines()
                .filter(one -> !one.isBlank() && !one.startsWith(" "))
                .reduce((first, last) -> last)
                .orElse("this is not YAML");
        if (cause.contains("(TAB)") || line.matches(" *\t.*")) {
            cause = "a tab is not allowed here; indent YAML with spaces";
        } else if (text.contains(":\u00a0")) {
            cause += "; the file has a non-breaking space after a colon, where YAML needs a plain one";
        } else if (message.contains("flow sequence") && line.matches(".*\\w\\[.*")) {
            cause = "an address with an index must be quoted in a [...] list, as in ['aws_db_instance.orders[0]']";
        } else if (message.contains("alias")) {
            cause = "a value that starts with * is a YAML alias; quote it, as in '*.orders'";
        }
        return "line " + number + ": " + Excerpt.marked(cause, 200);
    }

    /** SnakeYAML 2.5 throws if a full buffer ends in the middle of a surrogate pair, such as an emoji, so no read fills it. */
    private static final class WholeCharacters extends FilterReader {
        WholeCharacters(String text) {
            super(new StringReader(text));
        }

        @Override
        public int read(char[] to, int at, int most) throws IOException {
            return super.read(to, at, most > 1 ? most - 1 : most);
        }
    }
}
