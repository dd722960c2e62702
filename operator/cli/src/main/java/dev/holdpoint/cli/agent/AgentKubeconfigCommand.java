package dev.holdpoint.cli.agent;

import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.FileAccess;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ClusterBuilder;
import io.fabric8.kubernetes.api.model.ConfigBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestStatus;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code agent kubeconfig}: issues an agent's token, and prints a kubeconfig that contains no other credential. */
@Command(
        name = "kubeconfig",
        mixinStandardHelpOptions = true,
        description = {
            "Prints a kubeconfig with a new token for an agent's service account. Only an installer may issue one.",
            "Exit 0; 2 when there is no such agent; 6 without permission."
        })
final class AgentKubeconfigCommand implements Callable<Integer> {
    private static final String HEADER = "# The credential of a Holdpoint agent.\n";
    private static final int MOST_HOURS = 24 * 365;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Parameters(paramLabel = "NAME", description = "the agent's service account in holdpoint-agents")
    private String name;

    @Option(
            names = "--hours",
            description = "how long the token is valid; the cluster may shorten it (default: ${DEFAULT-VALUE})")
    private int hours = 24 * 7;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "write a file that only you can read, instead of printing")
    private Path file;

    @Override
    public Integer call() {
        return UserError.reported(spec, () -> {
            if (hours < 1 || hours > MOST_HOURS) {
                throw new UserError(Exit.BAD_INPUT, "--hours must be between 1 and " + MOST_HOURS);
            }
            try (KubernetesClient client = options.client()) {
                Cluster cluster = cluster(client.getConfiguration());
                TokenRequestStatus token = token(client);
                write(client.getKubernetesSerialization().asYaml(kubeconfig(cluster, token.getToken())));
                spec.commandLine()
                        .getErr()
                        .println("The token of " + name + " expires at " + token.getExpirationTimestamp()
                                + ". To revoke it sooner, delete the service account.");
                spec.commandLine().getErr().flush();
            }
            return Exit.DONE;
        });
    }

    private void write(String kubeconfig) {
        if (file == null) {
            spec.commandLine().getOut().print(kubeconfig);
            spec.commandLine().getOut().flush();
            return;
        }
        try {
            // A mistyped path must not replace the user's own kubeconfig.
            if (Files.exists(file) && !Files.readString(file).startsWith(HEADER)) {
                throw new UserError(
                        Exit.BAD_INPUT, file + " exists, and this command did not write it; name another file");
            }
            // The real path fails for a folder that does not exist, which is more likely a typing error.
            Path draft = FileAccess.createPrivate(
                    file.toAbsolutePath().getParent().toRealPath().resolve(".kubeconfig" + UUID.randomUUID()));
            Files.writeString(draft, HEADER + kubeconfig);
            Files.move(draft, file, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UserError(Exit.BAD_INPUT, "cannot write " + file + "; check that its folder exists and is yours");
        }
    }

    private TokenRequestStatus token(KubernetesClient client) {
        var accounts = client.serviceAccounts().inNamespace(Namespaces.AGENTS);
        List<String> agents = KubeFailure.of(
                        "list the agents", () -> accounts.list().getItems())
                .stream()
                .map(account -> account.getMetadata().getName())
                .filter(account -> !account.equals("default"))
                .toList();
        if (!agents.contains(name)) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    Namespaces.AGENTS + " has no agent " + Sentences.visible(name) + "; "
                            + (agents.isEmpty()
                                    ? "add one to agents.yaml and run `holdpoint install`"
                                    : "it has " + String.join(", ", agents)));
        }
        var request = new TokenRequestBuilder()
                .withNewSpec()
                .withExpirationSeconds(Duration.ofHours(hours).toSeconds())
                .endSpec()
                .build();
        return KubeFailure.of(
                "issue a token for " + name,
                () -> accounts.withName(name).tokenRequest(request).getStatus());
    }

    private static Cluster cluster(Config own) {
        String authority = own.getCaCertData();
        if (authority == null && own.getCaCertFile() != null) {
            try {
                authority = Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(own.getCaCertFile())));
            } catch (IOException e) {
                throw new UserError(Exit.BAD_INPUT, "cannot read the cluster's CA certificate " + own.getCaCertFile());
            }
        }
        return new ClusterBuilder()
                .withServer(own.getMasterUrl().replaceFirst("/$", ""))
                .withCertificateAuthorityData(authority)
                .withInsecureSkipTlsVerify((own.isTrustCerts() && authority == null) ? Boolean.TRUE : null)
                .build();
    }

    private io.fabric8.kubernetes.api.model.Config kubeconfig(Cluster cluster, String token) {
        return new ConfigBuilder()
                .withApiVersion("v1")
                .withKind("Config")
                .addNewCluster()
                .withName("holdpoint")
                .withCluster(cluster)
                .endCluster()
                .addNewUser()
                .withName(name)
                .withNewUser()
                .withToken(token)
                .endUser()
                .endUser()
                .addNewContext()
                .withName(name)
                .withNewContext()
                .withCluster("holdpoint")
                .withUser(name)
                .withNamespace(Namespaces.AGENTS)
                .endContext()
                .endContext()
                .withCurrentContext(name)
                .build();
    }
}
