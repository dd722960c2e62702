package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.ProcFs;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonsTest {
    /** Ends its first thread alone (the system call, not the library's exit), as a kill may end it before the others. */
    private static final String FIRST_THREAD_ENDS = """
            import ctypes, platform, threading, time
            threading.Thread(target=lambda: time.sleep(120)).start()
            ctypes.CDLL(None).syscall({'x86_64': 60, 'aarch64': 93}[platform.machine()], 0)
            """;

    @Test
    void a_process_whose_first_thread_ended_still_holds_its_ports_and_counts_as_alive(@TempDir Path state) {
        assumeTrue(Command.of("python3", "--version").attempt().ok(), "python3 is not on this machine");
        Daemons daemons = new Daemons(state);
        long pid = daemons.start("threads", List.of("python3", "-c", FIRST_THREAD_ENDS), Map.of());
        try {
            Wait.until(
                    "the first thread is a zombie",
                    Duration.ofSeconds(20),
                    () -> TextFile.readIfThere(Path.of("/proc/" + pid + "/stat"))
                            .orElseThrow()
                            .contains(") Z "));
            assertThat(daemons.alive("threads")).contains(pid);
        } finally {
            daemons.stop("threads", Duration.ZERO);
        }
        assertThat(ProcFs.startTime(pid)).isEmpty();
    }

    @Test
    void stopping_a_cluster_ends_its_pods_after_the_cache_was_deleted(@TempDir Path folder) {
        Cache cache = new Cache(folder.resolve("cache"));
        Path file = folder.resolve("pod");
        long node = new Daemons(cache.folder("clusters", "demo"))
                .start(
                        "node",
                        List.of("sh", "-c", "env -i sleep 120 & echo $! >\"$0\"; wait", file.toString()),
                        Map.of());
        Wait.until(
                "the pod has started",
                Duration.ofSeconds(20),
                () -> TextFile.readIfThere(file).orElse("").endsWith("\n"));
        long pod = Long.parseLong(TextFile.readIfThere(file).orElseThrow().strip());
        FileTree.delete(cache.root());

        new NativeCluster(NativeCluster.Options.withProcessNode(folder, cache, "demo", new Progress(System.err, cache)))
                .down();

        assertThat(ProcFs.startTime(node)).isEmpty();
        assertThat(ProcFs.startTime(pod)).isEmpty();
    }
}
