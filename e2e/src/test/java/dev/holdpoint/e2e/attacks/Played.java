package dev.holdpoint.e2e.attacks;

import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an API server answered when a suite was played on it, kept beside the build. The table is made from that where it is there,
 * so that it does not say of an attack which got through that a rule denied it.
 *
 * @param server version that it gives itself
 * @param answers rule by attack, as {@link Attack#toString} says it
 */
record Played(String server, Map<String, String> answers) {
    /** In the place of a rule. */
    static final String NOBODY = "nobody";

    private static final Path FOLDER = AttackTable.ROOT.resolve("e2e/target/attacks");

    /** With another one of these, other answers may come. */
    private static final List<String> SOURCES = List.of("e2e/attacks", "manifests/policies", "crds");

    private static final Map<String, Path> BEGUN = new ConcurrentHashMap<>();

    /** Adds one answer; the first one begins the suite's file anew. */
    static void add(AttackSuite suite, Attack attack, Answer answer) {
        String rule = attack.denied().stream()
                .filter(one -> answer.deniedBy(List.of(one)))
                .findFirst()
                .orElse(NOBODY);
        Path file = BEGUN.computeIfAbsent(
                suite.getClass().getSimpleName(),
                name -> TextFile.write(
                        file(name),
                        suite.scene().cluster().admin().getKubernetesVersion().getGitVersion() + "\n"));
        try {
            Files.writeString(file, rule + " " + attack + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path file(String suite) {
        return FOLDER.resolve(suite + ".txt");
    }

    /** Empty when it was not played since attacks or rules were written. */
    static Optional<Played> last(Class<? extends AttackSuite> suite) {
        Path file = file(suite.getSimpleName());
        return TextFile.readIfThere(file)
                .filter(text -> SOURCES.stream().allMatch(source -> isNewer(file, AttackTable.ROOT.resolve(source))))
                .map(text -> new Played(
                        text.lines().findFirst().orElseThrow(),
                        text.lines()
                                .skip(1)
                                .map(line -> line.split(" ", 2))
                                .collect(Collectors.toMap(line -> line[1], line -> line[0], (once, again) -> again))));
    }

    private static boolean isNewer(Path file, Path folder) {
        try (Stream<Path> sources = Files.walk(folder)) {
            FileTime played = Files.getLastModifiedTime(file);
            for (Path source : sources.toList()) {
                if (Files.getLastModifiedTime(source).compareTo(played) > 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether no rule that the table names denied it, or its pod. */
    boolean gotThrough(Attack attack) {
        return Stream.concat(Stream.of(attack), attack.inItsPod().stream())
                .anyMatch(one -> NOBODY.equals(answers.get(one.toString())));
    }
}
