package dev.holdpoint.cli.notifications;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.NotificationStatus;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Waits for the result of a test message. The operator sends it, so the test covers its proxy, CAs and network. */
final class DeliveryCheck {
    static final String EXIT_CODES =
            "Exit 0 when the webhook accepted the message; 2 for bad input; 5 when the operator has not"
                    + " tried in time; 6 when the message was not delivered, or without permission to edit the Secret.";

    private static final Duration POLL = Duration.ofMillis(500);

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "how long to wait for the test message (default: ${DEFAULT-VALUE})")
    private int timeout = 180;

    int await(KubernetesClient client, String test, UserTerminal terminal) {
        terminal.say(
                "Waiting for the operator to send a test message. Kubernetes takes up to two minutes to pass it the Secret.");
        NotificationStatus result = new Poller(POLL, Duration.ofSeconds(timeout))
                .find(() -> result(client, test))
                .orElseThrow(() -> UserError.unavailable("the operator has not tried to send the message within "
                        + timeout + " s; check it with `holdpoint doctor`, then run `holdpoint notifications test`"));
        if (result.problem != null) {
            throw UserError.stalled("the test message was not delivered: " + Sentences.visible(result.problem));
        }
        terminal.say("The webhook accepted the test message.");
        return Exit.DONE;
    }

    private static Optional<NotificationStatus> result(KubernetesClient client, String test) {
        List<ChangeRepository> repositories = ClusterObjects.all(client, ChangeRepository.class);
        if (repositories.isEmpty()) {
            throw UserError.stalled(
                    "there is no ChangeRepository on which the operator could report the result; finish the installation first");
        }
        return repositories.stream()
                .flatMap(repository -> Optional.ofNullable(repository.getStatus()).map(it -> it.notifications).stream())
                .filter(status -> test.equals(status.test))
                .findFirst();
    }
}
