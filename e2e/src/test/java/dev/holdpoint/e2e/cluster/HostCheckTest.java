package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Host;
import dev.holdpoint.devtools.cluster.HostCheck;
import dev.holdpoint.devtools.cluster.Site;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostCheckTest {
    @TempDir
    private Path root;

    @BeforeEach
    void aLaptopWithEightGigabytes() {
        write("proc/meminfo", "MemTotal:        7902312 kB\nMemFree:          201124 kB\n");
        write("sys/fs/cgroup/cgroup.controllers", "cpuset cpu io memory pids\n");
        write("sys/fs/cgroup/memory.max", "max\n");
        routes("eth0\t00000000\t0101A8C0\t0003\t0\t0\t0\t00000000");
    }

    private void write(String file, String text) {
        TextFile.write(root.resolve(file), text);
    }

    private void routes(String... rows) {
        write(
                "proc/net/route",
                "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\n" + String.join("\n", rows));
    }

    private List<String> missing(boolean ownNode) {
        return HostCheck.missing(new Host(root), ownNode);
    }

    @Test
    void everything_that_is_missing_is_named_at_once() {
        write("sys/fs/cgroup/memory.max", "4294967296\n");
        write("sys/fs/cgroup/cgroup.controllers", "cpu pids\n");
        write("proc/net/tcp", "  sl  local_address rem_address   st\n   0: 00000000:01BB 00000000:0000 0A\n");
        write("proc/net/tcp6", "0: %1$s:0BB8 %1$s:0000 0A\n".formatted("0".repeat(32)));
        routes("flannel.1\t0000F40A\t00000000\t0001\t0\t0\t0\t0000FFFF");

        assertThat(String.join("\n", missing(true)))
                .hasLineCount(5)
                .containsSubsequence(
                        "has 4.0 GiB", "Port 443", "Port 3000", "10.244.0.0/16 on flannel.1", "cpuset, memory");
        assertThat(String.join("\n", missing(false))).hasLineCount(2).contains("has 4.0 GiB", "Port 3000");
    }

    @Test
    void a_running_demo_a_server_on_loopback_and_a_wide_vpn_are_no_obstacle() {
        write("proc/net/tcp", "0: 0100600A:01BB 00000000:0000 0A\n1: 0100007F:0BB8 00000000:0000 0A\n");
        routes(
                "holdpoint0\t0000F40A\t00000000\t0001\t0\t0\t0\t00FFFFFF",
                "tun0\t0000000A\t00000000\t0001\t0\t0\t0\t000000FF");

        assertThat(missing(true)).isEmpty();
        assertThat(new Site(0, true).conflicts(new Host(root).routes())).isEmpty();
    }

    @Test
    void a_process_node_needs_only_memory() {
        write("sys/fs/cgroup/cgroup.controllers", "");
        write("proc/net/tcp", "0: 00000000:0BB8 00000000:0000 0A\n");
        write("sys/fs/cgroup/memory.max", "4294967296\n");
        assertThat(HostCheck.missingForProcesses(new Host(root))).isEmpty();

        write("sys/fs/cgroup/memory.max", "2147483648\n");
        assertThat(HostCheck.missingForProcesses(new Host(root)))
                .singleElement()
                .asString()
                .contains("has 2.0 GiB", "needs 4 GiB");
    }

    @Test
    void the_warm_pool_needs_a_larger_machine() {
        assertThat(HostCheck.hasRoomForWarmPool(new Host(root))).isFalse();
        write("proc/meminfo", "MemTotal: 16000000 kB\n");
        assertThat(HostCheck.hasRoomForWarmPool(new Host(root))).isTrue();
    }

    @Test
    void a_range_that_is_taken_leaves_the_next_site() {
        routes("cni0\t0000F40A\t00000000\t0001\t0\t0\t0\t00FFFFFF");

        assertThat(missing(true)).isEmpty();
        assertThat(new Site(0, true).conflicts(new Host(root).routes())).hasSize(1);
        assertThat(new Site(1, true).conflicts(new Host(root).routes())).isEmpty();
    }

    @Test
    void the_controllers_of_cgroup_v1_are_folders() throws IOException {
        Files.delete(root.resolve("sys/fs/cgroup/cgroup.controllers"));
        List.of("cpu", "cpuset", "memory").forEach(name -> write("sys/fs/cgroup/" + name + "/tasks", ""));
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");

        assertThat(missing(true)).singleElement().asString().contains("needs: pids.");
    }
}
