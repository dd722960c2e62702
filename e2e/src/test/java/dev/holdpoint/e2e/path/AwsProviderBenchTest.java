package dev.holdpoint.e2e.path;

import dev.holdpoint.api.Phase;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.registry.CondaProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Times a change with the downloaded AWS provider beside the bare engine. Started by {@code bench/aws-provider.sh}. */
@AtThePlace
@EnabledIfEnvironmentVariable(named = "HOLDPOINT_BENCH_TABLE", matches = ".+")
final class AwsProviderBenchTest {
    private static final int ROUNDS = Integer.parseInt(System.getenv().getOrDefault("HOLDPOINT_BENCH_ROUNDS", "3"));

    /** For the warm pool to start and for the pods of the last change to end. */
    private static final Duration SETTLE = Duration.ofSeconds(15);

    /** Plans without contacting AWS. */
    private static final String QUEUES = """
            provider "aws" {
              region                      = "eu-central-1"
              access_key                  = "none"
              secret_key                  = "none"
              skip_credentials_validation = true
              skip_requesting_account_id  = true
              skip_metadata_api_check     = true
            }
            resource "aws_sqs_queue" "bench" {
              count = 10
              name  = "bench-${count.index}"
            }
            """;

    @TempDir
    Path folder;

    private int changes;

    @Test
    void measure(TestInstallation place) throws IOException, InterruptedException {
        place.first();
        List<Double> bare = new ArrayList<>();
        List<Double> warm = new ArrayList<>();
        List<Double> cold = new ArrayList<>();
        double first;
        try (DownloadingStack stack = new DownloadingStack(place, CondaProvider.AWS, "~> 6.0")) {
            prepare(place);
            first = review(place);
            for (int round = 0; round < ROUNDS; round++) {
                bare.add(bare(place));
                warm.add(review(place));
                // A new version of the settings ends the warm pool and keeps the cache.
                stack.signAgain();
                Thread.sleep(SETTLE);
                cold.add(review(place));
            }
        }
        double base = median(bare);
        Files.writeString(
                Path.of(System.getenv("HOLDPOINT_BENCH_TABLE")),
                "| AWS provider " + CondaProvider.AWS.version()
                        + ", 10 new resources | median s | least to most | times bare |\n"
                        + "|---|---|---|---|\n"
                        + row("bare init + plan + show", bare, base)
                        + row("create to AwaitingApproval, warm pool", warm, base)
                        + row("create to AwaitingApproval, new pods", cold, base)
                        + row("the same, with the first download", List.of(first), base));
    }

    private double review(TestInstallation place) throws InterruptedException {
        String name = "bench-" + ++changes;
        long start = System.nanoTime();
        place.ask(Asks.create(name, "stacks/shop/bench.tf", QUEUES, 10));
        place.await(name, Phase.AwaitingApproval);
        double seconds = since(start);
        place.withdraw(name);
        place.awaitCleanEnd(name);
        Thread.sleep(SETTLE);
        return seconds;
    }

    /** The bare engine gets the unpacked provider in a filesystem mirror, and a lock file. */
    private void prepare(TestInstallation place) throws IOException {
        Cache cache = place.installed().cache();
        Path link = folder.resolve("mirror/registry.opentofu.org/hashicorp/aws")
                .resolve(CondaProvider.AWS.version())
                .resolve(ProviderPackage.platform());
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, CondaProvider.AWS.install(cache, new Progress(System.err, cache)));
        Files.writeString(
                folder.resolve("tofurc"),
                "provider_installation {\n  filesystem_mirror {\n    path = \"" + folder.resolve("mirror")
                        + "\"\n  }\n}\n");
        Files.writeString(folder.resolve("bench.tf"), QUEUES);
        tofu(place, "init");
    }

    private double bare(TestInstallation place) {
        FileTree.delete(folder.resolve(".terraform"));
        long start = System.nanoTime();
        tofu(place, "init");
        tofu(place, "plan", "-out=plan.tfplan");
        tofu(place, "show", "-json", "plan.tfplan");
        return since(start);
    }

    private void tofu(TestInstallation place, String... arguments) {
        Cache cache = place.installed().cache();
        Path tofu = new GoTools(place.installed().root(), cache, new Progress(System.err, cache)).binary(GoTool.TOFU);
        Command.of(Stream.concat(Stream.of(tofu.toString()), Stream.of(arguments))
                        .toList())
                .in(folder)
                .with("TF_CLI_CONFIG_FILE", folder.resolve("tofurc").toString())
                .within(Duration.ofMinutes(10))
                .run();
    }

    private static double since(long start) {
        return (System.nanoTime() - start) / 1e9;
    }

    private static double median(List<Double> seconds) {
        return seconds.stream().sorted().toList().get(seconds.size() / 2);
    }

    private static String row(String name, List<Double> seconds, double bare) {
        List<Double> sorted = seconds.stream().sorted().toList();
        return String.format(
                Locale.ROOT,
                "| %s | %.1f | %.1f to %.1f | %.2f |\n",
                name,
                median(seconds),
                sorted.getFirst(),
                sorted.getLast(),
                median(seconds) / bare);
    }
}
