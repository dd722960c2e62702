package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.NodeCgroups;
import dev.holdpoint.devtools.cluster.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCgroupsTest {
    @TempDir
    private Path folder;

    /** A new group of cgroup v2 is what a container sees as its root. */
    @Test
    void the_processes_of_a_containers_root_group_move_into_a_child() throws Exception {
        ClusterExtension.trouble(true).ifPresent(why -> abort(why));
        Path root = Stream.of("/sys/fs/cgroup", "/sys/fs/cgroup/unified")
                .map(Path::of)
                .filter(mount -> Files.exists(mount.resolve("cgroup.controllers")))
                .findFirst()
                .orElseGet(() -> abort("cgroup v2 is not mounted"))
                .resolve("holdpoint-test-" + ProcessHandle.current().pid());
        Files.createDirectory(root);
        Process process = new ProcessBuilder("sleep", "600").start();
        try {
            Files.writeString(root.resolve("cgroup.procs"), Long.toString(process.pid()));

            NodeCgroups.vacate(root, new Progress(System.err, new Cache(folder)));

            assertThat(Files.readString(root.resolve("cgroup.procs"))).isEmpty();
            assertThat(Files.readString(Path.of("/proc/" + process.pid(), "cgroup")))
                    .contains(root.getFileName() + "/init");
        } finally {
            process.destroyForcibly().waitFor();
            Files.deleteIfExists(root.resolve("init"));
            Files.delete(root);
        }
    }
}
