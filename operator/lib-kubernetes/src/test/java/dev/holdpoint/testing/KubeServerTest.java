package dev.holdpoint.testing;

import org.junit.jupiter.api.AfterEach;

/** The storage that tests have instead of an API server. */
class KubeServerTest implements ApiServerContract {
    private final KubeServer kube = new KubeServer();

    @AfterEach
    void close() {
        kube.close();
    }

    @Override
    public Place place() {
        return new Place(kube.client(), "some");
    }
}
