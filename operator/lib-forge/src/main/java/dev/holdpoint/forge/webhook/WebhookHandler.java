package dev.holdpoint.forge.webhook;

import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Answers one delivery. The answer is text for the forge's list of recent deliveries, and repeats nothing from the request. */
final class WebhookHandler extends Handler.Abstract {
    static final int MAX_BODY = 2 << 20;

    /** For each repository, counted before the body is read. */
    static final int MAX_PER_SECOND = 20;

    private final String prefix;
    private final Supplier<Map<String, WebhookSecret>> secrets;
    private final Runnable poll;
    private final Clock clock;
    private final Map<String, Window> windows = new ConcurrentHashMap<>();

    private record Window(long second, int requests) {}

    private record Answer(int status, String text) {}

    WebhookHandler(String prefix, Supplier<Map<String, WebhookSecret>> secrets, Runnable poll, Clock clock) {
        this.prefix = prefix;
        this.secrets = secrets;
        this.poll = poll;
        this.clock = clock;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        Answer answer = answer(request, response);
        response.setStatus(answer.status());
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");
        // One request for each connection, so that the connection's deadline is the request's.
        response.getHeaders().put(HttpHeader.CONNECTION, "close");
        Content.Sink.write(response, true, answer.text() + "\n", callback);
        return true;
    }

    private Answer answer(Request request, Response response) {
        String path = Objects.requireNonNullElse(request.getHttpURI().getCanonicalPath(), "");
        String repository =
                path.startsWith(prefix) ? path.substring(prefix.length()).replaceFirst("/$", "") : "";
        WebhookSecret secret = secrets.get().get(repository);
        if (secret == null) {
            return new Answer(
                    HttpStatus.NOT_FOUND_404,
                    "Send webhooks to " + prefix + "NAME, where NAME is a ChangeRepository that has a webhook-secret.");
        }
        if (!request.getMethod().equals("POST")) {
            response.getHeaders().put(HttpHeader.ALLOW, "POST");
            return new Answer(HttpStatus.METHOD_NOT_ALLOWED_405, "Set the webhook's HTTP method to POST.");
        }
        if (isTooFrequent(repository)) {
            response.getHeaders().put(HttpHeader.RETRY_AFTER, "1");
            return new Answer(
                    HttpStatus.TOO_MANY_REQUESTS_429,
                    "More than " + MAX_PER_SECOND + " deliveries a second. Polling will find the update.");
        }
        return request.getLength() > MAX_BODY ? tooLarge() : deliver(request, secret);
    }

    private Answer deliver(Request request, WebhookSecret secret) {
        byte[] body;
        try {
            InputStream in = Content.Source.asInputStream(request);
            body = in.readNBytes(MAX_BODY);
            if (in.read() != -1) {
                return tooLarge();
            }
        } catch (IOException e) {
            return new Answer(HttpStatus.BAD_REQUEST_400, "The body is incomplete. Polling will find the update.");
        }
        if (!secret.accepts(
                name -> Objects.requireNonNullElse(request.getHeaders().get(name), ""), body)) {
            return new Answer(
                    HttpStatus.UNAUTHORIZED_401,
                    "The header " + secret.header()
                            + " is missing or wrong. Give the webhook the value of webhook-secret, and check spec.forge.type.");
        }
        poll.run();
        return new Answer(HttpStatus.ACCEPTED_202, "Accepted.");
    }

    private static Answer tooLarge() {
        return new Answer(
                HttpStatus.PAYLOAD_TOO_LARGE_413,
                "The body is larger than " + (MAX_BODY >> 20) + " MiB. Polling will find the update.");
    }

    private boolean isTooFrequent(String repository) {
        long second = clock.instant().getEpochSecond();
        Window window = windows.merge(
                repository,
                new Window(second, 1),
                (last, first) -> last.second() == second ? new Window(second, last.requests() + 1) : first);
        return window.requests() > MAX_PER_SECOND;
    }
}
