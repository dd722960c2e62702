package dev.holdpoint.review.catalog;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs in the build: the catalog is written by people as YAML, one file per cloud, and read by programs as lines of a type and
 * its JSON. A person who waits for {@code check} waited a fifth of that time for a YAML parser, and then for the hundreds of types
 * that no plan has.
 */
public final class CatalogBuild {
    private static final YAMLFactory YAML = YAMLFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** Where the lines lie in the jar. */
    static final String LINES = "/catalog.txt";

    private CatalogBuild() {}

    /**
     * @param args the folder with the YAML files, and the folder of the classes
     * @throws IllegalArgumentException on a mistake in a file, or a type that two of them describe
     */
    public static void main(String... args) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(Path.of(args[0]))) {
            files = all.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
        Set<String> types = new HashSet<>();
        StringBuilder lines = new StringBuilder();
        for (Path file : files) {
            for (TypeFacts one :
                    read(Files.readAllBytes(file), file.getFileName().toString())) {
                if (!types.add(one.type())) {
                    throw new IllegalArgumentException(file + ": another file describes " + one.type() + " as well");
                }
            }
            copy(file, lines);
        }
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

    private static void copy(Path file, StringBuilder lines) throws IOException {
        try (JsonParser parser = YAML.createParser(file.toFile())) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String type = parser.currentName();
                parser.nextToken();
                StringWriter one = new StringWriter();
                try (JsonGenerator json = CatalogFiles.JSON.createGenerator(one)) {
                    json.copyCurrentStructure(parser);
                }
                lines.append(type).append(' ').append(one).append('\n');
            }
        }
    }
}
