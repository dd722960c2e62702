package dev.holdpoint.runner.transport;

import com.sun.net.httpserver.HttpExchange;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.PodProof;
import dev.holdpoint.ports.run.RunApi;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles the HTTP requests of the {@link RunApi}. Every request is authenticated before any of its body is read. */
final class RunApiHandler {
    static final int OK = 200;
    static final int CREATED = 201;
    static final int NOT_YET = 202;
    static final int NOTHING = 204;
    static final int MALFORMED = 400;
    static final int NO_TOKEN = 401;
    static final int NOT_OURS = 403;
    static final int NO_SUCH_METHOD = 405;
    static final int OTHER_STORED = 409;
    static final int UNWANTED = 410;
    static final int TOO_LARGE = 413;
    static final int ADMINISTRATOR = 500;
    static final int TRY_AGAIN = 503;

    private static final Logger LOG = LoggerFactory.getLogger(RunApiHandler.class);
    private static final String BEARER = "Bearer ";

    private final PodProof proof;
    private final RunApi desk;
    private final Duration patience;
    private final BodyLimiter room;

    /**
     * Answers for one role.
     *
     * @param patience how long a body may take, once it is its turn
     * @param room where bodies are read
     */
    RunApiHandler(PodProof proof, RunApi desk, Duration patience, BodyLimiter room) {
        this.proof = proof;
        this.desk = desk;
        this.patience = patience;
        this.room = room;
    }

    private interface Answer {
        void to(RunApi.RunPod pod) throws IOException;
    }

    void assignment(HttpExchange exchange) throws IOException {
        answer(exchange, Wire.ASSIGNMENT_PATH, "GET", pod -> {
            // A program that is asked to end before it listens for that is not asked again: it would wait for its
            // engine, which
            // nobody starts any more, and hold up its stack until the kubelet ends it by force.
            if (pod.leaving()) {
                say(exchange, UNWANTED);
                return;
            }
            Optional<RunApi.Assignment> assignment = desk.assignment(pod);
            if (assignment.isEmpty()) {
                say(exchange, NOTHING);
                return;
            }
            exchange.sendResponseHeaders(OK, 0);
            try (OutputStream out = new BufferedOutputStream(exchange.getResponseBody())) {
                Wire.write(assignment.get(), out);
            }
        });
    }

    void delivery(HttpExchange exchange) throws IOException {
        answer(exchange, Wire.DELIVERY_PATH, "PUT", pod -> {
            int taken = room.take(declared(exchange));
            try {
                take(exchange, pod);
            } finally {
                room.giveBack(taken);
            }
        });
    }

    /** How many bytes follow at most; the server has refused what is no number. */
    private static OptionalLong declared(HttpExchange exchange) {
        String length = exchange.getRequestHeaders().getFirst("Content-Length");
        return length == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(length));
    }

    private void take(HttpExchange exchange, RunApi.RunPod pod) throws IOException {
        try {
            say(exchange, code(desk.deliver(pod, read(exchange))));
        } catch (BoundedStream.TooLarge e) {
            LOG.warn("handover=too-large pod={} job={}", pod.pod(), pod.job());
            say(exchange, TOO_LARGE);
        } catch (MalformedMessage e) {
            LOG.warn("handover=malformed pod={} job={} why=\"{}\"", pod.pod(), pod.job(), e.getMessage());
            say(exchange, MALFORMED);
        }
    }

    private RunApi.Delivery read(HttpExchange exchange) throws IOException {
        ReadDeadline time = new ReadDeadline(exchange, patience);
        try {
            return Wire.readDelivery(new BoundedStream(exchange.getRequestBody(), Wire.MAX_DELIVERY));
        } finally {
            time.over();
        }
    }

    private static int code(RunApi.Receipt receipt) {
        return switch (receipt) {
            case STORED -> CREATED;
            case STORED_ALREADY -> OK;
            case CONFLICT -> OTHER_STORED;
            case UNWANTED -> UNWANTED;
        };
    }

    private void answer(HttpExchange exchange, String path, String method, Answer answer) throws IOException {
        try (exchange) {
            if (!exchange.getRequestURI().getRawPath().equals(path)
                    || !exchange.getRequestMethod().equals(method)) {
                say(exchange, NO_SUCH_METHOD);
                return;
            }
            Optional<String> token = token(exchange);
            if (token.isEmpty()) {
                say(exchange, NO_TOKEN);
                return;
            }
            proven(exchange, token.get(), answer);
        }
    }

    private void proven(HttpExchange exchange, String token, Answer answer) throws IOException {
        try {
            Optional<RunApi.RunPod> pod = proof.prove(token);
            if (pod.isEmpty()) {
                LOG.warn(
                        "handover=refused path={} why=\"the token belongs to no known run\"", exchange.getRequestURI());
                say(exchange, NOT_OURS);
                return;
            }
            answer.to(pod.get());
        } catch (NotYet e) {
            say(exchange, NOT_YET);
        } catch (Unavailable e) {
            LOG.warn("handover=try-again why=\"{}\"", e.getMessage());
            say(exchange, TRY_AGAIN);
        } catch (Stalled e) {
            LOG.error("handover=stalled why=\"{}\"", e.getMessage());
            say(exchange, ADMINISTRATOR);
        } catch (RuntimeException e) {
            // A bug. The server would drop it without a word, and the pod would wait for an answer.
            LOG.error("handover=bug", e);
            say(exchange, ADMINISTRATOR);
        }
    }

    private static Optional<String> token(HttpExchange exchange) {
        List<String> values = exchange.getRequestHeaders().get("Authorization");
        return values != null && values.size() == 1 && values.getFirst().startsWith(BEARER)
                ? Optional.of(values.getFirst().substring(BEARER.length()).strip())
                : Optional.empty();
    }

    private static void say(HttpExchange exchange, int code) throws IOException {
        exchange.sendResponseHeaders(code, -1);
    }
}
