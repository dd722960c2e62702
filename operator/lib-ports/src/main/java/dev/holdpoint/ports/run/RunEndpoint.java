package dev.holdpoint.ports.run;

import dev.holdpoint.core.digest.Sha256;
import java.net.URI;

/**
 * The address and TLS key at which a role serves its runs, valid for the life of the process. The key is generated at
 * startup, so a run that an earlier process started cannot reach this one and must be retried.
 *
 * @param asker {@link #OPERATOR} or {@link #ATTESTOR}
 * @param address {@code https://ip:port} as pods reach it
 * @param pin SHA-256 of the server's SubjectPublicKeyInfo
 */
public record RunEndpoint(String asker, URI address, Sha256 pin) {
    /** The role that plans and applies. */
    public static final String OPERATOR = "operator";

    /** The role that derives again. */
    public static final String ATTESTOR = "attestor";
}
