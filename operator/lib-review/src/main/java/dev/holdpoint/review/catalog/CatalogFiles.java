package dev.holdpoint.review.catalog;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.SafeSide;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.review.NestedJson;
import dev.holdpoint.review.NestedYaml;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the catalog that is built in. It is our own data, so a mistake in it is a bug and throws; {@link CatalogBuild} has
 * read all of it when the jar was built.
 */
public final class CatalogFiles {
    static final JsonFactory JSON = new JsonFactory();

    /** Before the one value that does not protect. */
    private static final String NOT = "not ";

    /** Before the settings that protect, of a list that has many. */
    private static final String WITH = "with ";

    /** Between words of which the later protects better. */
    private static final String BELOW = " < ";

    private CatalogFiles() {}

    /** The whole catalog; what it says of a type is read when somebody asks. */
    public static Catalog load() {
        Map<String, Line> lines = new HashMap<>();
        Set<String> first = new HashSet<>();
        try (InputStream in = CatalogFiles.class.getResourceAsStream(CatalogBuild.LINES)) {
            if (in == null) {
                throw new IllegalStateException("the catalog is not in this jar");
            }
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(text -> {
                String[] fields = text.split(" ", 3);
                Line line = new Line(Integer.parseInt(fields[1]), fields[2]);
                lines.put(fields[0], line);
                if (line.edition() == 1) {
                    first.add(fields[0]);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the catalog", e);
        }
        Map<String, TypeFacts> read = new ConcurrentHashMap<>();
        return Catalog.of(
                        Set.copyOf(lines.keySet()),
                        type -> read.computeIfAbsent(type, one -> facts(one, lines.get(one))),
                        NestedJson::parse,
                        NestedYaml::parse)
                // The type of a template's resource is part of its address, which signed guards name: later entries
                // must not change it.
                .withCloudFormation(new CloudFormationFormat(first));
    }

    /** One type's entry, and the edition that lists it. */
    record Line(int edition, String json) {}

    private static TypeFacts facts(String type, Line line) {
        try (JsonParser parser = JSON.createParser(line.json())) {
            parser.nextToken();
            return facts(parser, type, type).from(line.edition());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read what the catalog says of " + type, e);
        }
    }

    /** @throws IllegalArgumentException on an unknown field or word, with the place */
    static List<TypeFacts> read(JsonParser parser, String file) throws IOException {
        List<TypeFacts> facts = new ArrayList<>();
        parser.nextToken();
        each(parser, file, type -> facts.add(facts(parser, type, file + ": " + type)));
        return facts;
    }

    interface Field {
        void read(String name) throws IOException;
    }

    static void each(JsonParser parser, String place, Field field) throws IOException {
        demand(parser.currentToken() == JsonToken.START_OBJECT, place, "a block is expected");
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            field.read(name);
        }
    }

    private static TypeFacts facts(JsonParser parser, String type, String place) throws IOException {
        CatalogEntry entry = new CatalogEntry(parser, place);
        each(parser, place, entry::read);
        return entry.facts(type);
    }

    /**
     * {@code {unsafe: WORD}} or {@code {unsafe: [WORD, …]}}.
     *
     * @param other reads any other field
     */
    static Set<String> warned(JsonParser parser, String place, Field other) throws IOException {
        Set<String> all = new LinkedHashSet<>();
        each(parser, place, name -> {
            if (name.equals("unsafe")) {
                all.addAll(words(parser, place));
            } else {
                other.read(name);
            }
        });
        demand(!all.isEmpty(), place, "unsafe is missing");
        return all;
    }

    static Traits.Ingress ingress(JsonParser parser, String place) throws IOException {
        Map<String, List<String>> lists = new LinkedHashMap<>();
        Map<String, Set<String>> when = new LinkedHashMap<>();
        each(parser, place, name -> {
            switch (name) {
                case "in", "sources", "ports", "protocol", "unless", "of", "to", "endpoint" ->
                    lists.put(name, words(parser, place));
                case "when" -> each(parser, place, path -> when.put(path, Set.copyOf(words(parser, place))));
                default -> throw new IllegalArgumentException(place + ": a door has no field " + name);
            }
        });
        demand(lists.containsKey("sources"), place, "a door needs sources");
        return new Traits.Ingress(
                String.join("", lists.getOrDefault("in", List.of())),
                lists.get("sources"),
                lists.getOrDefault("ports", List.of()),
                String.join("", lists.getOrDefault("protocol", List.of())),
                when,
                lists.getOrDefault("unless", List.of()),
                String.join("", lists.getOrDefault("of", List.of())),
                lists.getOrDefault("to", List.of()),
                String.join("", lists.getOrDefault("endpoint", List.of())));
    }

    /** One word, or a list of them. */
    static List<String> words(JsonParser parser, String place) throws IOException {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            return List.of(word(parser, place));
        }
        List<String> words = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            words.add(word(parser, place));
        }
        return words;
    }

