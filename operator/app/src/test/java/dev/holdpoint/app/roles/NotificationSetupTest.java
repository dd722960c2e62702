package dev.holdpoint.app.roles;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.app.credentials.SecretDecryption;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.notifications.NotificationsCommand;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.forge.http.HttpNotificationSender;
import dev.holdpoint.ports.notifications.NotificationSender;
import dev.holdpoint.reconcile.ShopWorld;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the command, through the Secret and the operator, to the webhook. */
@Tag("slow")
@Tag("release")
class NotificationSetupTest {
    @TempDir
    private Path folder;

    private NotifiedShop shop;
    private Path kubeconfig;

    @BeforeEach
    void start() throws IOException {
        shop = new NotifiedShop(folder);
        kubeconfig = StateCli.on(shop.world.kube, folder).kubeconfig();
        shop.world.install(new SecretBuilder()
                .withNewMetadata()
                .withNamespace("holdpoint-system")
                .withName("operator-git")
                .endMetadata()
                .addToData("password", "c2VjcmV0")
                .build());
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    /** The kubelet and the operator do their work when the command looks for the result. */
    private void operatorRuns() {
        AtomicBoolean within = new AtomicBoolean();
        shop.world.kube.whenAsked(request -> {
            if (request.endsWith("/changerepositories") && within.compareAndSet(false, true)) {
                secret().getData().forEach(this::mount);
                shop.run();
                within.set(false);
            }
        });
    }

    private void mount(String key, String base64) {
        try {
            Files.write(shop.mounted.resolve(key), Base64.getDecoder().decode(base64));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Secret secret() {
        return shop.world
                .kube
                .client()
                .secrets()
                .inNamespace("holdpoint-system")
                .withName("operator-git")
                .get();
    }

    private Cli run(String... arguments) {
        Cli said = Cli.run(
                new NotificationsCommand(),
                Stream.concat(Stream.of(arguments), Stream.of("--kubeconfig", kubeconfig.toString()))
                        .toArray(String[]::new));
        assertThat(said.output()).doesNotContain(WebhookReceiver.TOKEN);
        return said;
    }

    private String urlFile(String url) throws IOException {
        return "--url-file=" + Files.writeString(folder.resolve("url.txt"), url);
    }

    @Test
    void on_test_and_off() throws IOException {
        operatorRuns();
        assertThat(run("test").output()).contains("notifications are off");

        Cli on = run("on", urlFile("\ufeff" + shop.webhook.url() + "\r\n"));
        assertThat(on.exit()).as(on.output()).isEqualTo(Exit.DONE);
        assertThat(shop.webhook.accepted.getFirst().path("text").asText()).contains("Test message");

        shop.webhook.status = body -> 404;
        Cli failed = run("test");
        assertThat(failed.exit()).isEqualTo(Exit.STALLED);
        assertThat(failed.output()).contains("HTTP 404");

        shop.world.kube.whenAsked(request -> {});
        shop.restart();
        shop.run(600);
        assertThat(shop.webhook.attempts).hasValue(2);

        assertThat(run("off").exit()).isEqualTo(Exit.DONE);
        assertThat(secret().getData()).isEqualTo(Map.of("password", "c2VjcmV0"));
    }

    @Test
    void bad_input_stores_nothing_and_is_not_quoted() throws IOException {
        String path = "hooks.example/" + WebhookReceiver.TOKEN;
        for (String url : List.of("", path, "http://" + path, "https://u:p@" + path, "\"https://" + path + "\"")) {
            assertThat(run("on", urlFile(url)).exit()).as(url).isEqualTo(Exit.BAD_INPUT);
        }
        assertThat(run("on", shop.webhook.url()).output()).contains("is a secret");
        assertThat(run("on", "--format=xml").output()).contains("use slack or json");
        assertThat(secret().getData()).containsOnlyKeys("password");
    }

    @Test
    void an_operator_that_does_not_answer_is_not_a_success() throws IOException {
        assertThat(run("on", urlFile(shop.webhook.url()), "--timeout=0").exit()).isEqualTo(Exit.UNAVAILABLE);
    }

    @Test
    void the_operator_reports_an_unusable_key_until_it_is_corrected() throws IOException {
        shop.mount("notify-url", "hooks example " + WebhookReceiver.TOKEN);
        shop.run();
        assertThat(shop.world.repository().getStatus().notifications.problem)
                .startsWith("notify-url in the Secret operator-git is not a URL")
                .doesNotContain(WebhookReceiver.TOKEN);

        Files.write(shop.mounted.resolve("notify-url"), (shop.webhook.url() + "\r\n").getBytes(UTF_16));
        shop.run();
        assertThat(shop.world.repository().getStatus().notifications).isNull();
    }

    @Test
    void with_a_kms_only_an_encrypted_url_is_accepted() throws IOException {
        Secret secret = secret();
        secret.getData().put("password.aws-kms", "c2VjcmV0");
        shop.world.kube.client().resource(secret).update();
        assertThat(run("on", urlFile(shop.webhook.url())).output()).contains("notify-url.aws-kms");
        assertThat(secret().getData()).doesNotContainKey("notify-url");

        MountedNotificationSettings settings = new MountedNotificationSettings(
                shop.mounted,
                new SecretDecryption(
                        ".aws-kms", (stored, place) -> Base64.getDecoder().decode(stored)));
        shop.mount(
                "notify-url.aws-kms",
                Base64.getEncoder().encodeToString(shop.webhook.url().getBytes(UTF_8)));
        assertThat(settings.target().orElseThrow().url()).hasToString(shop.webhook.url());
        shop.mount("notify-url", shop.webhook.url());
        assertThatThrownBy(settings::target).hasMessageContaining("is not encrypted");
    }

    @Test
    void a_redirect_silence_and_a_closed_port_are_failures_that_do_not_quote_the_url() {
        URI url = URI.create(shop.webhook.url());
        NotificationSender patient = new HttpNotificationSender(Duration.ofSeconds(10), ShopWorld.CLOCK);
        shop.webhook.status = body -> 307;
        shop.webhook.headers = Map.of("Location", shop.webhook.url(), "Retry-After", "Fri, 20 Nov 2026 12:02:00 GMT");
        NotificationSender.Failure redirect = patient.post(url, "{}").orElseThrow();
        assertThat(shop.webhook.attempts).hasValue(1);
        assertThat(redirect.retryAfter()).hasMinutes(2);

        shop.webhook.status = body -> WebhookReceiver.SILENCE;
        NotificationSender.Failure silence = new HttpNotificationSender(Duration.ofMillis(200), ShopWorld.CLOCK)
                .post(url, "{}")
                .orElseThrow();
        shop.webhook.close();
        NotificationSender.Failure closed = patient.post(url, "{}").orElseThrow();

        assertThat(redirect.problem() + silence.problem() + closed.problem())
                .contains("redirects are not followed", "does not answer", "cannot be reached")
                .doesNotContain(WebhookReceiver.TOKEN, "127.0.0.1");
    }

    @Test
    void the_task_finishes_its_run_before_it_is_closed() {
        AtomicInteger runs = new AtomicInteger();
        try (NotificationTask task = new NotificationTask()) {
            task.start(runs::incrementAndGet);
        }
        assertThat(runs).hasPositiveValue();
    }
}
