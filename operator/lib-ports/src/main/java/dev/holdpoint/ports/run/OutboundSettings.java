package dev.holdpoint.ports.run;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The installation's HTTP proxy and extra certificate authorities. Either could intercept a pod's traffic, so the admission
 * policies pin their environment variables. The certificates are too long for a policy, which pins their digest instead.
 *
 * @param proxy {@code http://HOST:PORT}, or empty
 * @param noProxy hosts, domains and networks that are reached directly
 * @param authorities certificates, each as DER in base64
 */
public record OutboundSettings(String proxy, List<String> noProxy, List<String> authorities) {
    public static final String PROXY = "HOLDPOINT_PROXY";

    /** Entries are separated by {@code |}, because a policy value cannot contain a comma. */
    public static final String NO_PROXY = "HOLDPOINT_NO_PROXY";

    /** Certificates are separated by commas. */
    public static final String AUTHORITIES = "HOLDPOINT_EXTRA_CAS";

    /** The SHA-256 of the value of {@link #AUTHORITIES}. */
    public static final String AUTHORITIES_DIGEST = "HOLDPOINT_EXTRA_CAS_SHA256";

    public static final OutboundSettings NONE = new OutboundSettings("", List.of(), List.of());

    private static final int MAX_PORT = 65535;
    private static final int PEM_LINE = 64;

    /** @throws Stalled if the proxy or an exception has another form */
    public OutboundSettings {
        noProxy = List.copyOf(noProxy);
        authorities = List.copyOf(authorities);
        // The message leaves the value out, because it may contain a password.
        if (!proxy.isEmpty() && !isProxy(proxy)) {
            throw new Stalled("proxy.url must be http://HOST:PORT, without a user name or password");
        }
        for (String entry : noProxy) {
            if (!entry.matches("[A-Za-z0-9._:-]+(/[0-9]{1,3})?")) {
                throw new Stalled("proxy.noProxy: `" + entry + "` is not a host, a domain or a network");
            }
        }
    }

    private static boolean isProxy(String url) {
        if (!url.matches("http://[A-Za-z0-9.-]+:[0-9]{1,5}")) {
            return false;
        }
        int port = URI.create(url).getPort();
        return port > 0 && port <= MAX_PORT;
    }

    /** @throws Stalled if a value has another form, or the certificates are not those that the digest names */
    public static OutboundSettings of(Map<String, String> environment) {
        String authorities = environment.getOrDefault(AUTHORITIES, "");
        if (!digest(authorities).equals(environment.getOrDefault(AUTHORITIES_DIGEST, ""))) {
            throw new Stalled(AUTHORITIES + " does not match " + AUTHORITIES_DIGEST
                    + ": the pod does not have the installed extraCAs; install again");
        }
        return new OutboundSettings(
                environment.getOrDefault(PROXY, ""),
                split(environment.getOrDefault(NO_PROXY, ""), "\\|"),
                split(authorities, ","));
    }

    private static List<String> split(String text, String separator) {
        return text.isEmpty() ? List.of() : List.of(text.split(separator));
    }

    private static String digest(String text) {
        return text.isEmpty()
                ? ""
                : Sha256.of(text.getBytes(StandardCharsets.UTF_8)).hex();
    }

    /** The variables from which {@link #of} reads these settings. Those without a value are left out. */
    public SortedMap<String, String> environment() {
        String certificates = String.join(",", authorities);
        SortedMap<String, String> all = new TreeMap<>(Map.of(
                PROXY,
                proxy,
                NO_PROXY,
                String.join("|", noProxy),
                AUTHORITIES,
                certificates,
                AUTHORITIES_DIGEST,
                digest(certificates)));
        all.values().removeIf(String::isEmpty);
        return all;
    }

    /** {@link #noProxy}, and the destinations inside the pod and the cluster, which never go through the proxy. */
    public List<String> direct(Map<String, String> environment) {
        List<String> all =
                new ArrayList<>(List.of("localhost", "127.0.0.1", "169.254.0.0/16", ".svc", ".cluster.local"));
        // With the port, because the address can be a node's or a load balancer's, which serves more than the API.
        String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
        Optional.ofNullable(environment.get("KUBERNETES_SERVICE_HOST"))
                .map(host -> host.contains(":") ? host : host + ":" + port)
                .ifPresent(all::add);
        Optional.ofNullable(environment.get(RunPaths.DESK))
                .map(endpoint -> URI.create(endpoint).getHost())
                .ifPresent(all::add);
        return Stream.concat(all.stream(), noProxy.stream()).toList();
    }

    /** The extra certificate authorities as PEM. */
    public String pem() {
        Base64.Encoder lines = Base64.getMimeEncoder(PEM_LINE, new byte[] {'\n'});
        return authorities.stream()
                .map(one -> "-----BEGIN CERTIFICATE-----\n"
                        + lines.encodeToString(Base64.getDecoder().decode(one)) + "\n-----END CERTIFICATE-----\n")
                .collect(Collectors.joining());
    }
}
