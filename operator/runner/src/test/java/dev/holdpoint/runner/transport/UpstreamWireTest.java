package dev.holdpoint.runner.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunInputs;
import dev.holdpoint.ports.state.UpstreamStates;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpstreamWireTest {
    @Test
    void outputs_reach_the_run_as_they_are() throws IOException {
        RunInputs inputs = RunInputs.NONE.withUpstreams(new UpstreamStates(Map.of("network", "ü".repeat(1 << 20))));
        ByteArrayOutputStream sent = new ByteArrayOutputStream();

        Wire.write(
                new Assignment("OpenTofu", "", "", "", Map.of(), "", "", Optional.empty(), Optional.empty(), 1)
                        .with(inputs),
                sent);

        assertThat(Wire.readAssignment(new ByteArrayInputStream(sent.toByteArray()))
                        .inputs())
                .isEqualTo(inputs);
    }
}
