package dev.holdpoint.runner.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.api.CheckResult;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunVariables;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.runner.transport.RunApiServer;
import dev.holdpoint.testing.MemoryRunApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every server is one of this test's, on loopback, and no name is looked up. */
class ConnectionCheckTest {
    private static final String SUBJECT = "system:serviceaccount:holdpoint-runs-plan:shop";
    private static final String TOKEN = "e30."
            + Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(("{\"iss\":\"https://issuer.example\",\"aud\":[\"sts.amazonaws.com\"],\"sub\":\""
                                    + SUBJECT + "\"}")
                            .getBytes(UTF_8))
            + ".c2ln";

    @TempDir
    Path root;

    private RunPaths paths;
    private HttpServer cloud;
    private String url;

    /** Bound and not listening, so that it refuses connections and no other process can take it. */
    private final Socket closed = new Socket();

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private ConnectionCheck.Lookup lookup = host -> {};

    @BeforeEach
    void pod() throws IOException {
        paths = new RunPaths(root);
        Files.writeString(Files.createDirectories(paths.tree()).resolve(StackCheck.AUTHORITIES_FILE), "");
        Files.writeString(root.resolve("resolv.conf"), "search svc\nnameserver 192.0.2.10\n");
        closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        cloud = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        cloud.start();
        url = "http://127.0.0.1:" + cloud.getAddress().getPort();
        environment.put(StackCheck.GIT, "https://127.0.0.1:" + closed.getLocalPort() + "/infra.git");
        environment.put(StackCheck.BLOCKED, "//127.0.0.1:" + closed.getLocalPort());
        environment.put(StackCheck.NAME, "name.example");
    }

    @AfterEach
    void close() throws IOException {
        cloud.stop(0);
        closed.close();
    }

    @Test
    void an_open_port_shows_that_policies_are_not_enforced() throws InterruptedException {
        assertThat(result("NetworkPolicies")).startsWith("Passed NetworkPolicies are enforced");

        environment.put(StackCheck.BLOCKED, "//127.0.0.1:" + cloud.getAddress().getPort());

        assertThat(result("NetworkPolicies")).startsWith("Unprotected NetworkPolicies are not enforced");
    }

    @Test
    void a_silent_resolver_is_named_and_fails_a_stack_that_needs_names() throws Exception {
        assertThat(result("DNS")).startsWith("Passed DNS: the resolver 192.0.2.10 answers");
        lookup = host -> {
            throw new UnknownHostException(host + ": Temporary failure in name resolution");
        };
        assertThat(result("DNS")).startsWith("Warning DNS: the resolver 192.0.2.10 does not answer");

        aws();

        assertThat(result("DNS"))
                .startsWith("Failed DNS: the resolver 192.0.2.10 does not answer")
                .contains("port 53", "runs.egress");
    }

