package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Host;
import dev.holdpoint.devtools.cluster.NodePackages;
import dev.holdpoint.devtools.cluster.NodeRequirements;
import dev.holdpoint.devtools.cluster.Pods;
import dev.holdpoint.devtools.cluster.TextFile;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each machine is a folder with the files that the check reads. */
class NodeRequirementsTest {
    @TempDir
    private Path root;

    @BeforeEach
    void aNewVirtualMachine() {
        status(0, "000001ffffffffff");
        write("proc/filesystems", "nodev\tsysfs\n\text4\n");
        write("proc/sys/kernel/osrelease", "6.8.0-51-generic\n");
        write("lib/modules/6.8.0-51-generic/modules.dep", "kernel/fs/overlayfs/overlay.ko.zst:\n");
        write("sys/fs/cgroup/cgroup.controllers", "cpuset cpu memory pids\n");
    }

    private void status(int user, String capabilities) {
        write(
                "proc/self/status",
                "Name:\tjava\nUid:\t%1$d\t%1$d\t%1$d\t%1$d\nCapEff:\t%2$s\n".formatted(user, capabilities));
    }

    private Path write(String file, String text) {
        return TextFile.write(root.resolve(file), text);
    }

    private void programs(String... files) {
        for (String file : files) {
            assertThat(write(file, "").toFile().setExecutable(true)).isTrue();
        }
    }

    private NodePackages packages() {
        return new NodePackages(new Host(root), "/opt/tools/bin");
    }

    private String refusal() {
        return NodeRequirements.probe(packages()) instanceof Pods.DoNotRun(String reason) ? reason : "pods run";
    }

    /** The first mask is Docker's default. */
    @ParameterizedTest
    @CsvSource({
        "00000000a80425fb, CAP_NET_ADMIN and CAP_SYS_ADMIN",
        "000001ffffffefff, CAP_NET_ADMIN",
        "000001ffffdfffff, CAP_SYS_ADMIN"
    })
    void root_without_a_capability_is_told_which(String mask, String lacking) {
        programs("usr/bin/apt-get");
        status(0, mask);

        assertThat(refusal()).contains("lacks " + lacking + ",");
    }

    @Test
    void another_user_is_told_that_pods_need_root() {
        status(1000, "0000000000000000");

        assertThat(refusal()).contains("need root");
    }

    @Test
    void the_overlay_module_need_not_be_loaded_yet() {
        programs("usr/bin/apt-get");
        assertThat(refusal()).isEqualTo("pods run");

        FileTree.delete(root.resolve("lib/modules"));
        assertThat(refusal()).contains("overlay");
    }

    @Test
    void ubuntu_gets_debians_keys_and_no_compiler() {
        programs("usr/bin/apt-get", "usr/sbin/ip", "opt/tools/bin/ssh-keygen");

        assertThat(packages().missing())
                .containsExactlyInAnyOrder(
                        "containerd",
                        "runc",
                        "debootstrap",
                        "iptables",
                        "containernetworking-plugins",
                        "debian-archive-keyring");
    }

    @Test
    void fedora_has_its_own_names_and_plugin_folder() {
        programs("usr/bin/dnf", "usr/libexec/cni/bridge");

        assertThat(refusal()).isEqualTo("pods run");
        assertThat(packages().missing())
                .containsExactlyInAnyOrder(
                        "containerd", "runc", "debootstrap", "iptables-nft", "iproute", "openssh-clients");
    }

    @Test
    void another_distribution_runs_pods_once_the_named_packages_are_installed() {
        programs("usr/bin/containerd", "usr/bin/ctr", "usr/bin/runc", "usr/bin/iptables", "usr/bin/ip");
        programs("usr/bin/ssh-keygen");
        assertThat(refusal()).endsWith(": debootstrap, containernetworking-plugins");

        programs("usr/bin/debootstrap", "opt/cni/bin/bridge");
        assertThat(refusal()).isEqualTo("pods run");
    }
}
