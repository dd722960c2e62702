package dev.holdpoint.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.ContainerEngine;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.K3sCluster;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.NodeRequirements;
import dev.holdpoint.devtools.cluster.Pods;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.Providers;
import dev.holdpoint.devtools.image.PauseImage;
import dev.holdpoint.devtools.install.Kubectl;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ProvidersTest {
    @TempDir
    Path folder;

    private Providers providers() {
        Cache cache = new Cache(folder);
        return new Providers(
                folder, cache, new Progress(new PrintStream(OutputStream.nullOutputStream(), false), cache));
    }

    private static Optional<String> trouble() {
        return ContainerEngine.trouble(K3sCluster.IMAGE);
    }

    @Test
    void whoever_asks_for_k3s_where_it_cannot_run_hears_which_condition_failed() {
        Optional<String> trouble = trouble();
        assumeTrue(trouble.isPresent(), "k3s can run here");
        assertThatThrownBy(() -> providers().cluster("x", Providers.Choice.K3S))
                .isInstanceOf(ClusterTrouble.class)
                .hasMessage("k3s cannot run here: " + trouble.get());
    }

    @Test
    void the_choice_is_obeyed_and_kept_until_the_cluster_is_stopped() {
        assertThat(providers().cluster("x", Providers.Choice.NATIVE).provider()).isEqualTo("native");
        assertThat(providers().running("x").provider()).isEqualTo("native");
        assertThatThrownBy(() -> providers().cluster("x", Providers.Choice.K3S))
                .isInstanceOf(ClusterTrouble.class)
                .hasMessageContaining("provided by native");
    }

    /** {@code dev down --purge} deletes what all clusters live on. */
    @Test
    void a_cluster_of_which_anything_runs_is_at_work_until_it_is_stopped() {
        Daemons daemons = new Daemons(folder.resolve("clusters/busy"));
        new Daemons(folder.resolve("clusters/idle"));
        daemons.start("etcd", List.of("sleep", "60"), Map.of());
        try {
            assertThat(providers().atWork()).containsExactly("busy");
        } finally {
            daemons.stop("etcd", Duration.ZERO);
        }
        assertThat(providers().atWork()).isEmpty();
    }

    @Test
    void whoever_names_none_gets_the_native_one_where_it_runs_pods() {
        assumeTrue(NodeRequirements.probe() instanceof Pods.Run, "no pods here");
        assertThat(providers().cluster("x", null).provider()).isEqualTo("native");
    }

    @Test
    void a_person_types_native_or_k3s() {
        var line = new CommandLine(new Words());
        line.parseArgs("--cluster=native");
        assertThat(line.<Words>getCommand().choice).isEqualTo(Providers.Choice.NATIVE);
        line.parseArgs("--cluster=k3s");
        assertThat(line.<Words>getCommand().choice).isEqualTo(Providers.Choice.K3S);
    }

    private static final class Words {
        @CommandLine.Option(names = "--cluster")
        private Providers.Choice choice;
    }

    /** Skipped, with the condition that failed, wherever there is no privileged container engine. */
    @Test
    void k3s_accepts_a_client_certificate_and_runs_an_imported_image() {
        trouble().ifPresent(why -> assumeTrue(false, why));
        LocalCluster cluster =
                providers().cluster("k3s-test-" + ProcessHandle.current().pid(), Providers.Choice.K3S);
        try {
            cluster.up();
            Cache cache = Cache.ofThisMachine();
            Kubectl ada = new Kubectl(
                    new GoTools(ClusterExtension.ROOT, cache, new Progress(System.err, cache)).binary(GoTool.KUBECTL),
                    cluster.kubeconfig(ClientIdentity.of("ada", "system:masters")));
            String image = cluster.importImage(new PauseImage(cache).tar(), PauseImage.NAME);

            assertThat(ada.run("auth", "whoami")).contains("ada", "system:masters");
            ada.run("run", "one", "--image=" + image, "--image-pull-policy=Never");
            assertThat(ada.run("wait", "--for=condition=Ready", "pod/one", "--timeout=110s"))
                    .contains("condition met");
        } finally {
            cluster.down();
        }
    }
}
