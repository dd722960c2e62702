package dev.holdpoint.app.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReaderRunApiTest {
    private static final GitLogin READER = new GitLogin("https://git.example/infra.git", "reader", "hunter2");

    /** Code of a change that nobody has seen yet runs in the pods of plans. */
    @ParameterizedTest
    @EnumSource(RunKind.class)
    void only_an_apply_gets_what_reads_the_repository(RunKind kind) {
        RunApi.Assignment given = new ReaderRunApi(new Desk(), pod -> READER)
                .assignment(new RunApi.RunPod(kind, "n", "p", "u", "j", "c", 1))
                .orElseThrow();

        assertThat(given.reader()).isEqualTo(kind == RunKind.APPLY ? Optional.of(READER) : Optional.empty());
        assertThat(given.engine()).isEqualTo("OpenTofu");
        assertThat(given.toString()).doesNotContain("hunter2");
    }

    private static final class Desk implements RunApi {
        @Override
        public Optional<Assignment> assignment(RunPod pod) {
            return Optional.of(new Assignment(
                    "OpenTofu", "1", "ab", "", Map.of(), "", "", Optional.empty(), Optional.empty(), 60));
        }

        @Override
        public Receipt deliver(RunPod pod, Delivery delivery) {
            return Receipt.STORED;
        }
    }
}
