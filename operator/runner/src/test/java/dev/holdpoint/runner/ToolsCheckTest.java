package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ToolsCheckTest implements RunClient {
    private static final Map<String, String> SIGNED = Map.of(RunVariables.TOOLS, "sha256:" + "a".repeat(64));

    private final List<RunApi.Delivery> delivered = new ArrayList<>();
    private Map<String, String> named = SIGNED;

    @Override
    public Optional<RunApi.Assignment> assignment() {
        return Optional.of(
                new RunApi.Assignment("OpenTofu", "", "", "", Map.of(), "", "", Optional.empty(), Optional.empty(), 60)
                        .in(named));
    }

    @Override
    public RunApi.Receipt deliver(RunApi.Delivery delivery) {
        delivered.add(delivery);
        return RunApi.Receipt.STORED;
    }

    @Test
    void a_pod_with_the_stacks_tools_gets_its_assignment() {
        assertThat(new ToolsCheck(this, SIGNED).assignment()).isPresent();
        named = Map.of();
        assertThat(new ToolsCheck(this, Map.of()).assignment()).isPresent();
        assertThat(delivered).isEmpty();
    }

    @Test
    void a_pod_with_other_tools_or_none_fails_its_run() {
        assertThat(new ToolsCheck(this, Map.of(RunVariables.TOOLS, "sha256:" + "b".repeat(64))).assignment())
                .isEmpty();
        assertThat(new ToolsCheck(this, Map.of()).assignment()).isEmpty();
        assertThat(delivered).hasExactlyElementsOfTypes(RunApi.Delivery.Failed.class, RunApi.Delivery.Failed.class);
    }
}
