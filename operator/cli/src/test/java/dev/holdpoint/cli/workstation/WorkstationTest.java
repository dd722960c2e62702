package dev.holdpoint.cli.workstation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.cli.doctor.OwnAccess;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.RosterContent;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.verdict.Tier;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A home folder with keys by the real ssh-keygen, and a real ssh-agent. DoctorChecksTest covers kubeconfigs. */
class WorkstationTest {
    @TempDir
    private Path home;

    private final Map<String, String> environment = new HashMap<>();
    private final List<Person> people = new ArrayList<>();

    @BeforeEach
    void a_roster_whose_keys_lie_elsewhere() throws Exception {
        environment.putAll(Map.of("PATH", System.getenv("PATH"), "HOME", home.toString()));
        Files.createDirectories(home.resolve(".ssh"));
        Files.createDirectories(home.resolve("elsewhere"));
        enrol("sam", key("elsewhere/sam", ""));
        enrol("sue", key("elsewhere/sue", ""));
    }

    @Test
    void a_key_that_is_on_no_roster_and_one_with_a_passphrase_are_well() throws Exception {
        key(".ssh/id_ed25519", "");
        enrol("ada", key(".ssh/votes", "a long passphrase"));
        assertThat(ill()).isEmpty();
    }

    @Test
    void a_key_without_a_passphrase_votes_for_whoever_runs_here() throws Exception {
        SshPublicKey key = key(".ssh/votes", "");
        enrol("ada", key);
        assertThat(ill())
                .containsExactly("an agent can approve as ada on every stack: the key " + key.fingerprint()
                        + " is in ~/.ssh/votes without a passphrase");
    }

    @Test
    void so_does_the_one_that_git_signs_with_wherever_it_lies() throws Exception {
        run("git", "config", "--global", "user.signingkey", "~/elsewhere/sam.pub");
        assertThat(ill()).singleElement().asString().contains("approve as sam on every stack, and sign settings");
    }

    @Test
    void and_those_in_the_ssh_agent_of_which_two_are_a_quorum() throws Exception {
        Path socket = home.resolve("s");
        Process agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket.toString()).start();
        try {
            assertThat(agent.inputReader(StandardCharsets.UTF_8).readLine()).contains("SSH_AUTH_SOCK");
            environment.put("SSH_AUTH_SOCK", socket.toString());
            assertThat(ill()).as("while it is empty").isEmpty();
            run("ssh-add", "elsewhere/sam", "elsewhere/sue");
            assertThat(ill())
                    .hasSize(3)
                    .startsWith("an agent here can approve as 2 people: sam, sue")
                    .anyMatch(what -> what.endsWith("is in the ssh-agent"));
        } finally {
            agent.destroy();
        }
    }

    @Test
    void what_could_not_be_looked_at_is_not_called_well() throws Exception {
        environment.put("SSH_AUTH_SOCK", home.resolve("gone").toString());
        enrol("ada", key(".ssh/votes", ""));
        Files.setPosixFilePermissions(home.resolve(".ssh/votes"), PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(ill()).hasSize(2).allMatch(what -> what.startsWith("not checked: "));
    }

    @Test
    void nor_are_keys_where_the_cluster_does_not_answer_and_no_roster_was_named() throws Exception {
        key(".ssh/id_ed25519", "");
        try (KubernetesClient nobody = new KubernetesClientBuilder()
                .withHttpClientFactory(new JdkHttpClientFactory())
                .withConfig(new ConfigBuilder()
                        .withAutoConfigure(false)
                        .withMasterUrl("http://127.0.0.1:1")
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build()) {
            assertThat(findings(Optional.of(new OwnAccess(nobody)), Optional.empty()))
                    .filteredOn(finding -> !finding.well())
                    .satisfiesExactly(
                            cluster -> assertThat(cluster.what())
                                    .startsWith("cannot ask http://127.0.0.1:1")
                                    .contains("nothing answers"),
                            keys -> assertThat(keys.remedy()).contains("name the roster: --roster FILE"));
        }
    }

    @Test
    void credentials_are_named_by_their_place_and_never_shown() throws Exception {
        Files.createDirectories(home.resolve(".aws/sso/cache"));
        environment.put("VAULT_TOKEN", "");
        assertThat(ill()).as("what is empty").isEmpty();

        Files.writeString(home.resolve(".aws/credentials"), "aws_secret_access_key = hunter2");
        environment.put("GH_TOKEN", "hunter2");
        assertThat(ill())
                .satisfiesExactly(
                        cloud -> assertThat(cloud)
                                .contains("AWS (~/.aws/credentials), and can use them without Holdpoint"),
                        forge -> assertThat(forge).contains("($GH_TOKEN), and can push and merge as you"))
                .noneMatch(what -> what.contains("hunter2"));
    }

    private List<String> ill() {
        Roster roster = Roster.of(new RosterContent(
                        1, RosterContent.Profile.STANDARD, people, List.of(), Set.of("sam", "sue"), Map.of()))
                .orThrow();
        return findings(Optional.empty(), Optional.of(roster)).stream()
                .filter(finding -> !finding.well())
                .map(Finding::what)
                .toList();
    }

    private List<Finding> findings(Optional<OwnAccess> cluster, Optional<Roster> roster) {
        return new Workstation(new Login(home, environment), cluster).findings(roster);
    }

    private void enrol(String name, SshPublicKey key) {
        people.add(new Person(
                name,
                Set.of(name + "@shop.example"),
                Set.of(),
                List.of(new Person.Key(key, Instant.EPOCH)),
                Optional.empty(),
                Tier.CRITICAL));
    }

    private SshPublicKey key(String file, String passphrase) throws IOException, InterruptedException {
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", passphrase, "-f", file);
        return SshPublicKey.parseLine(
                        Files.readString(home.resolve(file + ".pub")).strip())
                .orThrow();
    }

    private void run(String... words) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(words).directory(home.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(String.join(" ", words)).isZero();
    }
}
