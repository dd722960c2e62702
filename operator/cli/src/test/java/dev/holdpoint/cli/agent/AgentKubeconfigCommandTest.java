package dev.holdpoint.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.AgentSpec;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.RosterSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.core.intake.AgentNames;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** An installer on EKS, with a script in place of the AWS CLI. */
class AgentKubeconfigCommandTest {
    private static final String ROLE = "arn:aws:iam::123456789012:role/ben-agent";
    private static final String AWS = """
    #!/bin/sh
    cd "$(dirname "$0")"
    case "$*" in
      *get-token*) echo '{"apiVersion": "v", "status": {"token": "of-the-installer"}}' ;;
      *describe-access-entry*) cat entry ;;
      *create-access-entry*) echo "$AWS_PROFILE $*" >>created; echo "$6" | tee entry ;;
    esac
    """;

    @TempDir
    private Path folder;

    private final KubeServer kube = new KubeServer();

    @BeforeEach
    void anAgentOnTheRoster() throws IOException {
        Path aws = Files.writeString(folder.resolve("aws"), AWS);
        Files.setPosixFilePermissions(aws, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(folder.resolve("config"), """
    current-context: eks
    clusters: [{name: eks, cluster: {server: "%s"}}]
    contexts: [{name: eks, context: {cluster: eks, user: ada}}]
    users:
    - name: ada
      user:
        exec:
          apiVersion: v
          command: %s
          args: [--region, eu-west-1, eks, get-token, --cluster-name, prod]
          env: [{name: AWS_PROFILE, value: admin}]
    """.formatted(kube.client().getMasterUrl(), aws));
        ApproverRoster roster = new ApproverRoster();
        roster.getMetadata().setName("people");
        roster.setSpec(new RosterSpec());
        roster.getSpec().agents = List.of(new AgentSpec());
        roster.getSpec().agents.getFirst().account = AgentNames.ACCOUNT + "ben-agent";
        kube.client().resource(roster).create();
    }

    @AfterEach
    void close() {
        kube.close();
    }

    private Cli run(String name, String flag) {
        return Cli.run(
                new AgentKubeconfigCommand(),
                name,
                flag,
                "--kubeconfig=" + folder.resolve("config"),
                "--out=" + folder.resolve("out"));
    }

    @Test
    void one_command_admits_the_role_and_can_be_repeated() throws IOException {
        for (int time = 0; time < 2; time++) {
            Cli result = run("ben-agent", "--aws-role=" + ROLE);
            assertThat(result.exit()).as(result.output()).isZero();
        }

        assertThat(Files.readAllLines(folder.resolve("created")))
                .singleElement()
                .asString()
                .startsWith("admin eks create-access-entry --principal-arn " + ROLE
                        + " --username holdpoint-agent:ben-agent --cluster-name prod --region eu-west-1");
        AuthInfo user = KubeConfigUtils.parseConfig(folder.resolve("out").toFile())
                .getUsers()
                .getFirst()
                .getUser();
        assertThat(user.getAs()).isEqualTo(AgentNames.ACCOUNT + "ben-agent");
        assertThat(user.getExec().getArgs()).containsSequence("get-token", "--role-arn", ROLE);
        assertThat(folder.resolve("out")).content().doesNotContain("admin", "of-the-installer");
        assertThat(kube.readable()).contains("serviceaccounts/ben-agent", "holdpoint-agent:ben-agent");
    }

    @Test
    void a_role_that_somebody_else_uses_is_refused() throws IOException {
        Files.writeString(folder.resolve("entry"), "ben\n");

        assertThat(run("ben-agent", "--aws-role=" + ROLE).output()).contains("already signs in to this cluster as ben");
        assertThat(kube.readable()).doesNotContain("impersonate");
    }

    @Test
    void a_login_of_another_agent_is_refused() {
        kube.client()
                .resource(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withNamespace("holdpoint-agents")
                        .withName("ada-agent")
                        .endMetadata()
                        .build())
                .create();
        AgentAccount ben = AgentAccount.of(kube.client(), "ben-agent");
        ben.entrustTo("shared");
        ben.entrustTo("shared");

        assertThatThrownBy(() -> AgentAccount.of(kube.client(), "ada-agent").entrustTo("shared"))
                .hasMessageContaining("login-ben-agent");
        assertThat(kube.readable()).doesNotContain("login-ada-agent");
    }

    @Test
    void a_login_that_hides_the_installer_behind_impersonation_is_refused() throws IOException {
        Path login = Files.writeString(
                folder.resolve("login"),
                Files.readString(folder.resolve("config")) + "    as: holdpoint-agent:ben-agent\n");

        assertThat(run("ben-agent", "--login=" + login).output()).contains("impersonates another user");
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void bad_input_says_what_to_give() {
        assertThat(run("nobody", "--hours=1").output()).contains("it has ben-agent", "holdpoint roster add");
        assertThat(run("ben-agent", "--aws-role=ben").output()).contains("takes the ARN of a role");
    }

    @Test
    void only_a_token_that_was_cut_short_leads_to_the_renewing_login() {
        AgentKubeconfigCommand command = CommandLine.populateCommand(
                new AgentKubeconfigCommand(), "ben-agent", "--kubeconfig=" + folder.resolve("config"));
        Instant wanted = Instant.parse("2027-01-08T00:00:00Z");

        assertThat(command.expiry(wanted.minus(Duration.ofDays(6)), wanted)).contains("2027-01-02", "--aws-role ARN");
        assertThat(command.expiry(wanted.minusSeconds(5), wanted)).doesNotContain("renews");
    }
}
