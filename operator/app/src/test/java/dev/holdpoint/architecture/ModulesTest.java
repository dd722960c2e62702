package dev.holdpoint.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.ProjectFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ModulesTest {
    /** A string that begins with one of Holdpoint's refs, or contains its full name. {@code holdpoint/A1} is an admission rule. */
    private static final Pattern REF_LITERAL = Pattern.compile(
            "\"[+^/']?(holdpoint/(?![A-Z][0-9])|holdpoint-(ledger|settings)[\"/*]|agents/|refs/(heads|tags)/\"|_(pr|applied|allowed|baselines|pause|settings)\\b)"
                    + "|\".*refs/(holdpoint/|(heads|tags)/(holdpoint|agents/|modules/))");

    /** Classes with such a string that is no ref, or that cannot import {@code core}. */
    private static final Map<String, String> OTHER_LITERALS = Map.of(
            "GitSource", "the CRD's pattern",
            "Forge", "the prefix of labels",
            "HybridCipher", "the context of a ciphertext",
            "KnownFolders", "a local file",
            "RootModuleText", "a key in S3",
            "RunPlacement", "an admission rule",
            "RunShape", "an admission rule",
            "SettingsDocument", "a signature's namespace",
            "SignedEntry", "a signature's namespace");

    private static List<Path> sources(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
                    .toList();
        }
    }

    @Test
    void no_module_has_more_than_a_third_of_the_code_outside_core() throws IOException {
        Map<Path, Integer> lines = new HashMap<>();
        for (Path module : ProjectFolders.inEachModule("src/main/java")) {
            for (Path file : sources(module)) {
                lines.merge(module, Files.readAllLines(file).size(), Integer::sum);
            }
        }
        assertThat(lines.remove(ProjectFolders.ROOT.resolve("operator/core/src/main/java")))
                .isPositive();
        int all = lines.values().stream().mapToInt(Integer::intValue).sum();

        assertThat(lines)
                .allSatisfy(
                        (module, count) -> assertThat(count).as("%s", module).isLessThan(all / 3));
    }

    @Test
    void no_two_classes_share_a_name_but_the_two_released_ones() throws IOException {
        List<Path> folders = new ArrayList<>(ProjectFolders.inEachModule("src"));
        folders.add(ProjectFolders.ROOT.resolve("devtools/src"));
        folders.add(ProjectFolders.ROOT.resolve("e2e/src"));
        List<String> names = new ArrayList<>();
        for (Path folder : folders) {
            sources(folder).forEach(file -> names.add(file.getFileName().toString()));
        }
        // The main class and dev.holdpoint.api.Holdpoint.
        assertThat(names.remove("Holdpoint.java")).isTrue();

        assertThat(names).doesNotHaveDuplicates();
    }

    @Test
    void the_code_guide_lists_every_module() throws IOException {
        String guide = Files.readString(ProjectFolders.ROOT.resolve("operator/README.md"));

        assertThat(ProjectFolders.inEachModule("src"))
                .isNotEmpty()
                .allSatisfy(source ->
                        assertThat(guide).contains("| `" + source.getParent().getFileName() + "` |"));
    }

    /** A comparison with one forge still compiles when another is added, and gives it an answer that nobody chose. */
    @Test
    void only_the_detection_of_a_forge_names_one_outside_a_switch() throws IOException {
        Pattern constant = Pattern.compile("\\bForgeType\\.[A-Z]");
        List<String> naming = new ArrayList<>();
        for (Path module : ProjectFolders.inEachModule("src/main/java")) {
            for (Path file : sources(module)) {
                if (constant.matcher(Files.readString(file)).find()) {
                    naming.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }

        assertThat(naming).as("all other classes must ask ForgeProfile").containsOnly("ForgeProbe", "ForgeSite");
    }

    @Test
    void only_one_class_spells_the_names_of_refs() throws IOException {
        List<String> spelling = new ArrayList<>();
        for (Path module : ProjectFolders.inEachModule("src/main/java")) {
            for (Path file : sources(module)) {
                if (REF_LITERAL.matcher(Files.readString(file)).find()) {
                    spelling.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }

        assertThat(spelling.remove("RefNames")).isTrue();
        assertThat(spelling).as("classes that must use RefNames").hasSameElementsAs(OTHER_LITERALS.keySet());
    }
}