    static TypeFacts.Protector protector(JsonParser parser, String place) throws IOException {
        Map<String, String> words = new LinkedHashMap<>();
        each(parser, place, name -> {
            demand(List.of("holds", "by", "resets").contains(name), place, "protects has no field " + name);
            words.put(name, word(parser, place));
        });
        demand(words.containsKey("holds") && words.containsKey("by"), place, "protects needs holds and by");
        return new TypeFacts.Protector(holds(words.get("holds"), place), words.get("by"), flag(words, "resets", place));
    }

    static SafeSide side(JsonParser parser, String place) throws IOException {
        Map<String, String> words = new LinkedHashMap<>();
        Map<String, String> when = new LinkedHashMap<>();
        Map<String, String> of = new LinkedHashMap<>();
        each(parser, place, name -> {
            switch (name) {
                case "safe", "floor", "absent" -> words.put(name, word(parser, place));
                case "when" -> each(parser, place, path -> when.put(path, word(parser, place)));
                case "of" -> each(parser, place, path -> of.put(path, word(parser, place)));
                default -> throw new IllegalArgumentException(place + ": a protection has no field " + name);
            }
        });
        SafeSide side = side(words, place);
        return when.isEmpty() && of.isEmpty() ? side : new SafeSide.Partly(side, when, of);
    }

    private static SafeSide side(Map<String, String> words, String place) {
        demand(words.containsKey("safe"), place, "a protection needs safe");
        boolean rising = words.get("safe").equals("increasing");
        demand(rising == words.containsKey("floor"), place, "increasing, and it alone, has a floor");
        String absent = words.getOrDefault("absent", "nothing");
        demand(
                absent.equals("nothing") || (rising && absent.equals("forever")),
                place,
                "absent is forever, or left out");
        String safe = words.get("safe");
        return switch (safe) {
            case "increasing" -> new SafeSide.Rising(Long.parseLong(words.get("floor")), absent.equals("forever"));
            case "decreasing" -> new SafeSide.Falling();
            case "exact" -> new SafeSide.Exact();
            case "nothing new" -> new SafeSide.NothingNew();
            case "present" -> new SafeSide.Present();
            case "unchanged" -> new SafeSide.Same();
            case "unchanged or renamed" -> new SafeSide.Same(true);
            default -> safe.startsWith(WITH) ? settings(safe.substring(WITH.length()), place) : value(safe);
        };
    }

    private static SafeSide value(String safe) {
        if (safe.contains(BELOW)) {
            return new SafeSide.Ranked(List.of(safe.split(BELOW)));
        }
        return safe.startsWith(NOT) ? new SafeSide.Not(safe.substring(NOT.length())) : new SafeSide.Only(safe);
    }

    private static SafeSide settings(String all, String place) {
        List<String> settings = List.of(all.split(", "));
        demand(
                settings.stream().allMatch(one -> one.indexOf('=') > 0),
                place,
                "after with stands NAME=VALUE, NAME=VALUE");
        return new SafeSide.With(settings);
    }

    static boolean flag(Map<String, String> words, String name, String place) {
        String word = words.getOrDefault(name, "false");
        demand(word.equals("true") || word.equals("false"), place, name + " is true or absent");
        return word.equals("true");
    }

    static Holds holds(String word, String place) {
        for (Holds holds : Holds.values()) {
            if (holds.name().toLowerCase(Locale.ROOT).equals(word)) {
                return holds;
            }
        }
        throw new IllegalArgumentException(place + ": holds has no word " + word);
    }

    static String word(JsonParser parser, String place) throws IOException {
        JsonToken token = parser.currentToken();
        demand(token != null && token.isScalarValue() && token != JsonToken.VALUE_NULL, place, "a word is expected");
        return parser.getText();
    }

    static void demand(boolean holds, String place, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(place + ": " + otherwise);
        }
    }
}
