package dev.holdpoint.reconcile.runs;

import static dev.holdpoint.review.derive.PublishedProviders.AWS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.Sleeper;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.review.derive.PublishedProviders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProviderRunApiTest implements RunApi, Sleeper {
    private static final String H1 = PublishedProviders.hashes(AWS, "6.2.0").h1();
    private static final String PUBLISHED = new ProviderLock(List.of(new ProviderLock.Entry(AWS, "6.2.0", H1))).text();

    private final PublishedProviders cache = new PublishedProviders();
    private final List<Delivery> delivered = new ArrayList<>();
    private String main = "provider \"aws\" {}";
    private String lock = "";
    private Duration slept = Duration.ZERO;
    private final StackSpec stack = PublishedProviders.stack();
    private final ProviderRunApi desk = new ProviderRunApi(
            this,
            cache,
            pod -> assignment(pod)
                    .map(it -> new ProviderRunApi.Given(
                            it, Optional.of(new ProviderRunApi.Stack("shop", stack, List::of)))),
            this);

    @Override
    public void sleep(Duration pause) {
        slept = slept.plus(pause);
    }

    @Override
    public long nanoTime() {
        return slept.toNanos();
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod) {
        Map<String, byte[]> files = Map.of("live/main.tf", main.getBytes(UTF_8));
        return Optional.of(
                new Assignment("OpenTofu", "", "", "live", files, "", lock, Optional.empty(), Optional.empty(), 60));
    }

    @Override
    public Receipt deliver(RunPod pod, Delivery delivery) {
        delivered.add(delivery);
        return Receipt.STORED;
    }

    private Optional<String> lockOf(RunKind kind) {
        return desk.assignment(new RunPod(kind, "runs", "pod", "uid", "job", "change", 1))
                .map(Assignment::lockFile);
    }

    @Test
    void a_plan_run_starts_from_the_lock_that_its_role_resolved() {
        assertThat(lockOf(RunKind.PLAN)).contains(PUBLISHED);
        assertThat(cache.used).containsEntry("shop", List.of(H1));
    }

    @Test
    void a_plan_that_pins_another_hash_than_the_roles_own_download_is_neither_rendered_nor_applied() {
        lock = PUBLISHED;
        assertThat(lockOf(RunKind.RENDER)).contains(PUBLISHED);

        lock = PUBLISHED.replace(H1, PublishedProviders.hashes(AWS, "6.1.0").h1());
        assertThat(lockOf(RunKind.RENDER)).isEmpty();
        assertThat(lockOf(RunKind.APPLY)).isEmpty();

        assertThat(((Delivery.Stalled) delivered.get(0)).why()).contains("the published package has " + H1);
        assertThat(((Delivery.Failed) delivered.get(1)).why()).contains("the published package has " + H1);
    }

    @Test
    void a_failure_says_who_must_act() {
        cache.failure = Optional.of(new Unavailable("no answer"));
        assertThat(lockOf(RunKind.PLAN)).isEmpty();
        cache.failure = Optional.of(new Stalled("another host"));
        assertThat(lockOf(RunKind.PLAN)).isEmpty();
        main = "provider \"aws\" { version = \"1.0.0\" }";
        assertThat(lockOf(RunKind.PLAN)).isEmpty();

        assertThat(delivered)
                .hasExactlyElementsOfTypes(Delivery.Failed.class, Delivery.Stalled.class, Delivery.Rejected.class)
                .startsWith(new Delivery.Failed("provider hashicorp/aws 6.2.0: no answer"));
    }

    @Test
    void an_approved_apply_outlasts_ten_minutes_without_the_registry() {
        lock = PUBLISHED;
        cache.failure = Optional.of(new Unavailable("HTTP 503"));
        while (slept.toMinutes() < 10) {
            assertThatThrownBy(() -> lockOf(RunKind.APPLY)).isInstanceOf(NotYet.class);
        }
        assertThat(delivered).isEmpty();

        assertThat(lockOf(RunKind.APPLY)).isEmpty();
        assertThat(delivered).containsExactly(new Delivery.Failed("provider hashicorp/aws 6.2.0: HTTP 503"));
    }

    @Test
    void an_apply_starts_when_the_registry_is_back() {
        lock = PUBLISHED;
        cache.failure = Optional.of(new Unavailable("HTTP 503"));
        assertThatThrownBy(() -> lockOf(RunKind.APPLY)).isInstanceOf(NotYet.class);
        cache.failure = Optional.empty();

        assertThat(lockOf(RunKind.APPLY)).contains(PUBLISHED);
    }

    @Test
    void a_pod_waits_while_the_download_goes_on() {
        cache.failure = Optional.of(new NotYet("downloading"));

        assertThatThrownBy(() -> lockOf(RunKind.PLAN)).isInstanceOf(NotYet.class);
        assertThat(delivered).isEmpty();
    }

    @Test
    void a_downloaded_engine_is_pinned_for_the_plan_and_checked_for_later_runs() {
        stack.engine.version = "7.0.0";
        String engine = PublishedProviders.hashes("tofu", "7.0.0").h1();

        lock = lockOf(RunKind.PLAN).orElseThrow();
        assertThat(lock).isEqualTo(PUBLISHED + "# program tofu 7.0.0 " + engine + "\n");
        assertThat(cache.used).containsEntry("shop", List.of(engine, H1));
        assertThat(lockOf(RunKind.APPLY)).contains(lock);

        lock = lock.replace(engine, H1);
        assertThat(lockOf(RunKind.RENDER)).isEmpty();
        assertThat(((Delivery.Stalled) delivered.getFirst()).why()).contains(engine);
    }
}
