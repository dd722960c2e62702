package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.review.engine.TofuEngine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What lies in a run's folders before the engine starts. */
class WorkDirTest {
    private static final String LIST = "shop/.holdpoint/modules/modules.json";

    @TempDir
    Path root;

    @Test
    void the_list_of_shared_modules_lies_where_the_engine_looks_before_it_fetches_any() throws IOException {
        RunPaths paths = new RunPaths(root);
        byte[] list = "{\"Modules\":[]}".getBytes(StandardCharsets.UTF_8);
        Tree tree = ((Tree.Reading.Sound) Tree.read(List.of(new TreeEntry(LIST, TreeEntry.REGULAR, list)))).tree();
        Assignment plan = new Assignment(
                "OpenTofu",
                "1",
                "ab",
                "shop",
                Map.of(LIST, list),
                tree.digest().hex(),
                "",
                Optional.empty(),
                Optional.empty(),
                60);

        assertThat(new WorkDir(paths, new TofuEngine()).prepare(RunKind.PLAN, plan))
                .isEmpty();

        assertThat(paths.data().resolve("modules/modules.json")).hasBinaryContent(list);
    }

    /** {@code init} fetches the modules that they name, and no rule has seen those. */
    @Test
    void the_engines_own_tests_come_into_no_run() throws IOException {
        RunPaths paths = new RunPaths(root);
        byte[] text = "a".getBytes(StandardCharsets.UTF_8);
        Map<String, byte[]> files = new TreeMap<>();
        List.of("main.tf", "a.tftest.hcl", "tests/b.tofutest.json", "tests/kept.json")
                .forEach(name -> files.put("shop/" + name, text));
        Tree tree = ((Tree.Reading.Sound) Tree.read(files.entrySet().stream()
                        .map(file -> new TreeEntry(file.getKey(), TreeEntry.REGULAR, file.getValue()))
                        .toList()))
                .tree();
        Assignment plan = new Assignment(
                "OpenTofu", "1", "ab", "shop", files, tree.digest().hex(), "", Optional.empty(), Optional.empty(), 60);

        assertThat(new WorkDir(paths, new TofuEngine()).prepare(RunKind.PLAN, plan))
                .isEmpty();

        assertThat(paths.tree().resolve("shop")).isDirectoryContaining("glob:**main.tf");
        assertThat(paths.tree().resolve("shop/a.tftest.hcl")).doesNotExist();
        assertThat(paths.tree().resolve("shop/tests")).isDirectoryContaining("glob:**kept.json");
        assertThat(paths.tree().resolve("shop/tests/b.tofutest.json")).doesNotExist();
    }
}
