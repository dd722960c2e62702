package dev.holdpoint.cli.agent;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.cli.ClusterCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.FileAccess;
import dev.holdpoint.core.intake.AgentNames;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.AuthInfoBuilder;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ClusterBuilder;
import io.fabric8.kubernetes.api.model.ConfigBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestStatus;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agent kubeconfig}: prints a kubeconfig with an agent's token or renewing login, and no other credential. */
@Command(
        name = "kubeconfig",
        description = {
            "Prints a kubeconfig for an agent's service account, with a new token or with a login that renews itself. Only an installer may do that.",
            "Exit 0; 2 when there is no such agent; 6 without permission."
        })
final class AgentKubeconfigCommand extends ClusterCommand {
    private static final String HEADER = "# The credential of a Holdpoint agent.\n";
    private static final int MOST_HOURS = 24 * 365;
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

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

    @Option(
            names = "--aws-role",
            paramLabel = "ARN",
            description =
                    "on EKS, instead of a token: create an access entry for this IAM role, and let it act as the agent")
    private String awsRole;

    @Option(
            names = "--login",
            paramLabel = "FILE",
            description = "instead of a token: let the identity of this kubeconfig's exec plugin act as the agent")
    private Path login;

    @Override
    protected void checkArguments() {
        if (hours < 1 || hours > MOST_HOURS) {
            throw UserError.badInput("--hours must be between 1 and " + MOST_HOURS);
        }
        if (Stream.of("--hours", "--aws-role", "--login")
                        .filter(parsed()::hasMatchedOption)
                        .count()
                > 1) {
            throw UserError.badInput("give only one of --hours, --aws-role and --login");
        }
        if (awsRole != null && !awsRole.matches(AwsProfile.ROLE)) {
            throw UserError.badInput(
                    "--aws-role takes the ARN of a role, such as arn:aws:iam::123456789012:role/agent");
        }
    }

    @Override
    protected int run(KubernetesClient client) {
        AgentAccount account = AgentAccount.of(client, name);
        Access access = awsRole == null && login == null ? byToken(account) : byLogin(account, client);
        write(client.getKubernetesSerialization()
                .asYaml(kubeconfig(cluster(client.getConfiguration()), access.user())));
        terminal.note(access.advice());
        return Exit.DONE;
    }

    private record Access(AuthInfo user, String advice) {}

    private Access byToken(AgentAccount account) {
        Duration life = Duration.ofHours(hours);
        TokenRequestStatus token = account.token(life);
        return new Access(
                new AuthInfoBuilder().withToken(token.getToken()).build(),
                expiry(
                        Instant.parse(token.getExpirationTimestamp()),
                        Instant.now().plus(life)));
    }

    /** Says when a token expires, and how to do without one if the cluster has shortened it. */
    String expiry(Instant granted, Instant wanted) {
        String advice = "The token of " + name + " expires at " + granted
                + ". To revoke it sooner, delete the service account.";
        if (granted.isBefore(wanted.minus(CLOCK_SKEW))) {
            advice += "\nThe cluster allows less than " + hours
                    + " hours. For a login that renews itself, run this command once with "
                    + (eks().isPresent() ? "--aws-role ARN" : "--login FILE")
                    + " (docs/changes/proposing.md#a-login-that-renews-itself).";
        }
        return advice;
    }

    private Access byLogin(AgentAccount account, KubernetesClient client) {
        RenewingLogin renewing = login != null
                ? RenewingLogin.of(login, client)
                : eks().orElseThrow(() -> UserError.badInput(
                                "--aws-role needs the cluster's name, and your kubeconfig does not sign in with `aws eks get-token`;"
                                        + " run `aws eks update-kubeconfig`, or use --login"))
                        .admit(awsRole, name);
        account.entrustTo(renewing.user());
        String advice = "The user " + Sentences.visible(renewing.user()) + " now acts as " + name
                + ", and its login renews itself. To revoke that: kubectl delete rolebinding " + account.binding()
                + " -n " + Namespaces.AGENTS + options.flags();
        if (!renewing.user().startsWith(AgentNames.LOGIN)) {
            advice +=
                    "\nThe agent can also use that user's own permissions. Give it none, or list it in the chart value `agents`.";
        }
        return new Access(
                new AuthInfoBuilder()
                        .withExec(renewing.plugin())
                        .withAs(AgentNames.ACCOUNT + name)
                        .build(),
                advice);
    }

    private Optional<EksAccess> eks() {
        return options.loginPlugin().flatMap(EksAccess::of);
    }

    private void write(String kubeconfig) {
        if (file == null) {
            terminal.data(kubeconfig);
            return;
        }
        try {
            // A mistyped path must not replace the user's own kubeconfig.
            if (Files.exists(file) && !Files.readString(file).startsWith(HEADER)) {
                throw UserError.badInput(file + " exists, and this command did not write it; name another file");
            }
            // The real path fails for a folder that does not exist, which is more likely a typing error.
            Path draft = FileAccess.createPrivate(
                    file.toAbsolutePath().getParent().toRealPath().resolve(".kubeconfig" + UUID.randomUUID()));
            Files.writeString(draft, HEADER + kubeconfig);
            Files.move(draft, file, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw UserError.badInput("cannot write " + file + "; check that its folder exists and is yours");
        }
    }

    private static Cluster cluster(Config own) {
        String authority = own.getCaCertData();
        if (authority == null && own.getCaCertFile() != null) {
            try {
                authority = Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(own.getCaCertFile())));
            } catch (IOException e) {
                throw UserError.badInput("cannot read the cluster's CA certificate " + own.getCaCertFile());
            }
        }
        return new ClusterBuilder()
                .withServer(own.getMasterUrl().replaceFirst("/$", ""))
                .withCertificateAuthorityData(authority)
                .withInsecureSkipTlsVerify((own.isTrustCerts() && authority == null) ? Boolean.TRUE : null)
                .build();
    }

    private io.fabric8.kubernetes.api.model.Config kubeconfig(Cluster cluster, AuthInfo user) {
        return new ConfigBuilder()
                .withApiVersion("v1")
                .withKind("Config")
                .addNewCluster()
                .withName("holdpoint")
                .withCluster(cluster)
                .endCluster()
                .addNewUser()
                .withName(name)
                .withUser(user)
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
