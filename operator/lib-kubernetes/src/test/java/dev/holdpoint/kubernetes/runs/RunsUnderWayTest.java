package dev.holdpoint.kubernetes.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RunsUnderWayTest {
    private final KubeServer kube = new KubeServer();
    private final Runs runs = runs(Orders.DESK);

    private Runs runs(RunEndpoint desk) {
        return new KubeRuns(kube.client(), Orders.INSTALLATION, desk, new OwnJobs());
    }

    @AfterEach
    void close() {
        kube.close();
    }

    @Test
    void a_run_of_an_earlier_process_counts_for_its_pod_is_there() {
        runs(new RunEndpoint(RunEndpoint.OPERATOR, Orders.DESK.address(), Orders.digest("a former key")))
                .start(Orders.order(RunKind.RENDER));
        assertThat(runs.underWay(RunKind.RENDER, RunEndpoint.OPERATOR))
                .extracting(Runs.UnderWay::changeUid)
                .containsExactly(Orders.order(RunKind.RENDER).change().uid);
    }

    @Test
    void neither_another_kind_nor_another_asker_counts() {
        RunRequest order = Orders.order(RunKind.RENDER);
        runs(new RunEndpoint(RunEndpoint.ATTESTOR, Orders.DESK.address(), Orders.DESK.pin()))
                .start(new RunRequest(
                        order.kind(),
                        RunEndpoint.ATTESTOR,
                        order.change(),
                        order.stack(),
                        order.spec(),
                        order.settings(),
                        order.round(),
                        order.attempt(),
                        order.plan(),
                        order.order()));
        runs.start(Orders.order(RunKind.PLAN));
        assertThat(runs.underWay(RunKind.RENDER, RunEndpoint.OPERATOR)).isEmpty();
        assertThat(runs.underWay(RunKind.PLAN, RunEndpoint.OPERATOR)).hasSize(1);
    }

    @Test
    void a_run_that_ended_counts_no_longer() {
        runs.start(Orders.order(RunKind.RENDER));
        Job job = kube.client()
                .batch()
                .v1()
                .jobs()
                .inNamespace(RunNames.namespace(RunKind.RENDER))
                .list()
                .getItems()
                .getFirst();
        kube.client()
                .resource(new JobBuilder(job)
                        .withNewStatus()
                        .addNewCondition()
                        .withType("Complete")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build())
                .updateStatus();
        assertThat(runs.underWay(RunKind.RENDER, RunEndpoint.OPERATOR)).isEmpty();
    }
}
