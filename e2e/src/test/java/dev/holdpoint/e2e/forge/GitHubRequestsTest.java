package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.forge.FakeForgeServer.Push;
import dev.holdpoint.e2e.forge.HostedRepository.ReviewAction;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.BusyShop;
import dev.holdpoint.reconcile.ShopWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** Counts the requests of the real operator and attestor, as two Apps, on the fake GitHub's clock. */
@InPodLane
class GitHubRequestsTest extends OnForge {
    private static final Duration POLL_INTERVAL = BusyShop.POLL_INTERVAL;
    private static final Duration EVENT = Duration.ofSeconds(20);

    private final StringBuilder table = new StringBuilder("| | Counted | Sent, with 304s |\n|---|---|---|\n");
    private GitHubRepository repository;
    private ShopWorld world;
    private BusyShop roles;
    private Map<String, String> refs;

    GitHubRequestsTest() {
        super(GitHubRepository::withApps);
    }

    @BeforeEach
    void install() throws IOException {
        repository = (GitHubRepository) hosted;
        repository.rolesUseDisk = true;
        world = shop().world;
        roles = new BusyShop(world, repository.server.clock(), this::reportPushes);
        refs = repository.state.git.refs();
    }

    /** The roles push to the repository on disk, which is several times faster than HTTPS and no API request either way. */
    private void reportPushes() {
        Map<String, String> before = refs;
        refs = repository.state.git.refs();
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(refs.keySet());
        names.stream()
                .map(ref -> new Push(
                        repository.server.account("operator"),
                        ref,
                        Optional.ofNullable(before.get(ref)),
                        Optional.ofNullable(refs.get(ref))))
                .filter(push -> !push.before().equals(push.after()))
                .forEach(push -> repository.state.pushed(FakeGitHubState.PATH, push));
    }

    private void run(Duration time) {
        for (Instant end = repository.server.now().plus(time);
                repository.server.now().isBefore(end); ) {
            roles.poll();
            hosted.advance(POLL_INTERVAL);
        }
    }

    private long measure(String what, Runnable action, Duration time) {
        long before = repository.github.counted();
        int sent = hosted.requests().size();
        action.run();
        run(time);
        long counted = repository.github.counted() - before;
        String row = "| " + what + " | " + counted + " | " + (hosted.requests().size() - sent) + " |\n";
        table.append(row);
        System.err.print(row);
        return counted;
    }

    /** Opens the changes with one operator, then starts both roles afresh. Returns when every change has been read. */
    private void startWith(int changes) {
        // The set-up skips the limits on writes: at 500 an hour it would take so long that the first plans expire.
        AtomicReference<Forge> opener = new AtomicReference<>();
        roles.start(any -> opener.get(), Forges.NONE);
        repository.github.latency = Duration.ZERO;
        for (int count = 0; count < changes; count++) {
            if (count % 5 == 0) {
                opener.set(hosted.forge("operator"));
                repository.github.resetLimits();
            }
            roles.open("change-" + count);
            if (count % 5 == 4) {
                // As a forge does. With a pack for each push, listing the refs takes most of the time.
                repository.state.git.git("repack", "-a", "-d", "-k", "-q");
                repository.state.git.git("pack-refs", "--all");
            }
        }
        repository.github.resetLimits();
        repository.github.latency = FakeGitHub.LATENCY;
        hosted.advance(Duration.ofMinutes(1));
        restart("Both roles start without a checkpoint");
    }

    private void restart(String what) {
        Forge operator = hosted.forge("operator");
        Forge attestor = hosted.forge("attestor");
        measure(
                what,
                () -> {
                    roles.start(any -> operator, any -> attestor);
                    // As in a cluster, the attestor says in each status that it is rendering.
                    roles.poll();
                    roles.names().forEach(roles::render);
                    roles.poll();
                    roles.poll();
                },
                EVENT);
    }

    @Test
    void a_restart_reads_only_the_pull_requests_that_changed_meanwhile() {
        startWith(3);
        run(Duration.ofMinutes(1));
        hosted.review("carl", number("change-2"), ReviewAction.APPROVE);
        hosted.advance(Duration.ofMinutes(1));
        int before = hosted.requests().size();

        restart("Both roles restart");

        assertThat(roles.status("change-2").phase).isEqualTo(Phase.Approved);
        assertThat(hosted.requests().stream().skip(before))
                .anyMatch(it -> it.contains("/pulls/" + number("change-2")))
                .noneMatch(it ->
                        it.matches(".*/(pulls|issues)/(" + number("change-0") + "|" + number("change-1") + ")\\b.*"))
                .noneMatch(it -> it.contains("state=open"));
    }

    private long number(String change) {
        return roles.status(change).pullRequest.number;
    }

    @Test
    void idle_changes_are_not_read_again_and_a_review_still_counts_at_once() {
        startWith(3);
        int before = hosted.requests().size();
        for (int wake = 0; wake < 3; wake++) {
            roles.wakeAll();
            run(POLL_INTERVAL);
        }
        assertThat(hosted.requests().stream().skip(before))
                .isNotEmpty()
                .as("only the polls of updates and of the merge queue")
                .allMatch(it -> it.contains("sort=updated") || it.contains("gh-readonly-queue"));

        hosted.review("carl", number("change-2"), ReviewAction.APPROVE);
        run(POLL_INTERVAL);

        assertThat(roles.status("change-2").phase).isEqualTo(Phase.Approved);
    }

    /** Run by bench/github-requests.sh. */
    @Test
    @EnabledIfEnvironmentVariable(named = "HOLDPOINT_BENCH_TABLE", matches = ".+")
    void an_hour_with_many_open_changes() {
        int changes = Integer.parseInt(System.getenv("HOLDPOINT_BENCH_CHANGES"));
        world.signPolicy(policy -> policy.maxOpenChanges = changes + 1);
        startWith(changes);
        measure("One hour with " + changes + " changes that await approval", () -> {}, Duration.ofHours(1));
        assertThat(roles.names()).allSatisfy(name -> {
            assertThat(roles.status(name).phase).isEqualTo(Phase.AwaitingApproval);
            assertThat(roles.status(name).pullRequest.problem).isNull();
        });
        restart("Both roles restart");
        measure(
                "One new change, until it awaits approval",
                () -> {
                    roles.open("new");
                    roles.render("new");
                },
                EVENT);
        measure("One comment", () -> hosted.comment("dora", number("new"), "Why?"), EVENT);
        measure("One approval", () -> hosted.review("carl", number("new"), ReviewAction.APPROVE), EVENT);
        // With many changes the clock reaches the shop's freeze, in which an approved change keeps its phase.
        assertThat(roles.status("new"))
                .satisfiesAnyOf(
                        status -> assertThat(status.phase).isEqualTo(Phase.Approved),
                        status -> assertThat(status.message)
                                .startsWith("approved, and not applied yet: changes are frozen"));
        TextFile.write(Path.of(System.getenv("HOLDPOINT_BENCH_TABLE")), table.toString());
    }
}
