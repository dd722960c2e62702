package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.runner.ApplyGate.StopRequest;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class EngineStopTest {
    @Test
    @Timeout(60)
    void an_engine_that_ignores_the_interrupt_gets_only_one_and_can_be_killed() throws Exception {
        Process engine = new ProcessBuilder(
                        "sh", "-c", "trap 'echo interrupted' TERM; echo ready; while :; do sleep 0.05; done")
                .start();
        EngineStop stop = new EngineStop();
        FutureTask<Integer> exit = new FutureTask<>(() -> stop.await(engine));
        Thread.ofVirtual().start(exit);
        try (BufferedReader output = engine.inputReader(StandardCharsets.UTF_8)) {
            assertThat(output.readLine()).isEqualTo("ready");

            stop.request(StopRequest.INTERRUPT);
            assertThat(output.readLine()).isEqualTo("interrupted");
            stop.request(StopRequest.INTERRUPT);
            Thread.sleep(200);
            assertThat(output.ready()).as("a second signal").isFalse();

            stop.request(StopRequest.KILL);
            assertThat(exit.get()).isEqualTo(137);
        } finally {
            engine.destroyForcibly();
        }
    }
}
