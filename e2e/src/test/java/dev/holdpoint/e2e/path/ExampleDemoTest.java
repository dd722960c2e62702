package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.e2e.cluster.Cache;
import dev.holdpoint.e2e.cluster.GoTool;
import dev.holdpoint.e2e.cluster.GoTools;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.cluster.Progress;
import dev.holdpoint.e2e.demo.ExampleDemo;
import dev.holdpoint.e2e.demo.ExistingState;
import dev.holdpoint.e2e.demo.Show;
import dev.holdpoint.e2e.install.ExampleShop;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code ./holdpoint demo} shows: the main job on a real cluster and a real Gitea. */
@Tag("slow")
final class ExampleDemoTest {
    @Test
    void an_ordinary_repository_goes_from_import_to_a_merged_pull_request_and_a_refusal() throws IOException {
        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        Path root = Path.of(System.getProperty("holdpoint.root", "."));
        InstalledCluster.trouble()
                .or(() -> new GoTools(root, cache, progress).unavailable(GoTool.GITEA))
                .ifPresent(why -> abort(why));
        InstalledCluster installed = InstalledCluster.withExample();
        try {
            ByteArrayOutputStream shown = new ByteArrayOutputStream();
            int failures = new ExampleDemo(
                            DemoTest.site(installed),
                            new ExampleShop(root, cache, installed.name(), progress),
                            new ExistingState(root, cache, progress),
                            new Show(new PrintStream(shown, true, StandardCharsets.UTF_8)))
                    .play();
            String transcript = shown.toString(StandardCharsets.UTF_8);
            assertThat(failures).as(transcript).isZero();
            assertThat(transcript)
                    .contains(
                            "✓ the state is imported",
                            "✓ the pull request shows as merged",
                            "✓ the deletion guard refuses");
        } finally {
            installed.stop();
        }
    }
}
