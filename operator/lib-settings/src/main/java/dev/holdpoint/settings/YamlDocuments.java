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
import java.util.stream.Collectors;

/**
 * The one reader of settings files: several documents, empty documents and {@code kind: List}, as {@code kubectl apply} takes them.
 * Aliases are refused, because people must sign what they read, and Jackson would silently read an alias as its own name.
 */
public final class YamlDocuments {
    private static final YAMLMapper YAML = YAMLMapper.builder(YAMLFactory.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .build();

    private YamlDocuments() {}

    /** The objects in a file, or the line and the cause of a syntax error. */
    public static Parsed<List<JsonNode>> read(String text) {
        return located(text)
                .then(all -> new Parsed.Ok<>(
                        all.stream().map(LocatedDocument::tree).collect(Collectors.toCollection(ArrayList::new))));
    }

    /** Like {@link #read}, with each object's place in the file. */
    public static Parsed<List<LocatedDocument>> located(String text) {
        List<LocatedDocument> objects = new ArrayList<>();
        try (YAMLParser parser = parser(text)) {
            Optional<String> alias = alias(text);
            if (alias.isPresent()) {
                return new Parsed.Bad<>(alias.get());
            }
            for (int index = 0; parser.nextToken() != null; index++) {
                collect(new LocatedDocument(YAML.readTree(parser), text, index, ""), objects);
            }
            return new Parsed.Ok<>(objects);
        } catch (JsonProcessingException e) {
            return new Parsed.Bad<>(YamlMistake.of(e, text).message());
        } catch (IOException e) {
            throw new UncheckedIOException("a text in memory cannot be read", e);
        }
    }

    static YAMLParser parser(String text) throws IOException {
        return YAML.getFactory().createParser(new WholeCharacters(text));
    }

    private static void collect(LocatedDocument found, List<LocatedDocument> into) {
        JsonNode document = found.tree();
        if (document.path("kind").asText().endsWith("List")
                && document.path("items").isArray()) {
            for (int i = 0; i < document.get("items").size(); i++) {
                String root = FieldProblem.child(found.root(), "items[" + i + "]");
                collect(new LocatedDocument(document.get("items").get(i), found.text(), found.index(), root), into);
            }
        } else if (!document.isNull() && !"".equals(document.textValue())) {
            into.add(found);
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
