package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.QueueStatus;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever goes wrong in a pass, the change is looked at again, and whoever must act can read so on it. */
@Tag("slow")
class ChangeReconcilerTest {
    private final KubeServer kube = new KubeServer();
    private final InfrastructureChange change = new InfrastructureChange();
    private final List<String> told = new ArrayList<>();

    @BeforeEach
    void create() {
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName("more-memory");
        change.setSpec(new ChangeSpec());
        kube.client().resource(change).create();
    }

    @AfterEach
    void close() {
        kube.close();
    }

    private Optional<Duration> after(Supplier<RuntimeException> trouble) {
        return trouble(() -> {
            throw trouble.get();
        });
    }

    /** When the change is looked at again after a pass that did this. */
    private Optional<Duration> trouble(Runnable reconcile) {
        return delayOf(new ChangeReconciler(role(reconcile), new Changes(kube.client())));
    }

    private Optional<Duration> delayOf(ChangeReconciler reconciler) {
        return reconciler.reconcile(change, null).getScheduleDelay().map(Duration::ofMillis);
    }

    private Role role(Runnable reconcile) {
        return new Role() {
            @Override
            public String name() {
                return "a-role";
            }

            @Override
            public Duration reconcile(InfrastructureChange seen) {
                reconcile.run();
                return RequeueIntervals.IDLE;
            }

            @Override
            public void trouble(InfrastructureChange seen, String why, boolean administrator) {
                told.add((administrator ? "administrator: " : "time: ") + why);
            }
        };
    }

    @ParameterizedTest
    @CsvSource({
        "0, , , false",
        "0, Pending, 2, false",
        "0, Pending, , true",
        "0, Planning, , true",
        "60, Pending, 2, true",
        "-60, , , true"
    })
    void a_following_role_reads_a_new_change_when_it_has_its_turn_or_after_seconds(
            int age, Phase phase, Integer position, boolean read) {
        change.getMetadata()
                .setCreationTimestamp(Instant.now().minusSeconds(age).toString());
        if (phase != null) {
            change.setStatus(new ChangeStatus());
            change.getStatus().phase = phase;
            change.getStatus().queue = new QueueStatus();
            change.getStatus().queue.position = position;
        }
        List<String> reads = new ArrayList<>();
        kube.whenAsked(reads::add);

        Optional<Duration> delay = delayOf(ChangeReconciler.following(role(() -> {}), new Changes(kube.client())));

        assertThat(reads).hasSize(read ? 1 : 0);
        assertThat(delay).hasValue(read ? RequeueIntervals.IDLE : Duration.ofSeconds(10));
    }

    private static KubernetesClientException api(int code, String message) {
        return new KubernetesClientException(
                "Failure executing: PUT at: https://10.96.0.1/apis/holdpoint.dev/v1alpha1. Message: " + message,
                code,
                new StatusBuilder().withCode(code).withMessage(message).build());
    }

    @Test
    void what_the_api_server_denies_is_told_to_whoever_looks_at_the_change_with_its_reason() {
        assertThat(after(() -> api(403, "ValidatingAdmissionPolicy 'holdpoint-f5' denied request")))
                .hasValue(RequeueIntervals.AGAIN);
        assertThat(told)
                .containsExactly("administrator: the API server denies what comes next:"
                        + " ValidatingAdmissionPolicy 'holdpoint-f5' denied request");
    }

    /** As when a status does not keep to the limits or rules of its kind. */
    @Test
    void what_the_kind_itself_does_not_allow_is_told_as_well() {
        assertThat(after(() -> api(422, "status.phase: Invalid value: \"string\": holdpoint/F1")))
                .hasValue(RequeueIntervals.AGAIN);
        assertThat(told)
                .containsExactly("administrator: the API server denies what comes next:"
                        + " status.phase: Invalid value: \"string\": holdpoint/F1");
    }

    @Test
    void a_lost_race_is_told_to_nobody_and_decided_again_at_once() {
        assertThat(after(() -> api(409, "the object has been modified"))).hasValue(RequeueIntervals.AT_ONCE);
        assertThat(told).isEmpty();
    }

