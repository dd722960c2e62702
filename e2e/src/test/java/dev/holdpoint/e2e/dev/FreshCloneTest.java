package dev.holdpoint.e2e.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher builds and runs the committed sources in a fresh clone, started from another folder. */
class FreshCloneTest {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();

    @TempDir
    private Path folder;

    private Command.Result run(String... words) {
        return Command.of(words)
                .in(folder)
                .with("HOLDPOINT_JAVA_HOME", System.getProperty("java.home"))
                .with("HOLDPOINT_CACHE", folder.resolve("cache").toString())
                .within(Duration.ofMinutes(20))
                .attempt();
    }

    @Test
    void the_first_command_builds_and_later_ones_do_not() throws IOException {
        assumeTrue(Files.exists(ROOT.resolve(".git")), "these sources are not a Git clone");
        Path clone = folder.resolve("my clone");
        Command.of("git", "clone", "-q", "--depth=1", "file://" + ROOT, clone.toString())
                .run();
        Path plugin = Files.createSymbolicLink(folder.resolve("kubectl-holdpoint"), clone.resolve("holdpoint"));
        Files.copy(
                clone.resolve("operator/lib-review/src/test/resources/corpus/03-destroy-all.json"),
                folder.resolve("plan.json"));

        Command.Result first = run(clone.resolve("holdpoint").toString(), "version");
        Command.Result second = run(plugin.toString(), "check", "plan.json");

        assertThat(first.exit()).as(first.output()).isZero();
        assertThat(first.output()).contains("building operator/app").containsPattern("(?m)^holdpoint [0-9]");
        assertThat(second.exit()).as(second.output()).isEqualTo(4);
        assertThat(second.output()).contains("aws_db_instance").doesNotContain("building");
        assertThat(Command.of("git", "status", "--porcelain").in(clone).run()).isEmpty();
    }
}
