package dev.holdpoint.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.demo.DemoCommand.Material;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** {@code demo --fast} goes on with the estate that is there: another one would need other keys, and a state of its own. */
class MaterialTest {
    @Test
    void a_cluster_that_is_reused_keeps_its_estate() {
        assertThat(Material.AUTO.on(Optional.of("plain"))).isEqualTo(Material.PLAIN);
        assertThat(Material.AUTO.on(Optional.of("aws"))).isEqualTo(Material.AWS);
        assertThat(Material.AWS.on(Optional.of("aws"))).isEqualTo(Material.AWS);
        assertThat(Material.AUTO.on(Optional.empty())).isEqualTo(Material.AUTO);
    }

    @Test
    void another_one_is_refused_with_what_to_do() {
        assertThatThrownBy(() -> Material.AWS.on(Optional.of("plain")))
                .isInstanceOf(ClusterTrouble.class)
                .hasMessageContaining("has the estate plain");
    }
}
