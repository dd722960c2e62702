package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.review.engine.PlanFile;
import dev.holdpoint.testing.MemoryGate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The demo's estate through plan, render and apply, with the real engine. */
class EstateRunTest {
    private PlayedRuns runs;

    @BeforeEach
    void below(@TempDir Path folder) throws IOException {
        runs = new PlayedRuns(folder, RealEngine.openTofu());
    }

    @Test
    void an_estate_is_planned_rendered_and_applied() throws Exception {
        Map<String, byte[]> estate = PlayedPod.estate();
        byte[] plan = runs.plan(estate, Optional.empty());
        assertThat(PlanFile.open(plan)).isInstanceOf(PlanFile.Opening.Opened.class);

        String json = new String(runs.rendered(plan), StandardCharsets.UTF_8);
        assertThat(json).contains("\"resource_changes\"", "terraform_data.database");

        MemoryGate gate = runs.apply(estate, plan, Optional.empty());
        assertThat(gate.outcomes)
                .containsExactly(new ApplyOutcome.Applied(
                        0, StateHead.read(gate.newest()).orElseThrow().serial()));
        assertThat(new String(gate.newest(), StandardCharsets.UTF_8)).contains("shop-uploads");
        assertThat(withoutTime(new String(gate.asked.get(0), StandardCharsets.UTF_8)))
                .isEqualTo(withoutTime(json));
    }

    @Test
    void the_plan_of_an_applied_estate_has_its_lineage_and_serial_and_changes_nothing() throws Exception {
        Map<String, byte[]> estate = PlayedPod.estate();
        byte[] state = runs.apply(estate, runs.plan(estate, Optional.empty()), Optional.empty())
                .newest();

        byte[] again = runs.plan(estate, Optional.of(state));
        PlanFile opened = ((PlanFile.Opening.Opened) PlanFile.open(again)).plan();
        MemoryGate gate = runs.apply(estate, again, Optional.of(state));

        StateHead head = StateHead.read(state).orElseThrow();
        assertThat(opened.prior()).isEqualTo(head);
        assertThat(gate.stored).isEmpty();
        assertThat(gate.outcomes).containsExactly(new ApplyOutcome.Applied(head.serial(), head.serial()));
    }

    private static String withoutTime(String json) {
        return json.replaceAll("\"timestamp\":\"[^\"]*\"", "");
    }
}
