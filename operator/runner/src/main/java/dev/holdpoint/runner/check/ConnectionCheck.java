package dev.holdpoint.runner.check;

import dev.holdpoint.api.CheckOutcome;
import dev.holdpoint.api.CheckResult;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.StackCheck;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The work of a check run. It runs in the engine's container, with that container's network, proxy and cloud token. */
public final class ConnectionCheck {
    static final Duration PATIENCE = Duration.ofSeconds(10);
    static final String EGRESS =
            "allow its address and port in the chart value runs.egress (docs/install/cluster-settings.md#networks)";

    private static final int BLOCKED_AFTER_MILLIS = 3000;
    private static final int SSH_PORT = 22;
    private static final int FIRST_SERVER_ERROR = 500;

    interface Lookup {
        void resolve(String host) throws UnknownHostException;
    }

    private final RunPaths paths;
    private final Map<String, String> environment;
    private final Lookup lookup;
    private final NameServers servers;

    /** @param environment the assignment's, with the proxy variables that the engine would get */
    public ConnectionCheck(RunPaths paths, Map<String, String> environment) {
        this(paths, environment, InetAddress::getAllByName, NameServers.OF_POD);
    }

    ConnectionCheck(RunPaths paths, Map<String, String> environment, Lookup lookup, NameServers servers) {
        this.paths = paths;
        this.environment = environment;
        this.lookup = lookup;
        this.servers = servers;
    }

    public List<CheckResult> run() throws InterruptedException {
        URI git = URI.create(environment.get(StackCheck.GIT));
        List<CheckResult> all = new ArrayList<>(List.of(dns(git), forge(git)));
        CloudSignIn signIn = new CloudSignIn(paths.cloudToken(), environment, CloudSignIn.Services.PUBLIC);
        List<CheckResult> identities = signIn.run();
        all.addAll(identities);
        if (environment.containsKey(StackCheck.BACKEND)) {
            all.add(
                    identities.stream().anyMatch(it -> it.outcome == CheckOutcome.Failed)
                            ? StateObjectProbe.untested("a sign-in has failed", "correct the sign-in")
                            : backend(signIn.sessions()));
        }
        // Last, because some network plugins need a moment to apply the policies to a new pod.
        all.add(policies(URI.create(environment.get(StackCheck.BLOCKED))));
        return all;
    }

    private CheckResult backend(List<StateObjectProbe.Session> sessions) throws InterruptedException {
        try {
            return new StateObjectProbe(
                            URI.create(environment.get(StackCheck.BACKEND)),
                            environment.get(StackCheck.BACKEND_REGION),
                            trusting())
                    .run(sessions);
        } catch (IOException | GeneralSecurityException e) {
            return StateObjectProbe.untested("a caBundle cannot be read: " + describe(e), "give it in PEM");
        }
    }

    private CheckResult dns(URI git) {
        String name = environment.get(StackCheck.NAME);
        try {
            lookup.resolve(name);
            return StackCheck.passed("DNS: the resolver " + servers.addresses() + " answers");
        } catch (UnknownHostException e) {
            String why = "DNS: " + servers.explain(name, e);
            if (!NameServers.isUnanswered(e)) {
                return StackCheck.result(
                        CheckOutcome.Warning,
                        why,
                        "check the cluster's DNS, if a provider must reach a Service by its name");
            }
            // A proxy resolves names itself.
            boolean needed = !environment.containsKey("HTTPS_PROXY")
                    && (Files.exists(paths.cloudToken()) || !git.getHost().matches("[0-9.]+|\\[.*]"));
            return StackCheck.result(needed ? CheckOutcome.Failed : CheckOutcome.Warning, why, NameServers.REMEDY);
        }
    }

    /** Sends no credential, so an answer that asks for one is a success. */
    private CheckResult forge(URI git) throws InterruptedException {
        String server = "forge: the Git server " + git.getRawAuthority();
        try {
            if (git.getScheme().equals("ssh")) {
                return greets(git)
                        ? StackCheck.passed(server + " answers runs by SSH")
                        : StackCheck.failed(server + " does not speak SSH", "correct spec.url of the ChangeRepository");
            }
            int status = status(git);
            return status < FIRST_SERVER_ERROR
                    ? StackCheck.passed(server + " answers runs, with a trusted certificate")
                    : StackCheck.failed(
                            server + " answers runs with HTTP " + status,
                            "check the server, and any proxy in front of it");
        } catch (SSLException | GeneralSecurityException e) {
            return StackCheck.failed(
                    server + " has no TLS connection with runs: " + describe(e),
                    "check spec.caBundle of the ChangeRepository, and the chart value extraCAs");
        } catch (IOException e) {
            return StackCheck.failed(
                    server + " cannot be reached from a run, so every apply would fail: " + describe(e), EGRESS);
        }
    }

    private static boolean greets(URI git) throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(git.getHost(), git.getPort() < 0 ? SSH_PORT : git.getPort()), (int)
                    PATIENCE.toMillis());
            socket.setSoTimeout((int) PATIENCE.toMillis());
            return new String(socket.getInputStream().readNBytes(4), StandardCharsets.US_ASCII).equals("SSH-");
        }
    }

    private int status(URI git) throws IOException, InterruptedException, GeneralSecurityException {
        URI refs = URI.create(git.toString().replaceFirst("/$", "") + "/info/refs?service=git-upload-pack");
        HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(trusting())
                .connectTimeout(PATIENCE)
                .build();
        try {
            return http.send(
                            HttpRequest.newBuilder(refs).timeout(PATIENCE).build(),
                            HttpResponse.BodyHandlers.ofInputStream())
                    .statusCode();
        } finally {
            http.shutdownNow();
        }
    }

    /** The authorities of the repository and the backend, besides those of the platform. */
    private SSLContext trusting() throws IOException, GeneralSecurityException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init((KeyStore) null);
        List<Certificate> all =
                new ArrayList<>(List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()));
        byte[] pem = Files.readAllBytes(paths.tree().resolve(StackCheck.AUTHORITIES_FILE));
        all.addAll(CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem)));
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (Certificate authority : all) {
            store.setCertificateEntry(Integer.toString(store.size()), authority);
        }
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    /** The assignment came from another port of the same address, so a failure here is no routing problem. */
    private static CheckResult policies(URI blocked) {
        String port = "the operator's port " + blocked.getPort();
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(blocked.getHost(), blocked.getPort()), BLOCKED_AFTER_MILLIS);
        } catch (IOException e) {
            return StackCheck.passed("NetworkPolicies are enforced: a run cannot reach " + port);
        }
        return StackCheck.result(
                CheckOutcome.Unprotected,
                "NetworkPolicies are not enforced: a run reached " + port
                        + ", so a plan may also reach other pods and the node's metadata service",
                "turn on enforcement in the network plugin, and check that no rule in runs.egress opens this port (docs/install/cluster-settings.md#networks)");
    }

    /** The JDK's HTTP client has no message for the most common failures. */
    static String describe(Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnknownHostException
                    || cause instanceof java.nio.channels.UnresolvedAddressException) {
                return "its name cannot be resolved";
            }
        }
        return failure.getMessage() == null ? "no connection" : failure.getMessage();
    }
}
