package dev.holdpoint.e2e.kube;

import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.testing.ApiServerContract;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** A real API server keeps what the one does before which the adapters' own tests run. */
@ExtendWith(ClusterExtension.class)
class ApiServerTest implements ApiServerContract {
    private TestCluster test;

    @BeforeEach
    void cluster(TestCluster test) {
        this.test = test;
    }

    @Override
    public Place place() {
        return new Place(test.admin(), test.freshNamespace());
    }
}
