package dev.holdpoint.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanCapacityTest {
    @ParameterizedTest
    @CsvSource({"0,2,", "1,1,1", "1,2,1", "1,7910m,4", "2,1930m,8", "6,8,24", "100,16,40"})
    void a_laptop_gets_few_plans_and_a_large_cluster_many(int nodes, String cpu, Integer plans) {
        Node node = new NodeBuilder()
                .withNewStatus()
                .addToAllocatable("cpu", new Quantity(cpu))
                .endStatus()
                .build();

        assertThat(PlanCapacity.of(Collections.nCopies(nodes, node)).orElse(null))
                .isEqualTo(plans);
    }
}