    @Test
    void an_api_server_that_fails_is_asked_again_and_nobody_is_blamed() {
        assertThat(after(() -> api(500, "etcd leader changed"))).hasValue(RequeueIntervals.AGAIN);
        assertThat(told).isEmpty();
    }

    private final Role idle = new Role() {
        @Override
        public String name() {
            return "a-role";
        }

        @Override
        public Duration reconcile(InfrastructureChange seen) {
            return RequeueIntervals.IDLE;
        }

        @Override
        public void trouble(InfrastructureChange seen, String why, boolean administrator) {}
    };

    /** The SDK's own retry gives up after half a minute. */
    @Test
    void an_api_server_that_does_not_even_give_the_change_is_asked_again() {
        Config nobody = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:1")
                .withRequestRetryBackoffLimit(0)
                .build();
        try (KubernetesClient away =
                new KubernetesClientBuilder().withConfig(nobody).build()) {
            assertThat(new ChangeReconciler(idle, new Changes(away))
                            .reconcile(change, null)
                            .getScheduleDelay())
                    .hasValue(RequeueIntervals.AGAIN.toMillis());
        }
    }

    @Test
    void what_time_heals_and_what_an_administrator_must_heal_are_told_apart() {
        assertThat(after(() -> new Unavailable("no answer"))).hasValue(RequeueIntervals.AGAIN);
        assertThat(after(() -> new Stalled("another host key"))).hasValue(RequeueIntervals.AGAIN);
        assertThat(told).containsExactly("time: no answer", "administrator: another host key");
    }

    /** Hundreds of changes wait for the same remote; asked by all of them every three seconds it would not get up. */
    @Test
    void what_does_not_answer_is_asked_less_and_less_often_until_it_does() {
        List<Integer> answers = new ArrayList<>(List.of(0, 0, 0, 0, 0, 0, 1, 0));
        ChangeReconciler reconciler = new ChangeReconciler(
                new Role() {
                    @Override
                    public String name() {
                        return "a-role";
                    }

                    @Override
                    public Duration reconcile(InfrastructureChange seen) {
                        if (answers.removeFirst() == 0) {
                            throw new Unavailable("no answer");
                        }
                        return RequeueIntervals.IDLE;
                    }

                    @Override
                    public void trouble(InfrastructureChange seen, String why, boolean administrator) {}
                },
                new Changes(kube.client()));

        assertThat(Stream.generate(() -> reconciler.reconcile(change, null))
                        .limit(answers.size())
                        .map(done -> done.getScheduleDelay().orElseThrow() / 1000))
                .containsExactly(3L, 6L, 12L, 24L, 30L, 30L, RequeueIntervals.IDLE.toSeconds(), 3L);
    }

    private ChangeReconciler scripted(Supplier<Duration> step) {
        return new ChangeReconciler(
                new Role() {
                    @Override
                    public String name() {
                        return "a-role";
                    }

                    @Override
                    public Duration reconcile(InfrastructureChange seen) {
                        return step.get();
                    }

                    @Override
                    public void trouble(InfrastructureChange seen, String why, boolean administrator) {
                        told.add(why);
                    }
                },
                new Changes(kube.client()));
    }

    @Test
    void a_reconcile_takes_steps_until_one_must_wait() {
        List<Duration> steps = new ArrayList<>(List.of(
                RequeueIntervals.AT_ONCE, RequeueIntervals.AT_ONCE, RequeueIntervals.RUNNING, RequeueIntervals.IDLE));

        assertThat(scripted(steps::removeFirst).reconcile(change, null).getScheduleDelay())
                .hasValue(RequeueIntervals.RUNNING.toMillis());
        assertThat(steps).containsExactly(RequeueIntervals.IDLE);
    }

