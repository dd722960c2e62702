package dev.holdpoint.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.app.roles.RoleCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The JVM halts when its hooks have returned. */
class EndSignalTest {
    private final EndSignal signal = new EndSignal();

    private CompletableFuture<Void> hook(Duration grace) {
        return CompletableFuture.runAsync(() -> signal.end(grace));
    }

    @Test
    void the_hook_returns_when_all_is_closed_and_not_before() throws InterruptedException {
        CompletableFuture<Void> hook = hook(Duration.ofMinutes(1));
        signal.await();
        Thread.sleep(100);
        assertThat(hook).isNotDone();

        signal.close();
        assertThat(hook).succeedsWithin(Duration.ofSeconds(20));
    }

    @Test
    void what_does_not_end_is_left_before_the_kubelet_kills() {
        assertThat(hook(Duration.ofMillis(50))).succeedsWithin(Duration.ofSeconds(20));
    }

    @Test
    void the_kubelet_gives_each_role_more_time_than_it_takes() throws IOException {
        Path manifests = Path.of(System.getProperty("holdpoint.root", "../..")).resolve("manifests/base");
        Matcher role = Pattern.compile("terminationGracePeriodSeconds: (\\d+).*?args: \\[(\\w+)]", Pattern.DOTALL)
                .matcher(Files.readString(manifests.resolve("deployments.yaml")));
        Map<String, Duration> given = new TreeMap<>();
        while (role.find()) {
            given.put(role.group(2), Duration.ofSeconds(Long.parseLong(role.group(1))));
        }

        assertThat(given).containsOnlyKeys("attestor", "canary", "operator", "retention");
        assertThat(List.of(given.get("attestor"), given.get("operator")))
                .allSatisfy(time -> assertThat(time).isGreaterThan(RoleCommand.GRACE));
        assertThat(List.of(given.get("canary"), given.get("retention")))
                .allSatisfy(time -> assertThat(time).isGreaterThan(PeriodicRunner.GRACE));
    }

    @Test
    void a_role_that_ended_by_itself_keeps_nobody_waiting() throws InterruptedException {
        assertThat(signal.await(Duration.ofMillis(1))).isFalse();
        signal.close();
        assertThat(hook(Duration.ofMinutes(1))).succeedsWithin(Duration.ofSeconds(20));
        assertThat(signal.await(Duration.ofMillis(1))).isTrue();
    }
}