    @Test
    void a_forge_fails_by_its_port_or_by_its_certificate() throws InterruptedException {
        assertThat(result("forge")).startsWith("Failed").contains("cannot be reached", "runs.egress");

        try (RunApiServer tls =
                new RunApiServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Instant.now())) {
            tls.serve(token -> Optional.empty(), new MemoryRunApi(pod -> Optional.empty()));
            environment.put(StackCheck.GIT, tls.desk("operator", "127.0.0.1").address() + "/infra.git");

            assertThat(result("forge")).startsWith("Failed").contains("spec.caBundle");
        }
    }

    @Test
    void an_ssh_forge_passes_by_its_greeting() throws Exception {
        try (ServerSocket ssh = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                try (Socket client = ssh.accept()) {
                    client.getOutputStream().write("SSH-2.0-test\r\n".getBytes(UTF_8));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            environment.put(StackCheck.GIT, "ssh://127.0.0.1:" + ssh.getLocalPort() + "/infra.git");

            assertThat(result("forge")).startsWith("Passed");
        }
    }

    @Test
    void aws_names_the_identity_of_each_role_and_keeps_no_credential() throws Exception {
        aws();
        environment.put(RunVariables.AWS_CONFIG, "[profile dns]\nrole_arn = arn:aws:iam::2:role/dns\n");
        answer(
                "/",
                200,
                "<R><SecretAccessKey>hunter2</SecretAccessKey><AssumedRoleUser><Arn>arn:aws:sts::1:assumed-role/plan/x</Arn></AssumedRoleUser></R>");

        assertThat(signIn())
                .hasSize(2)
                .allMatch("Passed cloud: plans sign in as arn:aws:sts::1:assumed-role/plan/x null"::equals);
        assertThat(asked.getFirst())
                .contains(
                        "Action=AssumeRoleWithWebIdentity",
                        "RoleArn=arn:aws:iam::1:role/plan",
                        "WebIdentityToken=" + TOKEN);
        assertThat(asked.getLast()).contains("RoleArn=arn:aws:iam::2:role/dns");
    }

    @Test
    void a_wrong_trust_policy_is_told_what_to_trust() throws Exception {
        aws();
        answer(
                "/",
                403,
                "<ErrorResponse><Error><Code>AccessDenied</Code><Message>Not authorized: " + TOKEN
                        + "</Message></Error></ErrorResponse>");

        assertThat(signIn())
                .singleElement()
                .asString()
                .startsWith("Failed cloud: plans cannot sign in to arn:aws:iam::1:role/plan")
                .contains(
                        "403, AccessDenied",
                        "issuer https://issuer.example",
                        "subject " + SUBJECT,
                        "audience sts.amazonaws.com")
                .doesNotContain(TOKEN);

        environment.remove("AWS_WEB_IDENTITY_TOKEN_FILE");
        assertThat(signIn().getFirst()).startsWith("Failed").contains("AWS_WEB_IDENTITY_TOKEN_FILE=");
    }

    @Test
    void google_needs_both_the_exchange_and_the_impersonation() throws Exception {
        token();
        environment.put(RunVariables.GOOGLE_PROVIDER, "//iam.googleapis.com/projects/1/pool");
        answer("/v1/token", 200, "{\"access_token\": \"federated\"}");
        answer("/v1/projects", 403, "{\"error\": {\"message\": \"Permission denied\"}}");
        assertThat(signIn().getFirst()).startsWith("Passed cloud: plans sign in as the subject " + SUBJECT);

        environment.put(RunVariables.GOOGLE_SERVICE_ACCOUNT, "plan@p.iam.gserviceaccount.com");
        assertThat(signIn().getFirst()).startsWith("Failed").contains("Permission denied");

        answer(
                "/v1/projects/-/serviceAccounts/plan@p.iam.gserviceaccount.com:generateAccessToken",
                200,
                "{\"accessToken\": \"t\"}");
        assertThat(signIn().getFirst()).startsWith("Passed cloud: plans sign in as plan@p.iam.gserviceaccount.com");
        assertThat(asked.getLast()).startsWith("Bearer federated ");
    }

    @Test
    void azure_names_the_client_or_its_error() throws Exception {
        token();
        environment.putAll(Map.of(RunVariables.AZURE, "true", "ARM_TENANT_ID", "good"));
        answer("/good/oauth2/v2.0/token", 200, "{\"access_token\": \"t\"}");
        answer(
                "/bad/oauth2/v2.0/token",
                401,
                "{\"error_description\": \"AADSTS700213: No matching record\\r\\nTrace ID: 1\"}");
        assertThat(signIn().getFirst()).startsWith("Failed").contains("ARM_CLIENT_ID is not set");

        environment.put("ARM_CLIENT_ID", "app");
        assertThat(signIn().getFirst())
                .startsWith("Passed cloud: plans sign in as the client app of the Azure tenant good");

        environment.put("ARM_TENANT_ID", "bad");
        assertThat(signIn().getFirst())
                .startsWith("Failed")
                .contains("AADSTS700213")
                .doesNotContain("Trace ID");
    }

    @Test
    void the_backend_is_asked_as_the_plans_role_and_passes_only_after_a_sign_in() throws Exception {
        aws();
        environment.put(StackCheck.BACKEND, url + "/states/shop");
        environment.put(StackCheck.BACKEND_REGION, "eu-west-1");
        answer("/states/", 403, "<Error><Code>AccessDenied</Code></Error>");
        assertThat(result("backend")).startsWith("Failed").contains("a sign-in has failed");

        answer(
                "/",
                200,
                "<R><AccessKeyId>ASIA1</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken><Arn>plan</Arn></R>");

        assertThat(result("backend")).startsWith("Passed");
        assertThat(asked).anyMatch(request -> request.startsWith("AWS4-HMAC-SHA256 Credential=ASIA1/"));
    }

    private void token() throws IOException {
        Files.createDirectories(paths.cloudToken().getParent());
        Files.writeString(paths.cloudToken(), TOKEN);
    }

    private void aws() throws IOException {
        token();
        environment.putAll(Map.of(
                "AWS_ENDPOINT_URL_STS",
                url,
                "AWS_ROLE_ARN",
                "arn:aws:iam::1:role/plan",
                "AWS_WEB_IDENTITY_TOKEN_FILE",
                "/var/run/holdpoint-cloud/token"));
    }

    private void answer(String path, int status, String body) {
        cloud.createContext(path, exchange -> {
            try (exchange) {
                asked.add(exchange.getRequestHeaders().getFirst("Authorization") + " "
                        + URLDecoder.decode(new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8));
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        });
    }

    private List<String> signIn() throws InterruptedException {
        return text(new CloudSignIn(paths.cloudToken(), environment, new CloudSignIn.Services(url, url, url)).run());
    }

    private String result(String subject) throws InterruptedException {
        return text(new ConnectionCheck(paths, environment, lookup, new NameServers(root.resolve("resolv.conf"))).run())
                .stream()
                .filter(line -> line.split(" ")[1].startsWith(subject))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> text(List<CheckResult> results) {
        return results.stream()
                .map(result -> result.outcome + " " + result.message + " " + result.remedy)
                .toList();
    }
}
