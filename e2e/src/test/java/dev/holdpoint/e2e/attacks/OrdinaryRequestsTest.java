package dev.holdpoint.e2e.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.e2e.policies.Cast;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** For everybody else one expression runs, which compares a name. What that costs: bench/README.md. */
@ExtendWith(ClusterExtension.class)
class OrdinaryRequestsTest {
    private static final long ROUNDS = 500;

    /** ConfigMaps, Secrets, Leases, pods. */
    private static final long KINDS = 4;

    /** A1 looks at whoever asks, whatever they ask for. */
    private static final String AGENTS = "\"holdpoint-a1\"";

    @Test
    void elsewhere_no_rule_is_evaluated_but_whether_an_agent_asks(TestCluster test) {
        Cast.of(test);
        KubernetesClient somebody = test.as(ClientIdentity.of("mallory"));
        String namespace = test.freshNamespace();
        Map<String, Long> before = evaluations(test);
        for (int i = 0; i < ROUNDS; i++) {
            somebody.resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName("c-" + i)
                            .endMetadata()
                            .build())
                    .dryRun()
                    .create();
            somebody.resource(new SecretBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName("s-" + i)
                            .endMetadata()
                            .build())
                    .dryRun()
                    .create();
            somebody.resource(new LeaseBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName("l-" + i)
                            .endMetadata()
                            .build())
                    .dryRun()
                    .create();
            somebody.resource(new PodBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName("p-" + i)
                            .endMetadata()
                            .withNewSpec()
                            .withServiceAccountName("default")
                            .addNewContainer()
                            .withName("c")
                            .withImage("alpine")
                            .endContainer()
                            .endSpec()
                            .build())
                    .dryRun()
                    .create();
        }
        Map<String, Long> more = new HashMap<>(evaluations(test));
        more.replaceAll((counter, times) -> times - before.getOrDefault(counter, 0L));
        Map<Boolean, Map<String, Long>> byRule = more.entrySet().stream()
                .collect(Collectors.partitioningBy(
                        counter -> counter.getKey().contains(AGENTS),
                        Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        assertThat(byRule.get(true).values())
                .as("A1 was asked each time, so these are the counters")
                .anySatisfy(times -> assertThat(times).isGreaterThanOrEqualTo(KINDS * ROUNDS));
        // Others ask for a thing now and then meanwhile; a rule that looked at these requests looked each time.
        assertThat(byRule.get(false))
                .isNotEmpty()
                .allSatisfy((rule, times) -> assertThat(times).as(rule).isLessThan(ROUNDS / 2));
    }

    /** How often conditions and expressions were evaluated, by the name of the counter and its labels. */
    private static Map<String, Long> evaluations(TestCluster test) {
        return test.admin()
                .raw("/metrics")
                .lines()
                .filter(line -> line.contains("\"holdpoint-"))
                .filter(line -> line.startsWith("apiserver_admission_match_condition_evaluation_seconds_count")
                        || line.startsWith("apiserver_validating_admission_policy_check_total"))
                .collect(Collectors.toMap(line -> line.substring(0, line.lastIndexOf(' ')), line ->
                        (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1))));
    }
}
