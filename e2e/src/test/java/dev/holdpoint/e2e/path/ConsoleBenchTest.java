package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.e2e.cluster.BareCluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Measures the console's lists and memory against a real API server. Started by {@code bench/console.sh}. */
@EnabledIfEnvironmentVariable(named = "HOLDPOINT_BENCH_TABLE", matches = ".+")
final class ConsoleBenchTest {
    private static final int CHANGES =
            Integer.parseInt(System.getenv().getOrDefault("HOLDPOINT_BENCH_CHANGES", "10000"));
    private static final int REQUESTS = 21;
    private static final String STARTED = "The console is at ";

    private final StringBuilder table = new StringBuilder("| Measure | Result |\n| --- | --- |\n");

    @Test
    void measure(@TempDir Path folder) throws IOException {
        Daemons daemons = new Daemons(folder);
        try (BareCluster bare = BareCluster.start()) {
            fill(bare);
            long began = System.nanoTime();
            long pid = daemons.start("console", command(bare), Map.of("MALLOC_ARENA_MAX", "2"));
            try {
                TestInstallation.until(
                        () -> "the console starts: " + log(daemons),
                        () -> log(daemons).contains(STARTED));
                String console =
                        log(daemons).split(STARTED)[1].lines().findFirst().orElseThrow();
                String all = String.format(Locale.ROOT, " of %,d<", CHANGES);
                TestInstallation.until(
                        () -> "all changes are listed",
                        () -> page(console + "/changes").contains(all));
                row("From the start until " + CHANGES + " changes are listed", millisSince(began) + " ms");
                for (String path : List.of("/", "/changes", "/changes?page=100", "/changes?q=change+7")) {
                    time(console, path);
                }
                String peak = Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                        .filter(line -> line.startsWith("VmHWM:"))
                        .findFirst()
                        .orElseThrow();
                row("Peak resident memory", Long.parseLong(peak.replaceAll("\\D", "")) / 1024 + " MB");
            } finally {
                daemons.stop("console", Duration.ofSeconds(5));
            }
        }
        Files.writeString(Path.of(System.getenv("HOLDPOINT_BENCH_TABLE")), table);
    }

    /** With the JVM options of the chart and the image. */
    private static List<String> command(BareCluster bare) {
        List<String> words = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        words.addAll(List.of("-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmn16m -Xms24m -Xmx300m -jar".split(" ")));
        words.addAll(List.of(Images.jar(bare.root()).toString(), "console", "--port=0", "--root=" + "0".repeat(64)));
        words.add("--kubeconfig=" + bare.cluster().adminKubeconfig());
        return words;
    }

    /** All changes are open, so the first page has to sort them all too. */
    private static void fill(BareCluster bare) {
        Kubectl admin = new Kubectl(bare.cluster().kubectl(), bare.cluster().adminKubeconfig());
        admin.run("apply", "--server-side", "-f", bare.root().resolve("crds").toString());
        admin.run("wait", "--for=condition=Established", "crd", "--all");
        admin.run("create", "namespace", TestInstallation.AGENTS);
        Config config = Config.fromKubeconfig(bare.cluster().adminKubeconfig().toFile());
        try (KubernetesClient client =
                        new KubernetesClientBuilder().withConfig(config).build();
                ExecutorService writers = Executors.newFixedThreadPool(6)) {
            IntStream.range(0, CHANGES)
                    .mapToObj(number -> CompletableFuture.runAsync(() -> create(client, number), writers))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static void create(KubernetesClient client, int number) {
        InfrastructureChange change = client.resource(
                        Asks.create("change-" + number, "more.tf", "# A line of an edit.\n".repeat(200), 1))
                .create();
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = Phase.Pending;
        change.getStatus().nextActor = "holdpoint";
        change.getStatus().message =
                "Waiting for the stack, which is busy with the change before number " + number + ".";
        client.resource(change).updateStatus();
    }

    private void time(String console, String path) {
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < REQUESTS; i++) {
            long began = System.nanoTime();
            String page = page(console + path);
            times.add(millisSince(began));
            assertThat(page).contains("change-");
        }
        times.sort(null);
        row("`" + path + "`", "median " + times.get(REQUESTS / 2) + " ms, slowest " + times.getLast() + " ms");
    }

    private static long millisSince(long began) {
        return Duration.ofNanos(System.nanoTime() - began).toMillis();
    }

    private static String log(Daemons daemons) {
        return TextFile.readIfThere(daemons.log("console")).orElse("");
    }

    private static String page(String url) {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void row(String measure, String result) {
        table.append("| ").append(measure).append(" | ").append(result).append(" |\n");
    }
}
