package dev.holdpoint.cli.notifications;

import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.notifications.NotificationTarget;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/** Edits the notification keys of the operator's Secret, and keeps its other keys. */
record NotificationSecret(KubernetesClient client) {
    private static final String ENCRYPTED = ".aws-kms";
    private static final String NAME = "the Secret " + Namespaces.SYSTEM + "/" + NotificationTarget.SECRET;
    private static final List<String> KEYS = List.of(
            NotificationTarget.URL,
            NotificationTarget.URL + ENCRYPTED,
            NotificationTarget.FORMAT,
            NotificationTarget.CONSOLE,
            NotificationTarget.TEST);

    void requirePlainKeys() {
        if (read().getData().keySet().stream().anyMatch(key -> key.endsWith(ENCRYPTED))) {
            throw UserError.badInput(
                    "this installation encrypts its credentials with a KMS; store " + NotificationTarget.URL + ENCRYPTED
                            + " in " + NAME
                            + " as docs/operate/notifications.md shows, then run `holdpoint notifications test`");
        }
    }

    /** Returns the id of the test message that it requests. */
    String replace(Map<String, String> keys) {
        return withTest(data -> {
            KEYS.forEach(data::remove);
            keys.forEach((key, value) -> data.put(key, encoded(value)));
        });
    }

    /** Returns the id of the test message. */
    String requestTest() {
        return withTest(data -> {
            if (!data.containsKey(NotificationTarget.URL) && !data.containsKey(NotificationTarget.URL + ENCRYPTED)) {
                throw UserError.badInput("notifications are off; run `holdpoint notifications on`");
            }
        });
    }

    void remove() {
        edit(data -> KEYS.forEach(data::remove));
    }

    /** The request travels in the Secret, so the operator cannot test an older URL. */
    private String withTest(Consumer<Map<String, String>> change) {
        String id = UUID.randomUUID().toString();
        edit(change.andThen(data -> data.put(NotificationTarget.TEST, encoded(id))));
        return id;
    }

    private void edit(Consumer<Map<String, String>> change) {
        Secret secret = read();
        change.accept(secret.getData());
        KubeFailure.of("update " + NAME, () -> client.resource(secret).update());
    }

    private Secret read() {
        Secret secret = ClusterObjects.secret(client, Namespaces.SYSTEM, NotificationTarget.SECRET)
                .orElseThrow(() -> UserError.badInput(
                        NAME + " does not exist; select the right cluster, or run `holdpoint install` first"));
        return secret;
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
