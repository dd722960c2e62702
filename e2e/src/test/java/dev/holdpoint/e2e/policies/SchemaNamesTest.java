package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A field in other case, or one that no schema knows, is nowhere: neither a rule nor a program ever reads it. */
@ExtendWith(ClusterExtension.class)
class SchemaNamesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CHANGES =
            "/apis/holdpoint.dev/v1alpha1/namespaces/holdpoint-agents/infrastructurechanges?dryRun=All";

    @Test
    void what_the_schema_does_not_name_is_pruned_before_anybody_looks(TestCluster test) throws IOException {
        Cast cast = Cast.of(test);
        test.stack("named");
        ObjectNode honest = change("named-well");
        JsonNode stored = JSON.readTree(cast.claude().raw(CHANGES, "POST", honest));

        ObjectNode crooked = change("named-well");
        ((ObjectNode) crooked.path("spec"))
                .put("Requester", "ada")
                .put("REQUESTER", "ada")
                .put("approved", true)
                .putObject("Intent")
                .put("kind", "Decommission");
        crooked.putObject("Status").put("phase", "Approved");
        crooked.putObject("status").put("phase", "Approved");
        JsonNode pruned = JSON.readTree(cast.claude().raw(CHANGES, "POST", crooked));

        assertThat(pruned.path("spec")).isEqualTo(stored.path("spec"));
        assertThat(pruned.has("Status")).isFalse();
        assertThat(pruned.has("status")).isFalse();
    }

    private static ObjectNode change(String name) {
        return JSON.valueToTree(Serialization.unmarshal(
                Serialization.asJson(ChangeObjects.of(name, Cast.AGENT, "named")), java.util.Map.class));
    }
}
