package dev.holdpoint.app.main;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Released names are never renamed or removed. New ones may be added. */
final class ReleasedNamesTest {
    private static final Path ROOT = Path.of(System.getProperty("holdpoint.root"));

    @Test
    void every_released_crd_field_exists_with_its_type_and_values() throws IOException {
        assertThat(missing("crd-fields.txt", PublicNames.crdFields(ROOT.resolve("crds"))))
                .isEmpty();
    }

    @Test
    void every_released_command_and_flag_exists() throws IOException {
        assertThat(missing("commands.txt", PublicNames.commands())).isEmpty();
    }

    @Test
    void every_released_chart_value_exists() throws IOException {
        JsonNode values = new YAMLMapper()
                .readTree(ROOT.resolve("charts/holdpoint/values.yaml").toFile());

        assertThat(released("chart-values.txt"))
                .noneMatch(name -> values.at("/" + name.replace('.', '/')).isMissingNode());
    }

    @Test
    void every_released_api_class_exists() throws IOException {
        assertThat(released("api-classes.txt"))
                .allSatisfy(name -> assertThatCode(() -> Class.forName(name)).doesNotThrowAnyException());
    }

    private static List<String> missing(String file, Set<String> present) throws IOException {
        return released(file).stream().filter(name -> !present.contains(name)).toList();
    }

    private static List<String> released(String file) throws IOException {
        List<String> names = new ArrayList<>();
        for (ReleasedData release : ReleasedData.all()) {
            assertThat(release.file(file)).isNotEmptyFile();
            names.addAll(Files.readAllLines(release.file(file)));
        }
        return names;
    }
}
