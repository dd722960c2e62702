package dev.holdpoint.e2e.forge;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.RefScope;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.GitShop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Times the rounds of a change on repositories with a large history and on a small one, in turns. The operator, the attestor
 * and Gitea are real; plans are recorded ones, so the engine's time is in no figure. Started by {@code bench/large-repository.sh}.
 */
@ExtendWith(GiteaExtension.class)
@EnabledIfEnvironmentVariable(named = "HOLDPOINT_BENCH_TABLE", matches = ".+")
final class LargeRepositoryBenchTest {
    private static final int ROUNDS = Integer.parseInt(System.getenv().getOrDefault("HOLDPOINT_BENCH_ROUNDS", "7"));
    private static final int COMMITS =
            Integer.parseInt(System.getenv().getOrDefault("HOLDPOINT_BENCH_COMMITS", "50000"));

    @TempDir
    private Path folder;

    /** One repository with the shop's change on it. */
    private final class Subject {
        final String name;
        final GiteaRepository hosted;
        final ShopWorld world;
        final ShopAtWork roles;
        final List<Double> rounds = new ArrayList<>();
        double firstFetch;

        Subject(String name, GiteaExtension.Running running) throws IOException {
            this.name = name;
            hosted = new GiteaRepository(running);
            world = new ShopWorld(new GitShop(
                    Files.createDirectory(folder.resolve(hosted.name)),
                    Optional.of(
                            new GitShop.Hosted(hosted.folder(), hosted.remote("operator"), hosted.cloning("ada")))));
            roles = new ShopAtWork(world);
        }

        String git(String... words) {
            return LargeHistory.git(hosted.folder(), words);
        }

        void start() {
            firstFetch = seconds(
                    () -> world.ports().repositories().apply(world.repository()).fetch());
            roles.publish();
        }

        /** A commit to the stack on the base branch starts the next round. */
        void round() throws IOException, InterruptedException {
            int next = roles.change().getStatus().round + 1;
            LargeHistory.fastImport(
                    hosted.folder(),
                    out -> LargeHistory.commit(
                            out,
                            "main",
                            "from refs/heads/main^0\n",
                            "shop/main.tf",
                            ("locals {}\n# " + next + "\n").getBytes(US_ASCII),
                            System.currentTimeMillis() / 1000));
            rounds.add(seconds(roles::publishRound));
            assertThat(roles.change().getStatus().round).isEqualTo(next);
            assertThat(roles.change().getStatus().phase).isEqualTo(Phase.AwaitingApproval);
        }

        double applyFetch() {
            Path objects = folder.resolve("apply");
            try (JGitRepository cold = new JGitRepository(
                    objects, hosted.remote("operator"), RefScope.of("main", new ChangeId("agents", "more-memory")))) {
                return seconds(cold::fetch);
            } finally {
                FileTree.delete(objects);
            }
        }

        String row() {
            List<Double> sorted = rounds.stream().sorted().toList();
            return String.format(
                    Locale.ROOT,
                    "| %s | %.1f s | %.2f s (%.2f to %.2f) | %.1f s |%n",
                    name,
                    firstFetch,
                    sorted.get(sorted.size() / 2),
                    sorted.getFirst(),
                    sorted.getLast(),
                    applyFetch());
        }
    }

    @Test
    @Timeout(3600)
    void measure(GiteaExtension.Running running) throws IOException, InterruptedException {
        Subject small = new Subject("Small", running);
        Subject beside = new Subject("History on 1,000 other branches and tags", running);
        Subject below = new Subject("History in the base branch", running);
        List<Subject> all = List.of(small, beside, below);
        try {
            LargeHistory.write(beside.hosted.folder(), COMMITS);
            mergeHistory(beside, below);
            all.forEach(Subject::start);
            for (int round = 0; round < ROUNDS; round++) {
                for (Subject subject : all) {
                    subject.round();
                }
            }
            StringBuilder table = new StringBuilder(COMMITS + " commits; "
                            + beside.git("count-objects", "-vH")
                                    .lines()
                                    .filter(line -> line.startsWith("size-pack"))
                                    .findFirst()
                                    .orElseThrow()
                            + "\n\n")
                    .append("| Repository | First fetch | One round | An apply run's fetch |\n|---|---|---|---|\n");
            all.forEach(subject -> table.append(subject.row()));
            Files.writeString(Path.of(System.getenv("HOLDPOINT_BENCH_TABLE")), table);
        } finally {
            all.forEach(subject -> {
                subject.world.close();
                subject.hosted.close();
            });
        }
    }

    /** Makes the history an ancestor of the other repository's base branch, without a second copy on the server's disk. */
    private static void mergeHistory(Subject from, Subject into) throws IOException {
        TextFile.write(
                into.hosted.folder().resolve("objects/info/alternates"),
                from.hosted.folder().resolve("objects") + "\n");
        LargeHistory.merge(into.hosted.folder(), from.git("rev-parse", "archive"));
    }

    private static double seconds(Runnable work) {
        long began = System.nanoTime();
        work.run();
        return (System.nanoTime() - began) / 1e9;
    }
}
