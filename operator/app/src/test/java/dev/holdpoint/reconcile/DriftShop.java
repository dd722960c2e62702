package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DriftSpec;
import dev.holdpoint.api.DriftStatus;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.controller.ControllerWiring;
import dev.holdpoint.ports.Forges;
import dev.holdpoint.ports.RunApi;
import dev.holdpoint.ports.RunApi.Assignment;
import dev.holdpoint.ports.RunApi.Delivery;
import dev.holdpoint.ports.RunKind;
import dev.holdpoint.ports.RunRequest;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The real operator's drift checks of the shop, on the world's clock. The test plays their pods. */
public final class DriftShop {
    private final ShopWorld world;
    private final Forges forges;
    private ControllerWiring controller;

    public DriftShop(ShopWorld world, Forges forges) {
        this.world = world;
        this.forges = forges;
        restart();
    }

    /** For {@code Shop.adjust}. */
    public static void hourly(HasMetadata settings) {
        if (settings instanceof InfrastructureStack stack) {
            stack.getSpec().drift = new DriftSpec();
            stack.getSpec().drift.interval = "1h";
        }
    }

    public void restart() {
        controller = new ControllerWiring(
                new RoleDependencies(
                        world.kube.client(),
                        world.ports(),
                        OperatorSignatures::good,
                        Duration.ofMinutes(1),
                        Runnable::run,
                        forges,
                        Lister.uncached(world.kube.client())),
                world.shop.key("ada"));
    }

    public ControllerWiring controller() {
        return controller;
    }

    /** Lets time pass, and returns the runs that the next step starts. */
    public List<RunRequest> after(Duration time) {
        world.now = world.now.plus(time);
        int before = world.runs.started.size();
        controller.drift().step();
        return List.copyOf(world.runs.started.subList(before, world.runs.started.size()));
    }

    /** Plays the check that must start after this time. */
    public DriftStatus check(Duration time, BiFunction<RunKind, Assignment, Delivery> run) {
        List<RunRequest> started = after(time);
        assertThat(started)
                .as(() -> String.valueOf(stack().getStatus() == null ? null : condition()))
                .hasSize(1);
        while (!started.isEmpty()) {
            RunApi.RunPod pod = pod(started.getFirst());
            Delivery delivery =
                    run.apply(pod.kind(), controller.desk().assignment(pod).orElseThrow());
            assertThat(controller.desk().deliver(pod, delivery)).isEqualTo(RunApi.Receipt.STORED);
            started = after(Duration.ZERO);
        }
        return status();
    }

    /** Plays the next hourly check, whose plan has these entries of {@link #entry} as drift and as changes. */
    public DriftStatus finds(List<String> drift, List<String> changes) {
        return check(Duration.ofHours(1), planning(drift, changes));
    }

    /** The same for resources that were edited by hand. */
    public DriftStatus finds(String... names) {
        List<String> entries = Stream.of(names)
                .map(name -> entry("aws_instance." + name, "update"))
                .toList();
        return finds(entries, entries);
    }

    public static BiFunction<RunKind, Assignment, Delivery> planning(List<String> drift, List<String> changes) {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.14", "errored": false,
                 "resource_drift": [%s], "resource_changes": [%s]}
                """.formatted(String.join(",", drift), String.join(",", changes));
        return (kind, given) -> kind == RunKind.PLAN
                ? new Delivery.Plan("a plan".getBytes(StandardCharsets.UTF_8), "")
                : new Delivery.Rendered(json.getBytes(StandardCharsets.UTF_8));
    }

    /** A resource in a plan's JSON. */
    public static String entry(String address, String... actions) {
        return """
                {"address": "%s", "mode": "managed", "type": "%s", "name": "x", "provider_name": "registry.opentofu.org/hashicorp/aws",
                 "change": {"actions": [%s], "before": {"size": "value-before"}, "after": {"size": "value-after"}}}
                """.formatted(
                        address.replace("\"", "\\\""),
                        address.substring(0, address.indexOf('.')),
                        Stream.of(actions).map(it -> '"' + it + '"').collect(Collectors.joining(",")));
    }

    public static RunApi.RunPod pod(RunRequest run) {
        return new RunApi.RunPod(
                run.kind(), "a-namespace", "a-pod", "a-pod-uid", "a-job", run.change().uid, run.round());
    }

    /** Signs and records the next version of the stack. */
    public void sign(Consumer<StackSpec> edit) {
        InfrastructureStack stored = stack();
        InfrastructureStack next = world.shop.stack(stored.getSpec().version + 1);
        edit.accept(next.getSpec());
        world.git.append(world.shop.settings(next, "ada", "ben"));
        next.setMetadata(stored.getMetadata());
        next.getMetadata().setGeneration(stored.getMetadata().getGeneration() + 1);
        world.kube.client().resource(next).update();
    }

    public InfrastructureStack stack() {
        return world.kube
                .client()
                .resources(InfrastructureStack.class)
                .withName(Shop.STACK)
                .require();
    }

    public DriftStatus status() {
        return stack().getStatus().drift;
    }

    public Condition condition() {
        return stack().getStatus().conditions.stream()
                .filter(condition -> condition.getType().equals(DriftStatus.CONDITION))
                .findFirst()
                .orElseThrow();
    }
}
