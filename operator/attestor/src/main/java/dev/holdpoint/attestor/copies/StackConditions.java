package dev.holdpoint.attestor.copies;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.ports.Notice;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.ChangeConditions;
import dev.holdpoint.reconcile.Events;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a stack's conditions about copies, drills and its backend. The operator writes the stack's other conditions. */
public final class StackConditions {
    private static final Logger LOG = LoggerFactory.getLogger(StackConditions.class);
    private static final int ATTEMPTS = 5;
    private static final int MAX_MESSAGE = 2000;

    private final KubernetesClient client;
    private final Clock clock;
    private final Events events;

    public StackConditions(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
        this.events = new Events(client, clock);
    }

    /** The condition as the API server has it. */
    Optional<Condition> read(String stack, String type) {
        return find(stack).flatMap(it -> CopyHealth.condition(it, type));
    }

    public void set(String stack, String type, String status, String reason, String message) {
        ChangeConditions.Said said = new ChangeConditions.Said(type, status, reason, Excerpt.of(message, MAX_MESSAGE));
        update(stack, before -> {
            Condition next = said.after(before, null, clock.instant());
            List<Condition> after = new ArrayList<>(before);
            after.replaceAll(it -> it.getType().equals(type) ? next : it);
            if (!after.contains(next)) {
                after.add(next);
            }
            return after;
        });
    }

    /** A later drill replaces the condition, so a failure also gets an Event and a log entry. */
    void drillFailed(String stack, String reason, String message) {
        LOG.warn("stack={} restore drill failed: {}", stack, message);
        set(stack, CopyHealth.DRILL, "False", reason, message);
        find(stack).ifPresent(it -> events.write(it, new Notice(true, "RestoreDrillFailed", message)));
    }

    public void remove(String stack, String... types) {
        update(
                stack,
                before -> before.stream()
                        .filter(it -> !List.of(types).contains(it.getType()))
                        .toList());
    }

    private Optional<InfrastructureStack> find(String stack) {
        return Optional.ofNullable(
                client.resources(InfrastructureStack.class).withName(stack).get());
    }

    private void update(String name, UnaryOperator<List<Condition>> edit) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<InfrastructureStack> stack = find(name);
            if (stack.isEmpty() || tryUpdate(stack.get(), edit)) {
                return;
            }
        }
        throw new Unavailable("the status of the stack " + name + " had too many conflicting updates");
    }

    private boolean tryUpdate(InfrastructureStack stack, UnaryOperator<List<Condition>> edit) {
        SettingsStatus status = Objects.requireNonNullElseGet(stack.getStatus(), SettingsStatus::new);
        List<Condition> before = Objects.requireNonNullElse(status.conditions, List.of());
        status.conditions = edit.apply(before);
        if (status.conditions.equals(before)) {
            return true;
        }
        stack.setStatus(status);
        try {
            client.resource(stack).updateStatus();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            return false;
        }
    }
}
