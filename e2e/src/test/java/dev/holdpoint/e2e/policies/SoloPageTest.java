package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.e2e.docs.DocPage;
import dev.holdpoint.e2e.docs.Terminal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code docs/install/work-alone.md}, typed by a cluster administrator. */
@ExtendWith(ClusterExtension.class)
class SoloPageTest {
    @Test
    void one_administrator_deletes_a_guard_under_two_user_names(TestCluster test, @TempDir Path folder) {
        String name = "solo-" + System.nanoTime();
        DeletionGuard guard = new DeletionGuard();
        guard.getMetadata().setName(name);
        guard.setSpec(new GuardSpec());
        guard.getSpec().version = 1L;
        guard.getSpec().stack = name;
        guard.getSpec().addresses = List.of("aws_s3_bucket.uploads");
        test.installer().resource(guard).create();
        Terminal terminal = Terminal.in(folder, test.kubectl());
        Path admin = test.cluster().adminKubeconfig();
        String typed = DocPage.of(test.root(), "docs/install/work-alone.md")
                .block("--as-group")
                .replace("shop-data", name);

        assertThat(terminal.attempt(admin, typed.replace("ada-again", "ada")).output())
                .contains("holdpoint/D2");
        terminal.type(admin, typed);

        assertThat(test.admin().resource(guard).get()).isNull();
    }
}
