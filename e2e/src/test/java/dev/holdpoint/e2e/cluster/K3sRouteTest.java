package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.cloud.tools.jib.api.Jib;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Containerd;
import dev.holdpoint.devtools.cluster.ControlPlane;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.K3sCluster;
import dev.holdpoint.devtools.cluster.Kubeconfig;
import dev.holdpoint.devtools.cluster.NativeParts;
import dev.holdpoint.devtools.cluster.NodeNetwork;
import dev.holdpoint.devtools.cluster.NodeRequirements;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.Site;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.LocalImage;
import dev.holdpoint.devtools.install.Kubectl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The parts of the k3s route that need no container: a real API server with k3s's two CAs, and the real containerd of the {@code PATH}. A
 * script in place of {@code docker} runs the container's commands on this machine.
 */
class K3sRouteTest {
    private final Cache cache = Cache.ofThisMachine();
    private final Progress progress = new Progress(System.err, cache);
    private final GoTools tools = new GoTools(ClusterExtension.ROOT, cache, progress);

    @TempDir
    private Path folder;

    private NativeParts parts(Authority clients) {
        return new NativeParts(folder, Site.of(folder, false), clients, new Daemons(folder), tools);
    }

    private K3sCluster k3s(Path containerdSocket) throws IOException {
        Path docker = TextFile.write(folder.resolve("docker"), """
                #!/bin/bash
                files='%s'
                case "$1 $3" in
                  ps*) echo k3s ;;
                  cp*) cp "$2" "$files/${3##*/}" ;;
                  'exec cat' | 'exec rm') "$3" "$files/${4##*/}" ;;
                  'exec ctr') shift 3; ctr --address '%s' "${@/#\\/tmp/$files}" ;;
                  *) exit 1 ;;
                esac
                """.formatted(
                        Files.createDirectories(folder.resolve("container")), containerdSocket));
        assertThat(docker.toFile().setExecutable(true)).isTrue();
        return new K3sCluster(new Cache(folder), "k3s", progress, docker.toString());
    }

    /** As k3s makes it: a P-256 key in SEC 1 form, and a name that ends with a time. */
    private Authority k3sAuthority(String kind) throws IOException {
        Path own = Files.createDirectory(folder.resolve(kind));
        Command.of("openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", "ca.key")
                .in(own)
                .run();
        Command.of(
                        "openssl",
                        "req",
                        "-x509",
                        "-key",
                        "ca.key",
                        "-subj",
                        "/CN=k3s-" + kind + "-ca@1798761600",
                        "-out",
                        "ca.crt")
                .in(own)
                .run();
        for (String file : List.of("ca.crt", "ca.key")) {
            Files.copy(own.resolve(file), folder.resolve("container").resolve(kind + "-" + file));
        }
        return new Authority(own);
    }

    @Test
    void kubeconfigs_reach_an_api_server_with_separate_client_and_server_authorities() throws IOException {
        ClusterExtension.trouble(false).ifPresent(why -> abort(why));
        K3sCluster k3s = k3s(folder.resolve("no-containerd"));
        NativeParts parts = parts(k3sAuthority("client"));
        ControlPlane plane = new ControlPlane(parts, k3sAuthority("server"), Optional.empty());
        TextFile.write(
                folder.resolve("clusters/k3s/port"),
                Integer.toString(parts.site().apiPort()));
        try {
            plane.start();
            k3s.fetchAuthorities();
            Kubectl admin = new Kubectl(tools.binary(GoTool.KUBECTL), k3s.adminKubeconfig());
            admin.run("create", "serviceaccount", "claude");
            String token = admin.run("create", "token", "claude").strip();

            assertThat(whoAmI(k3s.kubeconfig(ClientIdentity.of("cleo", "platform"))))
                    .contains("cleo", "platform");
            assertThat(whoAmI(k3s.kubeconfig(folder.resolve("agent"), token)))
                    .contains("system:serviceaccount:default:claude");
            assertThat(whoAmI(Kubeconfig.write(
                            folder.resolve("wrong"),
                            k3s.apiServer(),
                            k3s.authority().certificateFile(),
                            token)))
                    .as("the client CA does not verify the server")
                    .contains("unknown authority");
        } finally {
            plane.stop();
        }
    }

    private String whoAmI(Path kubeconfig) {
        return new Kubectl(tools.binary(GoTool.KUBECTL), kubeconfig)
                .attempt("auth", "whoami")
                .output();
    }

    @Test
    void an_image_is_imported_by_digest_and_an_earlier_one_is_never_taken_for_it() throws IOException {
        ClusterExtension.trouble(true).ifPresent(why -> abort(why));
        NodeRequirements.install(progress);
        NativeParts parts = parts(new Authority(Files.createDirectory(folder.resolve("pki"))));
        Containerd containerd =
                new Containerd(folder.resolve("containerd"), parts, new NodeNetwork(folder, parts.site()));
        K3sCluster k3s = k3s(containerd.socket());
        containerd.makeRunFolder();
        try {
            containerd.start();
            String first = k3s.importImage(image("localhost/shop", "1"), "localhost/shop");
            String second = k3s.importImage(image("localhost/shop", "2"), "localhost/shop");

            assertThat(List.of(first, second))
                    .doesNotHaveDuplicates()
                    .allMatch(it -> it.matches("localhost/shop@sha256:[0-9a-f]{64}"))
                    .allMatch(containerd::has);
            assertThat(k3s.importImage(image("localhost/shop", "1"), "localhost/shop"))
                    .isEqualTo(first);
            assertThatThrownBy(() -> k3s.importImage(image("localhost/other", "3"), "localhost/shop"))
                    .isInstanceOf(ClusterTrouble.class)
                    .hasMessageContaining("does not list localhost/shop:latest");
        } finally {
            containerd.stop();
            containerd.removeRunFolder();
        }
    }

    private Path image(String name, String content) throws IOException {
        return LocalImage.write(
                Optional.empty(),
                Jib.fromScratch().addLayer(List.of(TextFile.write(folder.resolve("file-" + content), content)), "/"),
                name,
                folder.resolve("image.tar"));
    }
}
