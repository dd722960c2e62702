package dev.holdpoint.cli.init;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Objects;
import java.util.Optional;

/** Finds the OIDC issuer of the cluster's service account tokens. */
final class ClusterIssuer {
    private ClusterIssuer() {}

    /** A valid issuer needs no escaping in HCL. */
    static boolean isValid(String url) {
        return url.matches("https://[A-Za-z0-9.-]+(:[0-9]{1,5})?(/[\\w./-]*)?");
    }

    /** Whether only the cluster or its network can reach this issuer, judging by its name. */
    static boolean isPrivate(String url) {
        return url.matches("https://([0-9.]+|localhost|[^/]*\\.(svc|local|internal))([:/].*)?");
    }

    /** Empty, with a warning, if it is unknown. */
    static Optional<String> find(InitContext context) {
        InitOptions options = context.options();
        if (options.cloud.issuer != null) {
            return Optional.of(options.cloud.issuer);
        }
        String cause = "the cluster was not asked";
        if (!options.noCluster) {
            try (KubernetesClient client = options.cluster.client()) {
                String document = KubeFailure.of(
                        "read the cluster's OIDC configuration", () -> client.raw("/.well-known/openid-configuration"));
                String issuer = Mappers.JSON
                        .readTree(Objects.requireNonNullElse(document, "{}"))
                        .path("issuer")
                        .asText();
                if (isValid(issuer)) {
                    return Optional.of(issuer);
                }
                cause = "the cluster names no https issuer";
            } catch (UserError | Stalled | Unavailable | JsonProcessingException e) {
                cause = e.getMessage();
            }
        }
        context.warn("The cluster's OIDC issuer is unknown (" + cause
                + "). Pass --oidc-issuer, or enter it when you apply the AWS roles.");
        return Optional.empty();
    }
}
