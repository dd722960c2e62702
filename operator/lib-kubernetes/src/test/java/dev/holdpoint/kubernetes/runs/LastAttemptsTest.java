package dev.holdpoint.kubernetes.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.testing.KubeServer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Whoever waits for a review waits for each Job that is read in vain. */
class LastAttemptsTest {
    private static final RunRequest PLAN = Orders.order(RunKind.PLAN);

    private final KubeServer kube = new KubeServer();
    private final Runs runs = runs(Orders.DESK);

    private Runs runs(RunEndpoint desk) {
        return new KubeRuns(kube.client(), Orders.INSTALLATION, desk, new OwnJobs());
    }

    @AfterEach
    void close() {
        kube.close();
    }

    private static RunRequest attempt(int number) {
        return new RunRequest(
                PLAN.kind(),
                PLAN.asker(),
                PLAN.change(),
                PLAN.stack(),
                PLAN.spec(),
                PLAN.settings(),
                PLAN.round(),
                number,
                PLAN.plan(),
                PLAN.order());
    }

    private int found() {
        return runs.find(RunKind.PLAN, RunEndpoint.OPERATOR, PLAN.change().uid, PLAN.round())
                .map(Runs.Observation::attempt)
                .orElse(0);
    }

    /** How many Jobs were read for it. */
    private int read(int attempt) {
        List<String> asked = new ArrayList<>();
        kube.whenAsked(asked::add);
        assertThat(found()).isEqualTo(attempt);
        kube.whenAsked(request -> {});
        return (int) asked.stream().filter(one -> one.contains("/jobs/")).count();
    }

    @Test
    void only_attempts_that_were_started_are_read() {
        assertThat(read(0)).as("by whoever knows nothing").isEqualTo(3);
        assertThat(read(0)).isZero();

        runs.start(attempt(1));
        assertThat(read(1)).isOne();
        runs.start(attempt(2));
        assertThat(read(2)).isEqualTo(2);
    }

    /** Those in between stood by, and their names say nothing. */
    @Test
    void what_an_earlier_process_started_is_found_and_the_next_attempt_too() {
        Runs former = runs(new RunEndpoint(RunEndpoint.OPERATOR, Orders.DESK.address(), Orders.digest("a former key")));
        former.start(attempt(3));

        assertThat(found()).isEqualTo(3);
        assertThat(found()).isEqualTo(3);
        runs.start(attempt(4));
        assertThat(found()).isEqualTo(4);
    }

    /** Another process has the name; its Job says so, and the next attempt has another. */
    @Test
    void one_that_was_there_when_it_was_started_is_seen() {
        assertThat(found()).isZero();
        runs(new RunEndpoint(RunEndpoint.OPERATOR, Orders.DESK.address(), Orders.digest("another key")))
                .start(attempt(1));
        runs.start(attempt(1));

        assertThat(runs.find(RunKind.PLAN, RunEndpoint.OPERATOR, PLAN.change().uid, PLAN.round()))
                .hasValueSatisfying(
                        (Runs.Observation run) -> assertThat(run.ended()).hasValue("another process started it"));
    }

    @Test
    void an_apply_is_looked_up_with_one_read_each_time() {
        RunRequest apply = Orders.order(RunKind.APPLY);
        List<String> asked = new ArrayList<>();
        kube.whenAsked(asked::add);

        assertThat(runs.find(RunKind.APPLY, apply.asker(), apply.change().uid, apply.round()))
                .isEmpty();
        runs(Orders.DESK).start(apply);
        assertThat(runs.find(RunKind.APPLY, apply.asker(), apply.change().uid, apply.round()))
                .isPresent();

        assertThat(asked).filteredOn(one -> one.contains("/jobs/")).hasSize(2);
    }
}
