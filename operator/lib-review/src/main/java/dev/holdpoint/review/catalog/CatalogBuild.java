package dev.holdpoint.review.catalog;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.holdpoint.core.verdict.catalog.Glob;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.review.catalog.CatalogFiles.Line;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs in the build: the catalog is written by people as YAML, one file per cloud, and read by programs as lines of a type, its edition and
 * its JSON. A person who waits for {@code check} waited a fifth of that time for a YAML parser, and then for the hundreds of types
 * that no plan has.
 */
public final class CatalogBuild {
    private static final YAMLFactory YAML = YAMLFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** Where the lines lie in the jar. */
    static final String LINES = "/catalog.txt";

    /** Starts the name of a folder with the types that count as known from that edition. */
    private static final String EDITION = "edition-";

    private CatalogBuild() {}

    /**
     * @param args the folder with the YAML files, and the folder of the classes
     * @throws IllegalArgumentException on a mistake in a file, or a type that two of them describe
     */
    public static void main(String... args) throws IOException {
        Path folder = Path.of(args[0]);
        Map<String, Line> types = new LinkedHashMap<>();
        addEdition(folder, 1, types);
        for (Path later : list(folder, EDITION + "*")) {
            addEdition(later, Integer.parseInt(later.getFileName().toString().substring(EDITION.length())), types);
        }
        StringBuilder lines = new StringBuilder();
        types.forEach((type, line) -> lines.append(type + " " + line.edition() + " " + line.json() + "\n"));
        Path classes = Files.createDirectories(Path.of(args[1]));
        Path target = classes.resolve(LINES.substring(1));
        // A newer file would make Maven compile every module after this one again.
        if (!Files.exists(target) || !Files.readString(target).contentEquals(lines)) {
            Files.writeString(target, lines);
        }
    }

    /** @throws IllegalArgumentException on an unknown field or word, with the place */
    static List<TypeFacts> read(byte[] yaml, String file) throws IOException {
        try (JsonParser parser = YAML.createParser(yaml)) {
            return CatalogFiles.read(parser, file);
        }
    }

    private static List<Path> list(Path folder, String glob) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> Glob.matches(glob, file.getFileName().toString()))
                    .sorted()
                    .toList();
        }
    }

    private static void addEdition(Path folder, int edition, Map<String, Line> types) throws IOException {
        for (Path file : list(folder, "*.yaml")) {
            CatalogFiles.demand(
                    !read(Files.readAllBytes(file), file.getFileName().toString())
                            .isEmpty(),
                    file.toString(),
                    "it lists no type");
            copy(file, edition, types);
        }
        for (Path file : list(folder, "aliases.txt")) {
            for (String alias : Files.readAllLines(file)) {
                if (!alias.isBlank() && !alias.startsWith("#")) {
                    String[] names = alias.split(" ", -1);
                    CatalogFiles.demand(
                            names.length == 2 && types.containsKey(names[1]),
                            file + ": " + alias,
                            "write the alias, a space, and a type of the catalog");
                    add(file, names[0], new Line(edition, types.get(names[1]).json()), types);
                }
            }
        }
    }

    private static void copy(Path file, int edition, Map<String, Line> types) throws IOException {
        try (JsonParser parser = YAML.createParser(file.toFile())) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String type = parser.currentName();
                parser.nextToken();
                StringWriter one = new StringWriter();
                try (JsonGenerator json = CatalogFiles.JSON.createGenerator(one)) {
                    json.copyCurrentStructure(parser);
                }
                add(file, type, new Line(edition, one.toString()), types);
            }
        }
    }

    private static void add(Path file, String type, Line line, Map<String, Line> types) {
        CatalogFiles.demand(
                types.putIfAbsent(type, line) == null, file.toString(), "another file describes " + type + " as well");
    }
}
