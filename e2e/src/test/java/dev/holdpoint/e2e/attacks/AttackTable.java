package dev.holdpoint.e2e.attacks;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The files of {@code e2e/attacks}: one theme each, the honest path of a change, and what else must still work. */
final class AttackTable {
    static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", "..")).toAbsolutePath().normalize();

    private static final Path FOLDER = ROOT.resolve("e2e/attacks");
    private static final String HONEST = "honest.yaml";
    private static final String PATH = "path.yaml";
    private static final String STEPS = "steps.yaml";
    private static final Set<String> NO_THEMES = Set.of(HONEST, PATH, STEPS);

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private AttackTable() {}

    /** One file. */
    record Theme(String title, List<Attack> attacks) {}

    /** All attacks as they are written, by theme. */
    static List<Theme> themes() {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.filter(file -> file.toString().endsWith(".yaml")
                            && !NO_THEMES.contains(file.getFileName().toString()))
                    .sorted()
                    .map(AttackTable::read)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All attacks as they are played. */
    static List<Attack> attacks() {
        return themes().stream()
                .flatMap(theme -> theme.attacks().stream())
                .flatMap(attack -> Stream.concat(Stream.of(attack), attack.inItsPod().stream()))
                .toList();
    }

    /**
     * An attack that is a test of its own.
     *
     * @param test {@code package.Class#method} below {@code dev.holdpoint.e2e}
     */
    record Steps(String attack, String answer, String test, String why) {}

    static List<Steps> steps() {
        Path file = FOLDER.resolve(STEPS);
        try {
            return List.of(YAML.readValue(file.toFile(), Steps[].class));
        } catch (IOException e) {
            throw new UncheckedIOException(file + ": " + e.getMessage(), e);
        }
    }

    /** What must pass, before and after. */
    static List<Attack> honest() {
        return Stream.concat(path().stream(), read(FOLDER.resolve(HONEST)).attacks().stream())
                .toList();
    }

    /** Of these, the requests that a change is made of, from the question to the merge. */
    static List<Attack> path() {
        return read(FOLDER.resolve(PATH)).attacks();
    }

    /** A request beside the table, with an empty body. */
    static Attack plain(String who, String request) {
        boolean patch = request.startsWith("PATCH");
        return new Attack(
                request,
                who,
                null,
                request,
                patch ? "merge" : null,
                patch ? YAML.createObjectNode() : null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                "",
                0);
    }

    /**
     * The Kubernetes that attacks are played on.
     *
     * @param module of {@code devtools/tools}
     */
    static String kubernetes(String module) {
        try (Stream<String> lines = Files.lines(ROOT.resolve("devtools/tools/" + module + "/go.mod"))) {
            return lines.map(String::strip)
                    .filter(line -> line.matches("(require )?k8s.io/kubernetes v.*"))
                    .map(line -> line.replaceAll(".*kubernetes (v\\S+).*", "$1"))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Theme read(Path file) {
        try {
            return YAML.readValue(file.toFile(), Theme.class);
        } catch (IOException e) {
            throw new UncheckedIOException(file + ": " + e.getMessage(), e);
        }
    }
}
