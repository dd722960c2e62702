package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.ContainerEngine;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.K3sCluster;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of k3s's container, with a script in place of {@code docker} that keeps each container as a folder. */
class K3sContainerTest {
    @TempDir
    private Path folder;

    private String docker;

    @BeforeEach
    void aDockerEngine() throws IOException {
        Path script = write("docker", """
                #!/bin/bash
                cd "$(dirname "$0")"
                id="${*: -1}"
                case "$1 $2" in
                  info*) cat info ;;
                  network*) cat bridge ;;
                  'run --rm') ;;
                  run*) id="$(mktemp -d containers/XXXXXX)"; printf '%s\\n' "$@" >"$id/words"; [ -e crash ] || touch "$id/running" ;;
                  ps*) grep -lxF -- "--$id" containers/*/words 2>/dev/null | cut -d/ -f2 ;;
                  inspect*) if [ -e "containers/$id/running" ]; then echo 4711; else echo 0; fi ;;
                  start*) touch "containers/$id/running" ;;
                  exec*) [ -e "containers/$2/running" ] && echo "$id of $2" ;;
                  logs*) cat crash ;;
                  rm*) rm -r "containers/$id" ;;
                  *) exit 1 ;;
                esac
                """);
        assertThat(script.toFile().setExecutable(true)).isTrue();
        docker = script.toString();
        Files.createDirectory(folder.resolve("containers"));
        write("info", "Ubuntu 24.04.1 LTS [name=apparmor name=seccomp,profile=builtin name=cgroupns]");
        write("bridge", "[{\"Subnet\":\"127.0.0.0/8\",\"Gateway\":\"127.0.0.1\"}]");
    }

    private Path write(String file, String text) {
        return TextFile.write(folder.resolve(file), text);
    }

    private K3sCluster k3s(String cacheName) {
        Cache cache = new Cache(folder.resolve(cacheName));
        return new K3sCluster(cache, "demo", new Progress(System.err, cache), docker);
    }

    private List<Path> containers() throws IOException {
        try (var all = Files.list(folder.resolve("containers"))) {
            return all.toList();
        }
    }

    private Optional<String> trouble() {
        return ContainerEngine.trouble(docker, K3sCluster.IMAGE);
    }

    @Test
    void only_the_api_server_is_published_on_loopback_and_the_hosts_cgroups_stay_outside() throws IOException {
        K3sCluster k3s = k3s("cache");
        k3s.up();

        List<String> words = Files.readAllLines(containers().getFirst().resolve("words"));
        assertThat(words)
                .filteredOn(word -> word.startsWith("--publish"))
                .containsExactly("--publish=" + k3s.apiServer().getAuthority() + ":6443")
                .allMatch(word -> word.contains("=127.0.0.1:"));
        assertThat(words)
                .noneMatch(word -> word.contains("cgroupns") || word.contains("/sys/fs/cgroup"))
                .contains(
                        "--kubelet-arg=image-gc-high-threshold=100",
                        "--kubelet-arg=eviction-hard=memory.available<50Mi,nodefs.available<1%,imagefs.available<1%");
    }

    @Test
    void after_a_reboot_the_same_container_starts_and_down_leaves_none() throws IOException {
        k3s("cache").up();
        Path container = containers().getFirst();
        Files.delete(container.resolve("running"));
        assertThat(k3s("cache").status().running()).isFalse();

        k3s("cache").up();

        assertThat(k3s("cache").status().running()).isTrue();
        assertThat(containers()).containsExactly(container);
        k3s("cache").down();
        assertThat(containers()).isEmpty();
    }

    @Test
    void a_pruned_container_takes_its_certificates_with_it() throws IOException {
        k3s("cache").up();
        Path certificate = write("cache/clusters/demo/pki/client-ada.crt", "signed by the first container");
        FileTree.delete(containers().getFirst());

        k3s("cache").up();

        assertThat(certificate).doesNotExist();
        assertThat(certificate.resolveSibling("ca.crt"))
                .content()
                .contains("client-ca.crt of " + containers().getFirst().getFileName());
    }

    @Test
    void a_cluster_of_the_same_name_in_another_cache_is_left_alone() {
        k3s("ada").up();
        k3s("ben").up();

        k3s("ben").down();

        assertThat(k3s("ada").status().running()).isTrue();
    }

    @Test
    void a_k3s_that_ends_shows_its_log() {
        write("crash", "Failed to start ContainerManager");

        assertThatThrownBy(() -> k3s("cache").up())
                .isInstanceOf(ClusterTrouble.class)
                .hasMessageContainingAll("k3s ended", "Failed to start ContainerManager");
    }

    @Test
    void a_newly_installed_docker_names_no_gateway() {
        write("bridge", "[{\"Subnet\":\"127.0.0.0/8\"}]");

        assertThat(trouble()).isEmpty();
    }

    @Test
    void an_engine_whose_containers_cannot_reach_this_machine_is_refused() {
        write("bridge", "[{\"Subnet\":\"192.0.2.0/24\"}]");
        assertThat(trouble().orElseThrow()).contains("(192.0.2.1) is not an address of this machine");

        write("info", "Docker Desktop [name=seccomp,profile=unconfined name=cgroupns]");
        assertThat(trouble().orElseThrow()).contains("Docker Desktop");

        write("info", "Debian GNU/Linux 12 (bookworm) [name=seccomp,profile=builtin name=rootless name=cgroupns]");
        assertThat(trouble().orElseThrow()).contains("rootless");
    }
}
