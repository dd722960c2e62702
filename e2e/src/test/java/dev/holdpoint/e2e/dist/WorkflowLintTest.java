package dev.holdpoint.e2e.dist;

import static dev.holdpoint.e2e.dist.TestArchive.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.dist.FileCopies;
import dev.holdpoint.e2e.docs.DocPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** actionlint checks the workflows, and through them the action. ShellCheck checks the scripts that a release ships. */
class WorkflowLintTest {
    private static final Command.Result CLEAN = new Command.Result(0, "");

    @TempDir
    private Path repository;

    private String actionlint;
    private String shellcheck;

    @BeforeEach
    void copyWorkflows() throws IOException {
        assumeTrue(Conda.find(System.getenv()).isPresent(), "actionlint comes from conda-forge");
        actionlint = program("actionlint", "1.7.12");
        shellcheck = program("shellcheck", "0.11.0");
        FileCopies.copy(ROOT.resolve(".github"), repository.resolve(".github"));
        Files.createDirectory(repository.resolve(".git"));
    }

    private static String program(String name, String version) {
        Cache cache = Cache.ofThisMachine();
        return Conda.find(System.getenv())
                .orElseThrow()
                .install(name, version, cache, new Progress(System.err, cache))
                .resolve("bin/" + name)
                .toString();
    }

    /** Lints the repository's workflows and this one. */
    private Command.Result lintWith(String workflow) {
        TextFile.write(repository.resolve(".github/workflows/example.yml"), workflow);
        return Command.of(actionlint, "-shellcheck", shellcheck).in(repository).attempt();
    }

    private static String example() {
        return DocPage.of(ROOT, "docs/start/check-plans-locally.md")
                .block("actions/check@")
                .replace("OWNER/holdpoint/.github/actions/check@VERSION", "./.github/actions/check");
    }

    @Test
    void the_workflows_and_the_documented_example_pass() {
        assertThat(lintWith(example())).isEqualTo(CLEAN);
    }

    @Test
    void actionlint_reads_the_action() {
        assertThat(lintWith(example().replace("plan: plan.json", "plann: plan.json"))
                        .output())
                .contains("input \"plann\" is not defined in action \"Holdpoint check\"");
    }

    @Test
    void the_scripts_pass() {
        assertThat(Command.of(
                                shellcheck,
                                ".github/actions/check/check.sh",
                                ".github/actions/check/install.sh",
                                "devtools/src/main/resources/dev/holdpoint/devtools/dist/launcher.sh",
                                "devtools/src/main/resources/dev/holdpoint/devtools/dist/portable.sh")
                        .in(ROOT)
                        .attempt())
                .isEqualTo(CLEAN);
    }
}
