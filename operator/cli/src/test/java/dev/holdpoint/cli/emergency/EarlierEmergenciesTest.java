package dev.holdpoint.cli.emergency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.OutsideState;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The printed commands run in a shell with real Git, in a colleague's clone. The engine's place is taken by a list of the files. */
final class EarlierEmergenciesTest {
    private static final String SHELL = """
            export GIT_AUTHOR_NAME=x GIT_AUTHOR_EMAIL=x@shop.example GIT_COMMITTER_NAME=x GIT_COMMITTER_EMAIL=x@shop.example
            edit() { echo "$2" > shop/$1.tf && git add -A && git commit -qm "$1 $2"; }
            tofu() { [ "$1" != plan ] || grep . *.tf; }
            """;
    private static final Optional<Sha256> OBJECT = Optional.of(Sha256.of(new byte[1]));

    private ShopWorld world;
    private Path onCall;
    private long orders;

    @BeforeEach
    void applyAndLeaveACommitUnapplied(@TempDir Path folder) {
        world = new ShopWorld(folder);
        onCall = world.git.clone("on-call");
        world.shop.changeCommit = atAuthor("git rev-parse HEAD");
        record(ChangeEnded.End.APPLIED, Optional.empty());
        atAuthor("git checkout -qB main && edit unapplied never && git push -q origin main");
    }

    @AfterEach
    void close() {
        world.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "true",
                "git switch -q main && git merge -q --no-ff -m Merge night && edit later never && git push -q origin main",
                "git switch -q main && git merge -q --squash night && git commit -qm Squash && git push -q origin main"
            })
    void a_second_emergency_starts_with_both_commits_of_the_first(String afterwards) {
        open(7, "edit a first && edit b first");
        takeIn(Optional.of(7L));
        atAuthor(afterwards);

        String printed = inputs();

        assertThat(printed)
                .contains("agents/change-2", "names pull request 7", "Stop if the plan would undo")
                .containsPattern("Read them first with git diff [0-9a-f]{40} " + atAuthor("git rev-parse night"));
        assertThat(paste(printed)).containsExactly("a.tf:first", "b.tf:first", "main.tf:locals {}");
        assertThat(inputs("--offline")).contains("git cherry-pick -X");
    }

    @Test
    void the_later_of_two_emergencies_wins_where_both_edited() {
        open(7, "edit a first && edit b first");
        takeIn(Optional.of(7L));
        open(8, "edit a second");
        takeIn(Optional.of(8L));

        assertThat(paste(inputs())).containsExactly("a.tf:second", "b.tf:first", "main.tf:locals {}");

        record(ChangeEnded.End.APPLIED, Optional.empty());
        assertThat(inputs()).doesNotContain("Warning", "cherry-pick");
    }

    @Test
    void a_write_that_is_not_taken_in_is_named_and_its_pull_request_can_be_added() {
        open(7, "edit a first");
        world.git.append(
                new BackendRecorded(Shop.STACK, "s3://states/shop", List.of(), BackendMode.FOREIGN_WRITE, OBJECT));

        assertThat(inputs()).contains("is not taken in yet", "run this command again with --pull-request");
        assertThat(paste(inputs("--pull-request", "7"))).containsExactly("a.tf:first", "main.tf:locals {}");
        assertThat(inputs("--pull-request", "9")).contains("pull request 9 cannot be fetched");
    }

    @Test
    void a_take_in_leaves_the_warning_about_a_failed_apply() {
        record(ChangeEnded.End.FAILED, Optional.empty());
        takeIn(Optional.empty());

        assertThat(inputs()).contains("a later apply, of agents/change-2", "names no pull request");
    }

    @Test
    void after_a_hand_back_the_first_take_in_names_the_commit() {
        open(7, "edit a first");
        takeIn(Optional.of(7L));
        handBackAndCutOver();
        assertThat(inputs()).contains("your pipeline applied last").doesNotContain("git switch", "cherry-pick");

        String ofPipeline = atAuthor("git rev-parse main");
        world.shop.changeCommit = ofPipeline;
        takeIn(Optional.empty());
        assertThat(inputs()).contains("git switch --detach " + ofPipeline).doesNotContain("Warning");

        world.shop.changeCommit = atAuthor("git rev-parse night");
        takeIn(Optional.empty());
        assertThat(inputs()).contains("git switch --detach " + ofPipeline, "Warning");
    }

    @Test
    void the_first_take_in_after_a_hand_back_keeps_the_edits_of_its_pull_request() {
        handBackAndCutOver();
        open(7, "edit a first");
        takeIn(Optional.of(7L));

        assertThat(paste(inputs())).containsExactly("a.tf:first", "main.tf:locals {}");
    }

    @Test
    void a_take_in_is_an_emergency_once_holdpoint_has_kept_the_backend_again() {
        handBackAndCutOver();
        world.git.append(new BackendRecorded(Shop.STACK, "s3://states/shop", List.of(), BackendMode.KEPT, OBJECT));
        world.shop.changeCommit = atAuthor("git rev-parse main");
        takeIn(Optional.empty());

        assertThat(inputs()).contains("names no pull request").doesNotContain(world.shop.changeCommit);
    }

    private void handBackAndCutOver() {
        var observing = world.shop.stack(2);
        observing.getSpec().observe = new ObserveSpec();
        observing.getSpec().observe.backend = "s3";
        world.git.append(
                world.shop.settings(observing, "ada", "ben"), world.shop.settings(world.shop.stack(3), "ada", "ben"));
        // Later orders pin the version that is in force.
        world.shop.adjust = settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().version = 3L;
            }
        };
    }

    private void open(int number, String edits) {
        atAuthor("git checkout -qB night main && " + edits + " && git push -q origin HEAD:refs/pull/" + number
                + "/head");
    }

    private String atAuthor(String commands) {
        return Processes.must(world.clone, "sh", "-c", SHELL + commands).strip();
    }

    private List<String> paste(String printed) {
        return Processes.must(onCall, "sh", "-c", SHELL + printed)
                .lines()
                .filter(line -> line.matches("\\w+\\.tf:.*"))
                .toList();
    }

    private String inputs(String... flags) {
        Cli run = Cli.run(
                new StackInputsCommand(),
                Stream.concat(Stream.of(Shop.STACK, "--repo", onCall.toString()), Stream.of(flags))
                        .toArray(String[]::new));
        assertThat(run.exit()).as(run.output()).isZero();
        return run.output();
    }

    private void takeIn(Optional<Long> pullRequest) {
        record(ChangeEnded.End.APPLIED, Optional.of(new OutsideState(OBJECT, false, pullRequest)));
    }

    private void record(ChangeEnded.End end, Optional<OutsideState> outside) {
        String name = "change-" + ++orders;
        PlanApproved order = (PlanApproved) world.shop.approved(world.shop.template(name, name, 1), orders, "ada");
        world.git.append(
                world.shop.vote("ada", "approve", order.template()),
                order,
                new PodIntended(order.place(), "pod-" + orders),
                new ChangeEnded(
                        end,
                        new ChangeEnded.Subject("agents/" + name, name, 1),
                        Optional.of(new ChangeEnded.Order(order.place(), order.plan())),
                        Optional.of(new ChangeEnded.StateMove("lineage", orders - 1, orders)),
                        Optional.empty(),
                        "",
                        outside.map(any -> "the outside state"),
                        Optional.empty(),
                        outside));
    }
}
