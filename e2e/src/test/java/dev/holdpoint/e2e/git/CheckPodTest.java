package dev.holdpoint.e2e.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.review.engine.TofuEngine;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.runner.Sidecar;
import dev.holdpoint.testing.MemoryRunApi;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sidecar and the wrapper of a check run, in this process, against a real Git server. */
final class CheckPodTest {
    @Test
    void a_check_run_needs_no_engine_and_trusts_the_repositorys_authority(@TempDir Path folder) throws Exception {
        try (GitScene scene = new GitScene(Files.createDirectory(folder.resolve("git")))) {
            byte[] pem = scene.pem().getBytes(UTF_8);
            Tree tree = ((Tree.Reading.Sound)
                            Tree.read(List.of(new TreeEntry(StackCheck.AUTHORITIES_FILE, TreeEntry.REGULAR, pem))))
                    .tree();
            RunApi.Assignment check = new RunApi.Assignment(
                            "",
                            "",
                            "",
                            "",
                            Map.of(StackCheck.AUTHORITIES_FILE, pem),
                            tree.digest().hex(),
                            "",
                            Optional.empty(),
                            Optional.empty(),
                            60)
                    .in(Map.of(
                            StackCheck.GIT,
                            scene.url(),
                            StackCheck.NAME,
                            "127.0.0.1",
                            StackCheck.BLOCKED,
                            "//" + URI.create(scene.url()).getAuthority()));
            MemoryRunApi operator = new MemoryRunApi(pod -> Optional.of(check));
            RunClient line = operator.line(new RunApi.RunPod(RunKind.PLAN, "ns", "pod", "uid", "job", "change", 1));
            RunPaths paths = new RunPaths(folder.resolve("pod"));
            PrintStream log = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);

            try (Sidecar sidecar = new Sidecar(
                    RunKind.PLAN,
                    new Sidecar.Parts(paths, line, new TofuEngine(), Duration.ofSeconds(5), log)
                            .storing(line::deliverLog),
                    null)) {
                sidecar.start();
                assertThat(new EngineRun(paths, new TofuEngine(), log, Map.of()).run(RunKind.PLAN, false))
                        .isEqualTo(EngineRun.DONE);
            }

            assertThat(StackCheck.decode(
                            ((RunApi.Delivery.Checked) operator.kept().getFirst()).report()))
                    .extracting(
                            result -> result.outcome + " " + result.message.substring(0, result.message.indexOf(':')))
                    .containsExactly(
                            "Passed DNS",
                            "Passed forge",
                            "Warning cloud",
                            "Unprotected NetworkPolicies are not enforced");
        }
    }
}
