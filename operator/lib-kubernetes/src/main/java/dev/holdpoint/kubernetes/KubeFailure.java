package dev.holdpoint.kubernetes;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Classifies a failed API server call by who must act. */
public final class KubeFailure {
    private static final String LOST_RACE = "Conflict";
    private static final int UNPROCESSABLE = 422;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERRORS = 500;

    /** Causes may form a ring. */
    private static final int MOST_CAUSES = 10;

    private KubeFailure() {}

    /** Runs one call and names what it was for when it fails. */
    public static <T> T of(String what, Supplier<T> call) {
        try {
            return call.get();
        } catch (KubernetesClientException e) {
            throw of(what, e);
        }
    }

    /** Without a code (the client says -1, or 0) there was no answer; conflicts and overload pass; all other refusals stay. */
    public static RuntimeException of(String what, KubernetesClientException e) {
        int code = e.getCode();
        boolean passes = code <= 0
                || code == HttpURLConnection.HTTP_CLIENT_TIMEOUT
                || code == HttpURLConnection.HTTP_CONFLICT
                || code == TOO_MANY_REQUESTS
                || code >= SERVER_ERRORS;
        String message = "cannot " + what + ": "
                + (e.getStatus() == null ? unanswered(e) : e.getStatus().getMessage());
        return passes ? new Unavailable(message, e) : new Stalled(message, e);
    }

    /** The client's own words are often no more than "An error has occurred."; the first cause says what did. */
    private static String unanswered(KubernetesClientException e) {
        List<Throwable> causes = Stream.iterate(e.getCause(), Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .toList();
        if (causes.stream().anyMatch(UnresolvedAddressException.class::isInstance)) {
            return "the name of the API server is not known here";
        }
        // The JDK's client gives this one no words.
        if (causes.stream().anyMatch(ConnectException.class::isInstance)) {
            return "nothing answers at the address of the API server";
        }
        if (!causes.isEmpty() && causes.getLast() instanceof SocketException socket) {
            return "the connection to the API server failed: " + socket.getMessage();
        }
        return causes.reversed().stream()
                .map(Throwable::getMessage)
                .filter(Objects::nonNull)
                .findFirst()
                .map(cause -> String.valueOf(e.getMessage()).contains(cause)
                        ? e.getMessage()
                        : e.getMessage() + " (" + cause + ")")
                .orElse(e.getMessage());
    }

    public static boolean isConflict(KubernetesClientException e) {
        return e.getCode() == HttpURLConnection.HTTP_CONFLICT;
    }

    /** A conflict of another kind, as with a quota that others use up at the same moment, has created nothing. */
    public static boolean isThereAlready(KubernetesClientException e) {
        boolean race = e.getStatus() != null && LOST_RACE.equals(e.getStatus().getReason());
        return isConflict(e) && !race;
    }

    public static boolean isInvalid(KubernetesClientException e) {
        return e.getCode() == UNPROCESSABLE;
    }
}
