package dev.holdpoint.controller.notifications;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.NotificationStatus;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.notifications.Notification;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Records sent notifications and the webhook's health, and leaves the rest of a status as it is. */
record NotificationStatusWriter(KubernetesClient client, Clock clock) {
    private static final int ATTEMPTS = 5;

    void sent(PendingNotification sent) {
        if (sent.item().change().isPresent()) {
            String[] name = sent.item().change().get().split("/", 2);
            update(
                    client.resources(InfrastructureChange.class)
                            .inNamespace(name[0])
                            .withName(name[1]),
                    sent.uid(),
                    change -> NotifiedCondition.set(
                            change.getStatus(),
                            with(NotifiedCondition.keys(change.getStatus()), sent.key()),
                            clock.instant()));
        } else if (sent.reason() == Notification.Reason.WAIT_STARTED) {
            sentAbout(DeletionGuard.class, sent);
            sentAbout(ChangeRepository.class, sent);
        } else {
            update(
                    client.resources(InfrastructureStack.class)
                            .withName(sent.item().stack()),
                    sent.uid(),
                    stack -> stack.getStatus().notified = with(stack.getStatus().notified, sent.key()));
        }
    }

    private <T extends CustomResource<?, ? extends SettingsStatus>> void sentAbout(
            Class<T> kind, PendingNotification sent) {
        client.resources(kind).list().getItems().stream()
                .filter(it -> sent.uid().equals(it.getMetadata().getUid()))
                .forEach(listed -> update(
                        client.resource(listed),
                        sent.uid(),
                        it -> it.getStatus().notified = with(it.getStatus().notified, sent.key())));
    }

    void forgetDrift(InfrastructureStack listed) {
        update(
                client.resources(InfrastructureStack.class)
                        .withName(listed.getMetadata().getName()),
                listed.getMetadata().getUid(),
                stack -> stack.getStatus().notified = without(stack.getStatus().notified, StackNotifications.DRIFT));
    }

    /** @param health null to remove it */
    void health(ChangeRepository listed, NotificationStatus health) {
        update(
                client.resources(ChangeRepository.class)
                        .withName(listed.getMetadata().getName()),
                listed.getMetadata().getUid(),
                repository -> {
                    repository.setStatus(Objects.requireNonNullElseGet(repository.getStatus(), SettingsStatus::new));
                    repository.getStatus().notifications = health;
                });
    }

    /** Each topic keeps only its latest key, which bounds the list. */
    private static List<String> with(List<String> keys, String key) {
        List<String> all = without(keys, key.substring(0, key.indexOf('/') + 1));
        all.add(key);
        all.sort(null);
        return all;
    }

    private static List<String> without(List<String> keys, String topic) {
        List<String> others = new ArrayList<>(Objects.requireNonNullElse(keys, List.of()));
        others.removeIf(key -> key.startsWith(topic));
        return others;
    }

    private <T extends HasMetadata> void update(Resource<T> resource, String uid, Consumer<T> edit) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            T object = resource.get();
            if (object == null || !uid.equals(object.getMetadata().getUid())) {
                return;
            }
            edit.accept(object);
            try {
                client.resource(object).updateStatus();
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
            }
        }
        throw new Unavailable("a notification is not recorded yet, because the status keeps changing");
    }
}
