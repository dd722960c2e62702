package dev.holdpoint.e2e.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.NodeFirewall;
import dev.holdpoint.devtools.cluster.NodeRequirements;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node and two pods are network namespaces, with the real iptables. A script stands in for firewalld. */
class NodeFirewallTest {
    private static final String BRIDGE = "holdpoint0";
    private static final String GATEWAY = "10.244.0.1";
    private static final String SECOND_POD = "10.244.0.3";

    private final List<String> namespaces = new ArrayList<>();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    private String node;
    private NodeFirewall firewall;
    private Progress progress;

    @BeforeEach
    void aNodeWithABridge() {
        ClusterExtension.trouble(true).ifPresent(why -> abort(why));
        NodeRequirements.install(new Progress(System.err, new Cache(folder)));
        progress = new Progress(new PrintStream(said, true, UTF_8), new Cache(folder));
        node = namespace();
        in(node, "ip link add " + BRIDGE + " up type bridge nf_call_iptables 1");
        in(node, "ip addr add " + GATEWAY + "/24 dev " + BRIDGE);
        firewalld("exit 252");
        firewall = new NodeFirewall(
                BRIDGE, List.of("ip", "netns", "exec", node, "env", "PATH=" + folder + ":" + System.getenv("PATH")));
    }

    @AfterEach
    void deleteNamespaces() {
        namespaces.forEach(name -> Command.of("ip", "netns", "del", name).run());
    }

    private void firewalld(String script) {
        Path file = TextFile.write(folder.resolve("firewall-cmd"), "#!/bin/sh\n" + script);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private String namespace() {
        String name = "holdpoint-firewall-" + ProcessHandle.current().pid() + "-" + namespaces.size();
        Command.of("ip", "netns", "add", name).run();
        namespaces.add(name);
        return name;
    }

    private static String in(String namespace, String script) {
        return Command.of("ip", "netns", "exec", namespace, "sh", "-ec", script).run();
    }

    private String pod(String address) {
        String pod = namespace();
        in(
                node,
                "ip link add veth%d up master %s type veth peer eth0 netns %s"
                        .formatted(namespaces.size(), BRIDGE, pod));
        in(pod, "ip link set eth0 up; ip addr add " + address + "/24 dev eth0");
        return pod;
    }

    /** Nothing listens, so a packet that arrives is answered with a refusal, and a dropped one is not. */
    private static boolean reaches(String pod, String address) {
        return in(pod, "LC_ALL=C timeout 2 bash -c ': </dev/tcp/" + address + "/443' || true")
                .contains("Connection refused");
    }

    @Test
    void pods_pass_a_dropping_firewall_until_it_is_closed_again() {
        String pod = pod("10.244.0.2");
        pod(SECOND_POD);
        in(node, "iptables -P FORWARD DROP; iptables -A INPUT -j DROP");
        String before = in(node, "iptables -S");
        assertThat(reaches(pod, GATEWAY)).isFalse();

        firewall.open(progress);
        firewall.open(progress);

        assertThat(reaches(pod, GATEWAY)).isTrue();
        assertThat(reaches(pod, SECOND_POD)).isTrue();
        assertThat(said.toString(UTF_8))
                .hasLineCount(2)
                .contains("dev down", "-I INPUT -i holdpoint0 -j ACCEPT", "-I FORWARD -i holdpoint0 -o holdpoint0");

        firewall.close();
        firewall.close();

        assertThat(in(node, "iptables -S")).isEqualTo(before);
    }

    @Test
    void a_firewall_that_filters_nothing_is_left_alone() {
        firewall.open(progress);

        assertThat(in(node, "iptables -S")).doesNotContain(BRIDGE);
        assertThat(said.toString(UTF_8)).isEmpty();
    }

    @Test
    void firewalld_trusts_the_bridge_until_it_is_closed_again() {
        firewalld("""
                trusted="$(dirname "$0")/trusted"
                case "$*" in
                  --state) echo running ;;
                  '--zone=trusted --query-interface=holdpoint0') test -d "$trusted" ;;
                  '--zone=trusted --add-interface=holdpoint0') mkdir "$trusted" ;;
                  '--zone=trusted --remove-interface=holdpoint0') rmdir "$trusted" ;;
                  *) exit 2 ;;
                esac
                """);

        firewall.open(progress);
        firewall.open(progress);
        assertThat(folder.resolve("trusted")).exists();
        assertThat(said.toString(UTF_8)).hasLineCount(1).contains("firewall-cmd --zone=trusted");

        firewall.close();
        firewall.close();
        assertThat(folder.resolve("trusted")).doesNotExist();
    }
}
