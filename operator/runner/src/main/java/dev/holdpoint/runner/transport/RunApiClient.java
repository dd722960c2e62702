package dev.holdpoint.runner.transport;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Sleeper;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunPaths;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** The sidecar's HTTPS client for the {@link RunApi}. It sends its token only to a server that has the pinned key. */
public final class RunApiClient implements RunClient {
    /** Between attempts: together less than the time that a pod gets to end. */
    private static final List<Duration> PAUSES = List.of(
            Duration.ofMillis(100),
            Duration.ofMillis(300),
            Duration.ofSeconds(1),
            Duration.ofSeconds(2),
            Duration.ofSeconds(4));

    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration ANSWER = Duration.ofMinutes(2);

    private final URI address;
    private final Path token;
    private final HttpClient http;
    private final Sleeper sleeper;

    /** @param token file that the kubelet renews; read anew for each call */
    public RunApiClient(URI address, Sha256 pin, Path token) {
        this(address, pin, token, Sleeper.REAL);
    }

    RunApiClient(URI address, Sha256 pin, Path token, Sleeper sleeper) {
        this.sleeper = sleeper;
        this.address = address;
        this.token = token;
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECT)
                .sslContext(context(pin))
                .build();
    }

    /**
     * As the pod's environment announces it.
     *
     * @throws Stalled if the environment is none of a run pod
     */
    public static RunApiClient of(Map<String, String> environment, RunPaths paths) {
        String address = environment.getOrDefault(RunPaths.DESK, "");
        Optional<Sha256> pin = Sha256.tryParse(environment.get(RunPaths.DESK_PIN));
        if (!address.startsWith("https://") || pin.isEmpty()) {
            throw new Stalled("this is not a run pod: " + RunPaths.DESK + " and " + RunPaths.DESK_PIN + " are not set");
        }
        return new RunApiClient(URI.create(address), pin.get(), paths.token());
    }

    private static SSLContext context(Sha256 pin) {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(null, new TrustManager[] {new PinnedKey(pin)}, new SecureRandom());
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java cannot speak TLS 1.3", e);
        }
    }

    @Override
    public Optional<RunApi.Assignment> assignment() {
        while (true) {
            long began = sleeper.nanoTime();
            Asked asked = patiently(this::ask);
            if (!asked.again()) {
                return asked.assignment();
            }
            // After a long poll, a pause would only delay the assignment.
            if (sleeper.nanoTime() - began < PAUSES.getFirst().toNanos()) {
                rest(PAUSES.getFirst());
            }
        }
    }

    /** @param again the role says that it is being made */
    private record Asked(boolean again, Optional<RunApi.Assignment> assignment) {}

    private Asked ask() throws IOException, InterruptedException {
        HttpResponse<InputStream> response =
                http.send(request(Wire.ASSIGNMENT_PATH).GET().build(), HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            return switch (response.statusCode()) {
                case RunApiHandler.OK -> new Asked(false, Optional.of(Wire.readAssignment(body)));
                case RunApiHandler.NOTHING -> new Asked(false, Optional.empty());
                case RunApiHandler.NOT_YET -> new Asked(true, Optional.empty());
                case RunApiHandler.UNWANTED ->
                    throw new Stalled("this pod is being deleted, so the run does not start");
                default -> throw refusal(response.statusCode());
            };
        }
    }

    @Override
    public RunApi.Receipt deliver(RunApi.Delivery delivery) {
        if (Wire.size(delivery) > Wire.MAX_BLOB) {
            throw refusal(RunApiHandler.TOO_LARGE);
        }
        byte[] body = bytes(delivery);
        return patiently(() -> {
            HttpResponse<Void> response = http.send(
                    request(Wire.DELIVERY_PATH)
                            .PUT(HttpRequest.BodyPublishers.ofByteArray(body))
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
            return switch (response.statusCode()) {
                case RunApiHandler.CREATED -> RunApi.Receipt.STORED;
                case RunApiHandler.OK -> RunApi.Receipt.STORED_ALREADY;
                case RunApiHandler.OTHER_STORED -> RunApi.Receipt.CONFLICT;
                case RunApiHandler.UNWANTED -> RunApi.Receipt.UNWANTED;
                default -> throw refusal(response.statusCode());
            };
        });
    }

    private HttpRequest.Builder request(String path) throws IOException {
        return HttpRequest.newBuilder(address.resolve(path))
                .timeout(ANSWER)
                .header("Authorization", "Bearer " + Files.readString(token).strip());
    }

    private static byte[] bytes(RunApi.Delivery delivery) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try {
            Wire.write(delivery, body);
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot fail so", e);
        }
        return body.toByteArray();
    }

    private static RuntimeException refusal(int code) {
        return switch (code) {
            case RunApiHandler.TRY_AGAIN -> new Unavailable("the operator or attestor is temporarily unavailable");
            case RunApiHandler.NO_TOKEN, RunApiHandler.NOT_OURS ->
                new Stalled("the operator or attestor does not recognize this pod");
            case RunApiHandler.TOO_LARGE ->
                new Stalled("the run's result is larger than  " + Wire.MAX_BLOB + " bytes; split the stack");
            case RunApiHandler.ADMINISTRATOR ->
                new Stalled("the operator or attestor cannot serve this run; its log says why");
            default -> new IllegalStateException("the operator or attestor answered HTTP " + code);
        };
    }

    private interface Call<T> {
        T make() throws IOException, InterruptedException;
    }

    /** Trying again is harmless: reading changes nothing, and the same product twice is stored once. */
    private <T> T patiently(Call<T> call) {
        for (int attempt = 0; ; attempt++) {
            try {
                return call.make();
            } catch (InterruptedException e) {
                throw interrupted(e);
            } catch (Unavailable | IOException e) {
                if (attempt == PAUSES.size() || isOtherKey(e)) {
                    throw new Unavailable(
                            "the operator or attestor that started this run does not answer: " + e.getMessage(), e);
                }
                rest(PAUSES.get(attempt));
            }
        }
    }

    /** The role was restarted, or somebody stands between: in both cases this run is lost and waiting is in vain. */
    private static boolean isOtherKey(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof PinnedKey.OtherKey) {
                return true;
            }
        }
        return false;
    }

    private void rest(Duration pause) {
        try {
            sleeper.sleep(pause);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static Unavailable interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new Unavailable("interrupted while waiting for the operator or attestor", e);
    }
}
