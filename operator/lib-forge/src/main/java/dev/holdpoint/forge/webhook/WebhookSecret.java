package dev.holdpoint.forge.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdpoint.api.ForgeType;
import dev.holdpoint.ports.Stalled;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Authenticates one repository's deliveries. The settings decide the scheme, because Gitea sends GitHub's headers too. */
public final class WebhookSecret {
    /** GitLab's signing tokens follow the Standard Webhooks specification. */
    private static final String SIGNING_TOKEN = "whsec_";

    private static final String HMAC = "HmacSHA256";

    private enum Scheme {
        GITEA("X-Gitea-Signature"),
        GITHUB("X-Hub-Signature-256"),
        GITLAB_TOKEN("X-Gitlab-Token"),
        GITLAB_SIGNATURE("webhook-signature");

        private final String header;

        Scheme(String header) {
            this.header = header;
        }
    }

    private final Scheme scheme;
    private final byte[] key;

    /** @throws Stalled if the secret cannot be used */
    public WebhookSecret(ForgeType forge, String secret) {
        scheme = switch (forge) {
            case Gitea, Forgejo -> Scheme.GITEA;
            case GitHub -> Scheme.GITHUB;
            case GitLab -> secret.startsWith(SIGNING_TOKEN) ? Scheme.GITLAB_SIGNATURE : Scheme.GITLAB_TOKEN;
        };
        key = scheme == Scheme.GITLAB_SIGNATURE ? signingKey(secret) : secret.getBytes(UTF_8);
        if (key.length == 0) {
            throw new Stalled("webhook-secret is empty; put the webhook's secret there, or remove the key");
        }
    }

    private static byte[] signingKey(String secret) {
        try {
            return Base64.getDecoder().decode(secret.substring(SIGNING_TOKEN.length()));
        } catch (IllegalArgumentException e) {
            throw new Stalled(
                    "webhook-secret starts with whsec_, but the rest is not base64; copy GitLab's signing token again");
        }
    }

    /** The header that proves a delivery. */
    String header() {
        return scheme.header;
    }

    /**
     * Timestamps are not checked: a replayed delivery causes one more poll and nothing else.
     *
     * @param headers the value of a request header by name; empty if it is absent
     */
    boolean accepts(UnaryOperator<String> headers, byte[] body) {
        String proof = headers.apply(scheme.header);
        return switch (scheme) {
            case GITEA -> matches(HexFormat.of().formatHex(hmac("", body)), proof);
            case GITHUB -> matches("sha256=" + HexFormat.of().formatHex(hmac("", body)), proof);
            case GITLAB_TOKEN -> matches(new String(key, UTF_8), proof);
            case GITLAB_SIGNATURE -> {
                String prefix = headers.apply("webhook-id") + "." + headers.apply("webhook-timestamp") + ".";
                String expected = "v1," + Base64.getEncoder().encodeToString(hmac(prefix, body));
                yield Stream.of(proof.split(" ")).anyMatch(one -> matches(expected, one));
            }
        };
    }

    /** The time of {@code isEqual} depends only on the length of its first argument, which the sender knows already. */
    private static boolean matches(String expected, String given) {
        return MessageDigest.isEqual(given.getBytes(UTF_8), expected.getBytes(UTF_8));
    }

    private byte[] hmac(String prefix, byte[] body) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            mac.update(prefix.getBytes(UTF_8));
            return mac.doFinal(body);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + HMAC, e);
        }
    }
}
