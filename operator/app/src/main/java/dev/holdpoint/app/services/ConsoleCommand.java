package dev.holdpoint.app.services;

import dev.holdpoint.app.credentials.MountedSecret;
import dev.holdpoint.app.process.EndSignal;
import dev.holdpoint.app.process.HealthServer;
import dev.holdpoint.app.process.PeriodicRunner;
import dev.holdpoint.app.process.ServerLimits;
import dev.holdpoint.app.process.SpareHeap;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.TemporaryFolder;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.console.ConsoleServer;
import dev.holdpoint.console.data.GitMirrors;
import dev.holdpoint.console.data.KubeClusterView;
import dev.holdpoint.console.login.OidcLogin;
import dev.holdpoint.console.login.OidcSettings;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.settings.TextEncoding;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code console}: serves the read-only web console, in its Deployment or on a workstation. */
@Command(
        name = "console",
        description = "Serves the read-only web console. Without --oidc-issuer it has no login, and listens on"
                + " 127.0.0.1 only.")
public final class ConsoleCommand extends CliCommand {
    private static final String CLIENT_SECRET = "oidc-client-secret";
    private static final Duration GIT_PATIENCE = Duration.ofSeconds(1);

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(names = "--port", description = "0 for any free one (default: ${DEFAULT-VALUE})")
    private int port = 8090;

    @Option(names = "--probe-port", paramLabel = "PORT", description = "serve /livez and /readyz on this port")
    private Integer probePort;

    @Option(
            names = "--root",
            required = true,
            paramLabel = "FINGERPRINT",
            description = "the first roster's fingerprint, against which the ledger is verified")
    private String root;

    @Option(
            names = "--credentials",
            paramLabel = "DIR",
            description = "a folder with the keys of the Secret console-git as files")
    private Path credentials;

    @Option(names = "--url", description = "the console's address as browsers see it; needed for a login")
    private URI url;

    @Option(names = "--oidc-issuer", paramLabel = "URL", description = "the OpenID Connect provider")
    private URI issuer;

    @Option(names = "--oidc-client-id", paramLabel = "ID", description = "the console's client at that provider")
    private String clientId;

    @Option(names = "--oidc-group", paramLabel = "NAME", description = "admit members of this group; repeatable")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--oidc-groups-claim",
            paramLabel = "NAME",
            description = "the claim that lists the groups (default: ${DEFAULT-VALUE})")
    private String groupsClaim = "groups";

    @Override
    protected int run() {
        Sha256 pin = Sha256.tryParse(root)
                .orElseThrow(
                        () -> UserError.badInput("--root must be 64 hexadecimal digits: the chart's value rosterPin"));
        if (port < 0 || port > 65_535) {
            throw UserError.badInput("--port must be between 0 and 65535");
        }
        if (credentials != null && !Files.isDirectory(credentials)) {
            throw UserError.badInput("--credentials: " + credentials + " is not a folder");
        }
        Optional<MountedSecret> secret = Optional.ofNullable(credentials).map(MountedSecret::new);
        serve(pin, secret, login(secret));
        return Exit.DONE;
    }

    private Optional<OidcLogin> login(Optional<MountedSecret> secret) {
        if (issuer == null && url == null && clientId == null && groups.isEmpty()) {
            return Optional.empty();
        }
        if (issuer == null || url == null || clientId == null) {
            throw UserError.badInput("a login needs all of --url, --oidc-issuer, --oidc-client-id and --oidc-group");
        }
        try {
            var settings = new OidcSettings(
                    url, issuer, clientId, () -> secret.flatMap(ConsoleCommand::clientSecret), groups, groupsClaim);
            return Optional.of(
                    new OidcLogin(settings, HttpsURLConnection.getDefaultSSLSocketFactory(), Clock.systemUTC()));
        } catch (IllegalArgumentException e) {
            throw UserError.badInput(e.getMessage());
        }
    }

    static Optional<String> clientSecret(MountedSecret secret) {
        return Optional.ofNullable(secret.read().get(CLIENT_SECRET)).map(bytes -> {
            if (TextEncoding.decode(bytes) instanceof Parsed.Ok<String>(var text) && !text.isBlank()) {
                return text.strip();
            }
            throw new Stalled(CLIENT_SECRET + " in the Secret console-git is empty or is not text; correct it");
        });
    }

    @SuppressWarnings("try")
    private void serve(Sha256 pin, Optional<MountedSecret> secret, Optional<OidcLogin> login) {
        Clock clock = Clock.systemUTC();
        ServerLimits.set();
        try (EndSignal end = EndSignal.within(PeriodicRunner.GRACE);
                KubernetesClient client = cluster.client();
                TemporaryFolder folder = TemporaryFolder.create();
                ConsoleGit git = new ConsoleGit(secret, folder.path(), pin);
                KubeClusterView view = new KubeClusterView(client)) {
            view.start();
            GitMirrors mirrors = new GitMirrors(view, git, clock, GIT_PATIENCE);
            // The pod stays ready through an outage of the API server, because its pages can say so.
            try (ConsoleServer server = new ConsoleServer(port, view, mirrors, login, clock);
                    HealthServer probes =
                            probePort == null ? null : new HealthServer(new InetSocketAddress(probePort), () -> "")) {
                terminal.say("The console is at " + (url == null ? "http://localhost:" + server.port() : url));
                SpareHeap heap = new SpareHeap();
                while (!end.await(Duration.ofMinutes(1))) {
                    heap.giveBack();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
