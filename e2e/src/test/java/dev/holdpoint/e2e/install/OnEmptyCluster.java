package dev.holdpoint.e2e.install;

import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.journey.TeamJourney;
import dev.holdpoint.e2e.journey.TeamSite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/** A journey that needs an installation of its own. It starts with an empty cluster and the example repository. */
abstract class OnEmptyCluster extends TeamJourney {
    interface Journey {
        void run(NativeCluster cluster) throws IOException;
    }

    /** @param dev the content of {@code live/dev/main.tf} */
    void onEmptyCluster(String dev, Journey journey) throws IOException {
        try (TeamSite own = new TeamSite(EmptyCluster.NAME, ROOT.resolve("examples/shop"))) {
            try {
                own.gitea()
                        .user("operator")
                        .post(
                                REPOSITORY + "/contents/live/dev/main.tf",
                                Map.of(
                                        "message",
                                        "Add dev",
                                        "content",
                                        Base64.getEncoder().encodeToString(dev.getBytes(StandardCharsets.UTF_8))));
                use(own);
                journey.run(own.cluster());
            } catch (AssertionError | RuntimeException e) {
                own.describe();
                throw e;
            }
        }
    }
}
