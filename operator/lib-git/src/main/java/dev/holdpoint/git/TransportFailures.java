package dev.holdpoint.git;

import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.InterruptedIOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.eclipse.jgit.errors.TooLargeObjectInPackException;
import org.eclipse.jgit.errors.TooLargePackException;
import org.eclipse.jgit.errors.TransportException;

/** Classifies a failed fetch or push by who must act. Messages name the remote and never a credential. */
final class TransportFailures {
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int TOO_MANY = 429;
    private static final int FIRST_SERVER_ERROR = 500;
    private static final int FIRST_REDIRECT = 300;

    private TransportFailures() {}

    static RuntimeException judge(TransportException e, int status, GitRemote remote) {
        String where = "The remote " + remote.shown();
        for (Throwable cause : causes(e)) {
            if (cause instanceof Stalled || cause instanceof Unavailable) {
                // Who logs in by ssh knows best why it failed.
                return (RuntimeException) cause;
            }
            if (cause instanceof TransportSession.Refused) {
                return new Stalled(
                        where + " has no such repository, or denies access to it (" + cause.getMessage()
                                + "). Correct spec.url of the ChangeRepository, or give Holdpoint's SSH key access.",
                        e);
            }
            if (isIdentity(cause)) {
                return new Stalled(
                        where + " failed the identity check: its certificate is not trusted."
                                + " Check spec.url and spec.caBundle of the ChangeRepository. If both are right, the connection may be intercepted.",
                        e);
            }
            if (isTooMuch(cause)) {
                return new Stalled(
                        where + " exceeded the fetch limit (" + remote.limits().transfer() + " bytes in one fetch, "
                                + remote.limits().object()
                                + " in one object). Find the branch that contains large files and delete it.",
                        e);
            }
        }
        return byStatus(e, status, where);
    }

    private static Set<Throwable> causes(TransportException e) {
        Set<Throwable> causes = new LinkedHashSet<>();
        Throwable cause = e;
        while (cause != null && causes.add(cause)) {
            cause = cause.getCause();
        }
        return causes;
    }

    /** Why the remote lets us read and not push; empty: something else went wrong. */
    static Optional<String> readOnly(TransportException e, int status) {
        return status == FORBIDDEN
                ? Optional.of("Holdpoint's Git user may not push (HTTP " + FORBIDDEN + ")")
                : causes(e).stream()
                        .filter(TransportSession.Refused.class::isInstance)
                        .map(refused -> "Holdpoint's SSH key may not push (" + refused.getMessage() + ")")
                        .findFirst();
    }

    /** Whether a conversation ended because of what it brought, and not because of the remote. */
    static boolean isTooMuch(TransportException e) {
        return causes(e).stream().anyMatch(TransportFailures::isTooMuch);
    }

    /** Whether the remote is slow or busy, so that an immediate retry would not help. */
    static boolean isOverload(TransportException e, int status) {
        return status == TOO_MANY
                || status >= FIRST_SERVER_ERROR
                || causes(e).stream().anyMatch(InterruptedIOException.class::isInstance);
    }

    /** Whether it was one object that is too large. */
    static boolean isTooLarge(TransportException e) {
        return causes(e).stream().anyMatch(TooLargeObjectInPackException.class::isInstance);
    }

    private static boolean isTooMuch(Throwable cause) {
        return cause instanceof TransportSession.TooMuch
                || cause instanceof TooLargeObjectInPackException
                || cause instanceof TooLargePackException;
    }

    private static boolean isIdentity(Throwable cause) {
        return cause instanceof CertificateException
                || cause instanceof CertPathBuilderException
                || cause instanceof CertPathValidatorException
                || cause instanceof SSLPeerUnverifiedException;
    }

    private static RuntimeException byStatus(TransportException e, int status, String where) {
        if (status == UNAUTHORIZED || status == FORBIDDEN) {
            return new Stalled(
                    where + " refuses our credentials (HTTP " + status
                            + "). Correct the Secret with this repository's user and password.",
                    e);
        }
        if (status == TOO_MANY || status >= FIRST_SERVER_ERROR) {
            return new Unavailable(where + " returned an error (HTTP " + status + ").", e);
        }
        if (status >= FIRST_REDIRECT) {
            return new Stalled(
                    where + " has no such repository, or denies access to it (HTTP " + status
                            + "). Correct spec.url of the ChangeRepository, or give Holdpoint's Git user access.",
                    e);
        }
        return new Unavailable(where + " does not answer, or its answer was cut off.", e);
    }
}
