package dev.holdpoint.kubernetes.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.testing.KubeServer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobInformersTest {
    private final KubeServer kube = new KubeServer();
    private final JobInformers informers = new JobInformers(kube.client(), RunEndpoint.OPERATOR);
    private final Runs runs =
            new KubeRuns(kube.client(), Orders.INSTALLATION, Orders.DESK, new OwnJobs(), informers::mayHave);
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        informers.close();
        kube.close();
    }

    @Test
    void the_periodic_cleanup_lists_only_the_namespace_where_an_informer_shows_work() {
        runs.start(Orders.order(RunKind.PLAN));
        informers.start();

        kube.whenAsked(requests::add);

        runs.standDown();
        runs.discardSpent(any -> true);

        assertThat(runs.left()).extracting(Runs.Left::kind).containsExactly(RunKind.PLAN);
        assertThat(requests).containsExactly("GET /apis/batch/v1/namespaces/holdpoint-runs-plan/jobs");
    }

    @Test
    void an_informer_that_has_not_listed_hides_no_job() {
        runs.start(Orders.order(RunKind.RENDER));

        assertThat(runs.left()).extracting(Runs.Left::kind).containsExactly(RunKind.RENDER);
    }
}