    @Test
    void a_lagging_forge_is_asked_again_soon_and_is_reported_only_if_it_stays_behind() {
        ChangeReconciler reconciler = scripted(() -> {
            throw new Lagging("the merge is not listed yet");
        });

        assertThat(Stream.generate(() -> reconciler.step(change).toMillis()).limit(7))
                .containsExactly(250L, 500L, 750L, 1000L, 1250L, 1500L, 1750L);
        assertThat(told).isEmpty();

        assertThat(reconciler.step(change)).isEqualTo(RequeueIntervals.AGAIN);
        assertThat(told).containsExactly("the merge is not listed yet");
    }

    /** A spec may be nested as deeply as an agent likes; the role must not start again and meet the same change. */
    @Test
    void a_change_that_is_nested_too_deeply_ends_its_own_pass_alone() {
        assertThat(trouble(() -> {
                    throw new StackOverflowError();
                }))
                .hasValue(RequeueIntervals.IDLE);
        assertThat(told).containsExactly("administrator: something of it is nested too deeply to be looked at");
    }

    @Test
    void a_status_that_cannot_be_written_either_stops_nothing() {
        Role mute = new Role() {
            @Override
            public String name() {
                return "a-role";
            }

            @Override
            public Duration reconcile(InfrastructureChange seen) {
                throw api(403, "no");
            }

            @Override
            public void trouble(InfrastructureChange seen, String why, boolean administrator) {
                throw api(403, "nor this");
            }
        };

        assertThat(new ChangeReconciler(mute, new Changes(kube.client()))
                        .reconcile(change, null)
                        .getScheduleDelay())
                .isPresent();
    }

    /** An agent may open hundreds of changes with all the edits that fit; a role that kept them would never start again. */
    @Test
    void of_hundreds_of_large_changes_little_is_kept_and_few_are_read_at_once() {
        int many = 100;
        int large = 300_000;
        change.getSpec().stacks = List.of("shop");
        change.getSpec().reasoning = "x".repeat(large);
        change.getMetadata().setAnnotations(Map.of("notes", "x".repeat(large)));
        for (int i = 1; i < many; i++) {
            change.getMetadata().setName("change-" + i);
            kube.client().resource(change).create();
        }
        ChangeReconciler reconciler = new ChangeReconciler(idle, new Changes(kube.client()));
        Operator operator = new Operator(o -> o.withKubernetesClient(kube.client())
                .withCloseClientOnStop(false)
                .withReconciliationTerminationTimeout(Duration.ofSeconds(5)));
        operator.register(reconciler);
        operator.start();
        try {
            List<InfrastructureChange> known = reconciler.known();
            assertThat(known).hasSize(many);
            assertThat(known.getLast().getSpec().stacks).containsExactly("shop");
            assertThat(kube.client().getKubernetesSerialization().asJson(known)).hasSizeLessThan(many * 1000);
        } finally {
            operator.stop();
        }
    }

    @Test
    void a_change_whose_end_was_seen_is_over_until_a_pass_says_otherwise() {
        List<Duration> answers =
                new ArrayList<>(List.of(RequeueIntervals.OVER, RequeueIntervals.QUEUED, RequeueIntervals.OVER));
        ChangeReconciler reconciler = new ChangeReconciler(
                new Role() {
                    @Override
                    public String name() {
                        return "a-role";
                    }

                    @Override
                    public Duration reconcile(InfrastructureChange seen) {
                        return answers.removeFirst();
                    }

                    @Override
                    public void trouble(InfrastructureChange seen, String why, boolean administrator) {}
                },
                new Changes(kube.client()));
        InfrastructureChange stored = kube.client().resource(change).get();
        assertThat(reconciler.isOver(stored)).isFalse();

        reconciler.reconcile(change, null);
        assertThat(reconciler.isOver(stored)).isTrue();
        reconciler.reconcile(change, null);
        assertThat(reconciler.isOver(stored)).isFalse();
        reconciler.reconcile(change, null);
        assertThat(reconciler.isOver(stored)).isTrue();

        reconciler.known();
        assertThat(reconciler.isOver(stored)).as("one that is gone").isFalse();
    }
}
