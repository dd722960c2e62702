package dev.holdpoint.app.main;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.app.metrics.RoleMetrics;
import dev.holdpoint.app.process.PodHttpClients;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.ports.Telemetry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;

/**
 * Calls a stub API server and a stub Git remote, so that the image's class data sharing archive contains both clients.
 * Every role loads them at startup, and so does the gate of each apply.
 */
final class RoleCdsTraining {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private RoleCdsTraining() {}

    static boolean sound(Path folder) throws IOException {
        return git(folder) && metrics();
    }

    /** Four processes load the metrics library, and share its classes only if the archive has them. */
    private static boolean metrics() {
        Telemetry before = Telemetry.get();
        try {
            return new RoleMetrics("training").scrape().contains("holdpoint_leader");
        } finally {
            Telemetry.install(before);
        }
    }

    /** The CLI's commands that read the cluster need these classes too. */
    static boolean cluster() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0, "/", RoleCdsTraining::echo);
        server.start();
        try (KubernetesClient client = new KubernetesClientBuilder()
                .withHttpClientFactory(new PodHttpClients())
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://" + LOOPBACK.getHostAddress() + ":"
                                + server.getAddress().getPort())
                        .withNamespace("rehearsal")
                        .build())
                .build()) {
            return Stream.<HasMetadata>of(
                            new InfrastructureChange(),
                            new InfrastructureStack(),
                            new InfrastructurePlan(),
                            new StackState(),
                            new ChangeRepository(),
                            new ChangePolicy(),
                            new ApproverRoster(),
                            new DeletionGuard(),
                            new Secret(),
                            new Job())
                    .allMatch(object -> comesBack(client, object));
        } finally {
            server.stop(0);
        }
    }

    private static boolean comesBack(KubernetesClient client, HasMetadata object) {
        object.setMetadata(new ObjectMetaBuilder().withName("one").build());
        return client.resource(object).create().getKind().equals(object.getKind());
    }

    private static void echo(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_CREATED, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static boolean git(Path folder) throws IOException {
        Path remote = folder.resolve("remote");
        // First: from here on JGit reads no configuration of this machine.
        try (JGitRepository own = new JGitRepository(
                        folder.resolve("own"),
                        new GitRemote(
                                remote.toUri().toString(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                GitRemote.Limits.USUAL));
                Git git = Git.init()
                        .setDirectory(remote.toFile())
                        .setInitialBranch("main")
                        .call()) {
            String commit = git.commit()
                    .setMessage("nothing")
                    .setAllowEmpty(true)
                    .call()
                    .name();
            return own.fetch().byName().containsValue(commit)
                    && own.tree(commit, "").isEmpty();
        } catch (GitAPIException e) {
            throw new IOException("cannot make a repository in " + remote, e);
        }
    }
}
