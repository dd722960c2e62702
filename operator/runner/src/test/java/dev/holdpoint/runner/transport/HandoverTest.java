package dev.holdpoint.runner.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunEndpoint;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.testing.InstantSleeper;
import dev.holdpoint.testing.MemoryRunApi;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The line over real TLS on loopback. */
@Tag("slow")
@Tag("release")
class HandoverTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    Path folder;

    private final AtomicInteger notYet = new AtomicInteger(9);
    private final MemoryRunApi role = new MemoryRunApi(this::tell);
    private final AtomicInteger outages = new AtomicInteger();
    private RunApiServer server;
    private RunEndpoint desk;
    private Path token;

    @BeforeEach
    void serve() throws IOException {
        serve(Duration.ofMinutes(1), Duration.ofSeconds(30));
    }

    private void serve(Duration patience, Duration turn) throws IOException {
        server = new RunApiServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Instant.parse("2030-01-01T00:00:00Z"),
                patience,
                turn);
        desk = server.desk(RunEndpoint.OPERATOR, HOST);
        server.serve(this::prove, role);
        token = Files.writeString(folder.resolve("token"), "token-a\n");
    }

    @AfterEach
    void close() {
        server.close();
    }

    private Optional<RunApi.RunPod> prove(String presented) {
        if (outages.getAndDecrement() > 0) {
            throw new Unavailable("the API server is away");
        }
        return presented.startsWith("token-")
                ? Optional.of(new RunApi.RunPod(
                        RunKind.PLAN,
                        "ns",
                        presented,
                        "uid",
                        "job",
                        "change",
                        presented.equals("token-over") ? 2 : 1,
                        presented.equals("token-leaving")))
                : Optional.empty();
    }

    private Optional<RunApi.Assignment> tell(RunApi.RunPod pod) {
        if (pod.pod().equals("token-early") && notYet.getAndDecrement() > 0) {
            throw new NotYet("its plan is being made");
        }
        return pod.pod().equals("token-idle")
                ? Optional.empty()
                : Optional.of(new RunApi.Assignment(
                        "OpenTofu",
                        "1.11.14",
                        "ab",
                        "",
                        Map.of("main.tf", new byte[1 << 20]),
                        "cd",
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        60));
    }

    private RunApiClient client() {
        return new RunApiClient(desk.address(), desk.pin(), token, new InstantSleeper());
    }

    /** More often than an answer that failed is asked for again. */
    @Test
    void a_pod_that_came_before_its_plan_waits_for_it() throws IOException {
        Files.writeString(token, "token-early");
        assertThat(client().assignment()).isPresent();
        assertThat(notYet.get()).isLessThan(0);
    }

    @Test
    void a_pod_gets_its_assignment() {
        assertThat(client().assignment())
                .hasValueSatisfying(assignment ->
                        assertThat(assignment.files().get("main.tf")).hasSize(1 << 20));
    }

    @Test
    void a_pod_for_which_there_is_nothing_is_told_so() throws IOException {
        Files.writeString(token, "token-idle");
        assertThat(client().assignment()).isEmpty();
    }

    /** Its companion ends by that: it may have been asked to before it could hear it. */
    @Test
    void a_pod_that_is_being_deleted_begins_nothing_and_may_hand_over_what_it_has() throws IOException {
        Files.writeString(token, "token-leaving");
        assertThatThrownBy(() -> client().assignment())
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("being deleted");
        assertThat(client().deliver(new RunApi.Delivery.Failed("one"))).isEqualTo(RunApi.Receipt.STORED);
    }

    @Test
    void the_first_product_is_stored_the_same_again_too_and_another_is_not() {
        RunApiClient client = client();
        assertThat(client.deliver(new RunApi.Delivery.Failed("one"))).isEqualTo(RunApi.Receipt.STORED);
        assertThat(client.deliver(new RunApi.Delivery.Failed("one"))).isEqualTo(RunApi.Receipt.STORED_ALREADY);
        assertThat(client.deliver(new RunApi.Delivery.Failed("two"))).isEqualTo(RunApi.Receipt.CONFLICT);
    }

    @Test
    void a_product_of_a_round_that_is_over_is_unwanted() throws IOException {
        Files.writeString(token, "token-over");
        assertThat(client().deliver(new RunApi.Delivery.Failed("late"))).isEqualTo(RunApi.Receipt.UNWANTED);
    }

    @Test
    void the_token_is_read_anew_for_each_call() throws IOException {
        RunApiClient client = client();
        client.deliver(new RunApi.Delivery.Failed("one"));
        Files.writeString(token, "token-renewed");
        client.deliver(new RunApi.Delivery.Failed("one"));
        assertThat(role.came()).extracting(RunApi.RunPod::pod).containsExactly("token-a", "token-renewed");
    }

    @Test
    void a_token_goes_to_nobody_who_has_another_key() {
        RunApiClient mistaken = new RunApiClient(desk.address(), Sha256.of(new byte[] {1}), token);
        assertThatThrownBy(() -> mistaken.deliver(new RunApi.Delivery.Failed("secret")))
                .isInstanceOf(Unavailable.class);
        assertThat(role.kept()).isEmpty();
    }

    @Test
    void a_token_that_proves_nothing_gets_nothing() throws IOException {
        Files.writeString(token, "somebody else's");
        assertThatThrownBy(() -> client().assignment()).isInstanceOf(Stalled.class);
        assertThatThrownBy(() -> client().deliver(new RunApi.Delivery.Failed("forged")))
                .isInstanceOf(Stalled.class);
        assertThat(role.kept()).isEmpty();
    }

    @Test
    void an_outage_that_passes_is_not_noticed() {
        outages.set(2);
        assertThat(client().deliver(new RunApi.Delivery.Failed("one"))).isEqualTo(RunApi.Receipt.STORED);
    }

    @Test
    void a_request_without_a_token_is_refused() throws Exception {
        assertThat(raw(request("/v1/assignment").GET())).isEqualTo(401);
    }

    @Test
    void a_product_that_was_cut_off_is_refused() throws Exception {
        byte[] half = {0x48, 0x50, 0x48, 0x01, 5, 0, 0};
        assertThat(raw(put(HttpRequest.BodyPublishers.ofByteArray(half)))).isEqualTo(400);
        assertThat(role.kept()).isEmpty();
    }

    @Test
    void a_product_over_the_limit_is_refused() throws Exception {
        byte[] head = {0x48, 0x50, 0x48, 0x01, 3, 0x7f, 0, 0, 0};
        assertThat(raw(put(HttpRequest.BodyPublishers.ofByteArray(head)))).isEqualTo(413);
        assertThat(role.kept()).isEmpty();
    }

    @Test
    void the_largest_product_is_taken_and_one_byte_more_is_not_sent() {
        assertThat(client().deliver(new RunApi.Delivery.Rendered(new byte[Wire.MAX_BLOB])))
                .isEqualTo(RunApi.Receipt.STORED);
        assertThatThrownBy(() -> client().deliver(new RunApi.Delivery.Rendered(new byte[Wire.MAX_BLOB + 1])))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("split the stack");
    }

    @Test
    void another_path_or_method_is_refused() throws Exception {
        assertThat(raw(request("/v1/assignment/other")
                        .header("Authorization", "Bearer token-a")
                        .GET()))
                .isEqualTo(405);
        assertThat(raw(request("/v1/delivery")
                        .header("Authorization", "Bearer token-a")
                        .GET()))
                .isEqualTo(405);
    }

    /** A node that is lost in the middle of a hand-over: its pod's connection stays open, and nothing comes. */
    @Test
    void pods_that_fell_silent_do_not_keep_others_from_handing_over() throws Exception {
        server.close();
        serve(Duration.ofSeconds(1), Duration.ofSeconds(30));
        List<CompletableFuture<HttpResponse<Void>>> silent = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            silent.add(pinned().sendAsync(
                            put(HttpRequest.BodyPublishers.fromPublisher(HandoverTest::nothing, 1000))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding()));
        }
        for (CompletableFuture<HttpResponse<Void>> one : silent) {
            // failsWithin would take the time that is over for a failure, and go on for ever with what comes next.
            assertThat(one).completesExceptionallyWithin(Duration.ofSeconds(30));
        }
        assertThat(client().deliver(new RunApi.Delivery.Failed("one"))).isEqualTo(RunApi.Receipt.STORED);
    }

    /** Four of them once filled the heap, and the role was started again. */
    @Test
    void while_one_of_the_largest_products_comes_others_are_told_to_come_again() throws Exception {
        server.close();
        serve(Duration.ofMinutes(1), Duration.ofMillis(100));
        CompletableFuture<HttpResponse<Void>> largest = pinned().sendAsync(
                        put(HttpRequest.BodyPublishers.fromPublisher(HandoverTest::nothing, Wire.MAX_DELIVERY))
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
        long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        int code;
        do {
            // Until the largest has come, there is room for this one.
            code = raw(put(HttpRequest.BodyPublishers.ofByteArray(new byte[] {1})));
        } while (code != RunApiHandler.TRY_AGAIN && System.nanoTime() < end);

        assertThat(code).isEqualTo(RunApiHandler.TRY_AGAIN);
        assertThat(largest).isNotDone();
    }

    private static void nothing(Flow.Subscriber<? super ByteBuffer> subscriber) {
        subscriber.onSubscribe(new Flow.Subscription() {
            @Override
            public void request(long n) {}

            @Override
            public void cancel() {}
        });
    }

    private HttpRequest.Builder put(HttpRequest.BodyPublisher body) {
        return request("/v1/delivery").header("Authorization", "Bearer token-a").PUT(body);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(desk.address().resolve(path));
    }

    private int raw(HttpRequest.Builder request) throws Exception {
        return pinned().send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private HttpClient pinned() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, new TrustManager[] {new PinnedKey(desk.pin())}, new SecureRandom());
        return HttpClient.newBuilder().sslContext(context).build();
    }
}
