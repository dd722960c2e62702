package dev.holdpoint.e2e.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class PassedTestsTest {
    private static final List<String> RAN = new ArrayList<>();

    static class Passes {
        @Test
        void passes() {
            RAN.add("passes");
        }
    }

    static class FailsOnce {
        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void fails(int input) {
            RAN.add("input " + input);
            assertThat(input).isEqualTo(2);
        }
    }

    static class Skips {
        @Test
        void skips() {
            RAN.add("skips");
            abort("no pods here");
        }
    }

    private static List<String> run(Path file) {
        RAN.clear();
        PassedTests passed = new PassedTests(Optional.of(file));
        LauncherFactory.create(LauncherConfig.builder()
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClasses(Passes.class, FailsOnce.class, Skips.class))
                                .filters(new SuiteFilter("fast", "", passed.read()))
                                .build(),
                        passed);
        return List.copyOf(RAN);
    }

    @Test
    void a_resumed_run_repeats_only_the_classes_with_a_failure_or_a_skip(@TempDir Path folder) {
        Path file = folder.resolve("passed");

        assertThat(run(file)).containsExactlyInAnyOrder("passes", "input 1", "input 2", "skips");
        assertThat(run(file)).containsExactlyInAnyOrder("input 1", "input 2", "skips");
    }
}
