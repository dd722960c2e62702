package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ForgeType;
import dev.holdpoint.devtools.forge.GiteaUser;
import dev.holdpoint.forge.webhook.WebhookSecret;
import dev.holdpoint.forge.webhook.WebhookServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Real deliveries from a real Gitea. */
@ExtendWith(GiteaExtension.class)
class GiteaWebhookTest {
    private static final String REPO = "/repos/shop/hooked";
    private static final String SECRET = "a sécret with spaces";

    @Test
    void a_push_triggers_a_poll_only_with_the_right_secret(GiteaExtension.Running running) throws InterruptedException {
        GiteaUser admin = running.server().admin();
        running.server().createRepository("shop", "hooked", List.of());
        Semaphore requests = new Semaphore(0);
        Semaphore polls = new Semaphore(0);
        Map<String, WebhookSecret> secrets = Map.of("infra", new WebhookSecret(ForgeType.Gitea, SECRET));

        try (WebhookServer server = new WebhookServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                "operator",
                () -> {
                    requests.release();
                    return secrets;
                },
                polls::release)) {
            hook(admin, server, "another secret");
            admin.post(REPO + "/contents/one", Map.of("content", "aGkK"));
            assertThat(requests.tryAcquire(1, TimeUnit.MINUTES))
                    .as("Gitea delivered")
                    .isTrue();
            assertThat(polls.tryAcquire(1, TimeUnit.SECONDS))
                    .as("a poll for the wrong secret")
                    .isFalse();

            hook(admin, server, SECRET);
            admin.post(REPO + "/contents/two", Map.of("content", "aGkK"));
            assertThat(polls.tryAcquire(1, TimeUnit.MINUTES))
                    .as("a poll for the right secret")
                    .isTrue();
        }
    }

    private static void hook(GiteaUser admin, WebhookServer server, String secret) {
        String url = "http://127.0.0.1:" + server.port() + "/webhooks/operator/infra";
        admin.post(
                REPO + "/hooks",
                Map.of(
                        "type",
                        "gitea",
                        "active",
                        true,
                        "events",
                        List.of("push"),
                        "config",
                        Map.of("url", url, "content_type", "json", "secret", secret)));
    }
}
