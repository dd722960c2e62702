package dev.holdpoint.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.ports.Stalled;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Login plugins and rejected logins, against an API server on loopback that accepts one token. */
final class ClusterLoginTest {
    private static final String TOKEN = "s3cr3t-t0ken";
    private static final String V1 = "client.authentication.k8s.io/v1";
    private static final String ANSWER = """
            printf '{"apiVersion": "%s", "kind": "ExecCredential", "status": {"token": "%%s"}}' "$TOKEN$SUFFIX"
            """.formatted(V1);

    @TempDir
    Path folder;

    private final List<String> logins = new CopyOnWriteArrayList<>();
    private volatile String accepted = TOKEN;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                String login = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
                logins.add(login);
                boolean known = login.equals("Bearer " + accepted);
                byte[] body = (known
                                ? "{\"kind\": \"PodList\", \"apiVersion\": \"v1\", \"items\": []}"
                                : "{\"kind\": \"Status\", \"apiVersion\": \"v1\", \"code\": 401, \"message\": \"Unauthorized\"}")
                        .getBytes(UTF_8);
                exchange.sendResponseHeaders(known ? 200 : 401, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private Path kubeconfig(String user) throws IOException {
        return Files.writeString(
                folder.resolve("config"), """
                apiVersion: v1
                kind: Config
                current-context: prod
                clusters: [{name: prod, cluster: {server: "http://127.0.0.1:%d"}}]
                contexts: [{name: prod, context: {cluster: prod, user: ada}}]
                users: [{name: ada, user: %s}]
                """.formatted(server.getAddress().getPort(), user));
    }

    private Path withPlugin(String script) throws IOException {
        Path plugin = Files.writeString(folder.resolve("sign in"), "#!/bin/sh\ncd \"$(dirname \"$0\")\"\n" + script);
        Files.setPosixFilePermissions(plugin, PosixFilePermissions.fromString("rwx------"));
        return kubeconfig("{exec: {apiVersion: " + V1 + ", command: './sign in', args: ['$HOME; a'],"
                + " provideClusterInfo: true, env: [{name: TOKEN, value: " + TOKEN + "}]}}");
    }

    private static KubernetesClient client(Path kubeconfig, String... more) {
        return CommandLine.populateCommand(
                        new ClusterOptions(),
                        Stream.concat(Stream.of("--kubeconfig=" + kubeconfig), Stream.of(more))
                                .toArray(String[]::new))
                .client();
    }

    private static int pods(KubernetesClient client) {
        return KubeFailure.of(
                "list pods",
                () -> client.pods().inNamespace("default").list().getItems().size());
    }

    /** A command in a process of its own, so that the test sees its real streams. */
    static final class Listing {
        private Listing() {}

        public static void main(String[] arguments) throws IOException {
            try (KubernetesClient client = new ClusterOptions().client()) {
                System.out.println(pods(client) + " pods, stdin: " + new String(System.in.readAllBytes(), UTF_8));
            }
        }
    }

    @Test
    @Tag("slow")
    void a_plugins_prompt_is_shown_its_token_is_not_and_piped_input_stays_the_commands() throws Exception {
        Path kubeconfig = withPlugin("echo 'Enter the code WXYZ in your browser' >&2\ncat >/dev/null\n" + ANSWER);
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Listing.class.getName())
                .redirectInput(
                        Files.writeString(folder.resolve("input"), "a request").toFile())
                .redirectErrorStream(true);
        command.environment().put("KUBECONFIG", folder.resolve("missing") + ":" + kubeconfig);

        assertThat(new String(command.start().getInputStream().readAllBytes(), UTF_8))
                .contains("Enter the code WXYZ in your browser", "0 pods, stdin: a request")
                .doesNotContain(TOKEN, "Exception");
    }

    @Test
    void a_plugin_gets_its_arguments_as_written_and_runs_again_only_when_its_token_is_rejected() throws IOException {
        Path kubeconfig = withPlugin("""
                echo 'A warning.' >&2
                echo "$1 $KUBERNETES_EXEC_INFO" >>calls
                SUFFIX=$(grep -c . calls)
                """ + ANSWER);
        accepted = TOKEN + 1;
        try (KubernetesClient client = client(kubeconfig)) {
            pods(client);
            pods(client);
            accepted = TOKEN + 2;
            pods(client);
        }

        assertThat(logins).map(it -> it.replace("Bearer " + TOKEN, "")).containsExactly("1", "1", "1", "2");
        assertThat(Files.readAllLines(folder.resolve("calls")))
                .hasSize(2)
                .allSatisfy(call ->
                        assertThat(call).startsWith("$HOME; a ").contains(V1, "\"server\":\"http://127.0.0.1:"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            echo $TOKEN; exit 3                                           | failed with exit code 3
            echo Welcome $TOKEN                                           | other than JSON
            true                                                          | no usable token
            printf '{"status": {"token": "%s\\\\n-"}}' $TOKEN              | no usable token
            printf '{"apiVersion": "v0", "status": {"token": "%s"}}' $TOKEN | another apiVersion
            """)
    void a_failed_plugin_is_named_and_not_quoted(String script, String problem) throws IOException {
        Path kubeconfig = withPlugin(script);

        assertThatThrownBy(() -> client(kubeconfig))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("`./sign in`", problem)
                .hasMessageNotContaining(TOKEN)
                .hasNoCause();
        assertThat(logins).isEmpty();
    }

    @Test
    void a_missing_plugin_shows_its_install_hint() throws IOException {
        Path kubeconfig = kubeconfig(
                "{exec: {apiVersion: " + V1 + ", command: ./none, installHint: \"Install it\\nwith gcloud.\"}}");

        assertThatThrownBy(() -> client(kubeconfig)).hasMessageEndingWith("cannot be run; Install it with gcloud.");
    }

    @Test
    void a_mistyped_context_starts_no_plugin() throws IOException {
        Path kubeconfig = withPlugin("touch ran\n" + ANSWER);

        assertThatThrownBy(() -> client(kubeconfig, "--context=pord")).hasMessageContaining("no context pord");
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"true, has probably expired; sign in again", "test ! -e ran || exit 1, failed with exit code 1"})
    void a_persons_rejected_login_says_to_sign_in_again(String script, String remedy) throws IOException {
        accepted = "another";
        try (KubernetesClient client = client(withPlugin(script + "\ntouch ran\n" + ANSWER))) {
            assertThatThrownBy(() -> pods(client)).isInstanceOf(Stalled.class).hasMessageContaining(remedy);
        }
    }

    @ParameterizedTest
    @CsvSource({"1700000000, expired at 2023-11-14T22:13:20Z", "99999999999, was revoked or is for another cluster"})
    void an_agents_rejected_token_comes_with_the_command_that_renews_it(long expiry, String cause) throws IOException {
        String claims = "{\"sub\": \"system:serviceaccount:holdpoint-agents:claude\", \"exp\": " + expiry + "}";
        Path kubeconfig = kubeconfig("{token: e30."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8)) + ".c2ln}");

        try (KubernetesClient client = client(kubeconfig)) {
            assertThatThrownBy(() -> pods(client))
                    .isInstanceOf(Stalled.class)
                    .hasMessage("cannot list pods: the token of the agent claude " + cause
                            + "; an installer issues a new one with `holdpoint agent kubeconfig claude --out "
                            + kubeconfig + "`");
        }
    }
}
