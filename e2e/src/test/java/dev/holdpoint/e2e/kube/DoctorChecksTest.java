package dev.holdpoint.e2e.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.doctor.DoctorChecks;
import dev.holdpoint.cli.doctor.OwnAccess;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.e2e.policies.Cast;
import dev.holdpoint.e2e.policies.Removal;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What {@code doctor} says of a cluster where the rules are and the roles are not, and where somebody reads too much. */
@ExtendWith(ClusterExtension.class)
class DoctorChecksTest {
    @Test
    void it_says_what_is_well_what_is_not_and_what_to_do(TestCluster test) {
        Cast.of(test);
        List<DoctorChecks.Finding> findings =
                new DoctorChecks(test.as(ClientIdentity.of("mallory")), Clock.systemUTC()).findings();
        assertThat(findings)
                .anyMatch(finding -> finding.well() && finding.what().startsWith("the API server denies what it must"))
                .anyMatch(finding -> !finding.well() && finding.what().equals("the operator is not ready"))
                .anyMatch(finding -> !finding.well()
                        && finding.what().startsWith("states and plans can be read by ")
                        && finding.what().contains("user mallory")
                        && !finding.what().contains("holdpoint-system/controller")
                        && !finding.what().contains("kube-system"));
        assertThat(findings)
                .allMatch(finding -> finding.well() || finding.remedy().isPresent());
    }

    @Test
    void it_names_a_rule_that_is_off_and_how_it_comes_back(TestCluster test) {
        Cast.of(test);
        Removal rules = new Removal(test);
        rules.remove("holdpoint-d2");
        try {
            Wait.until(
                    "doctor sees that D2 is off",
                    Duration.ofSeconds(20),
                    () -> rulesOff(test).findAny().isPresent());
            assertThat(rulesOff(test))
                    .allSatisfy(finding -> assertThat(finding.remedy())
                            .hasValueSatisfying(words -> assertThat(words).startsWith("install the rules again")));
        } finally {
            rules.restore();
        }
        Wait.until(
                "doctor is content again",
                Duration.ofSeconds(20),
                () -> rulesOff(test).findAny().isEmpty());
    }

    /** Pipelines look at the exit code, programs at the JSON, people at the arrow. */
    @Test
    void the_command_ends_with_6_where_an_administrator_must_act_and_says_what_to_do(TestCluster test) {
        Cast.of(test);
        Command.Result words = doctor(test);
        assertThat(words.exit()).isEqualTo(6);
        assertThat(words.output())
                .contains("ok   the API server denies what it must", "!!   the operator is not ready")
                .containsSubsequence("Before production:", "can be read by", "Broken:", "the operator is not ready")
                .containsPattern("\\R     → kubectl describe pods -n holdpoint-system");
        Command.Result json = doctor(test, "-o", "json");
        assertThat(json.exit()).isEqualTo(6);
        assertThat(json.output()).contains("\"holdpoint.dev/doctor/v1\"", "\"the operator is not ready\"");
    }

    @Test
    void of_a_workstation_it_says_what_its_kubeconfig_lets_an_agent_do(TestCluster test) {
        Cast cast = Cast.of(test);
        assertThat(access(cast.mallory()))
                .contains(
                        "as mallory on",
                        "impersonate the attestor",
                        "disable the admission policies",
                        "read Holdpoint's Secrets")
                .doesNotContain("another Holdpoint", "two people");
        assertThat(access(test.installer())).contains("can install another Holdpoint");
        assertThat(access(cast.breakGlass("ada"))).contains("one of the two people");
        assertThat(access(test.as(ClientIdentity.of("passer-by")))).isEmpty();
        assertThat(test.admin()
                        .admissionRegistration()
                        .v1()
                        .validatingAdmissionPolicyBindings()
                        .withName("holdpoint-d2")
                        .require()
                        .isMarkedForDeletion())
                .as("it only tried")
                .isFalse();

        Command.Result words = doctor(test, "--workstation");
        assertThat(words.exit()).isEqualTo(6);
        assertThat(words.output()).contains("an agent can disable the admission policies");
    }

    private static String access(KubernetesClient client) {
        return new OwnAccess(client)
                .findings().stream()
                        .filter(finding -> !finding.well())
                        .map(DoctorChecks.Finding::what)
                        .collect(Collectors.joining("\n"));
    }

    private static Command.Result doctor(TestCluster test, String... options) {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Dstdout.encoding=UTF-8",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.holdpoint.app.main.Holdpoint",
                "doctor"));
        words.addAll(List.of(options));
        return Command.of(words)
                .with("KUBECONFIG", test.cluster().adminKubeconfig().toString())
                .attempt();
    }

    private static Stream<DoctorChecks.Finding> rulesOff(TestCluster test) {
        return new DoctorChecks(test.admin(), Clock.systemUTC())
                .findings().stream()
                        .filter(finding -> !finding.well())
                        .filter(finding -> finding.what().matches(".*(D2|holdpoint-d2).*"));
    }

    /** The test cluster lists this name in {@code mutators}; it matches nothing, since there is no v9 of that kind. */
    @Test
    void it_names_webhooks_that_are_sent_the_tokens_of_runs(TestCluster test) {
        Cast.of(test);
        var engine = new ValidatingWebhookConfigurationBuilder()
                .withNewMetadata()
                .withName("identity")
                .endMetadata()
                .addNewWebhook()
                .withName("a.engine.example")
                .withAdmissionReviewVersions("v1")
                .withSideEffects("None")
                .withNewClientConfig()
                .withUrl("https://engine.example/")
                .endClientConfig()
                .addNewRule()
                .withApiGroups("authentication.k8s.io")
                .withApiVersions("v9")
                .withOperations("CREATE")
                .withResources("tokenreviews")
                .endRule()
                .endWebhook()
                .build();
        test.installer().resource(engine).create();
        try {
            assertThat(new DoctorChecks(test.admin(), Clock.systemUTC()).findings())
                    .contains(
                            DoctorChecks.Finding.well(
                                    "the webhook identity is sent the tokens of Holdpoint's runs; `mutators` lists it as trusted"))
                    .extracting(DoctorChecks.Finding::what)
                    .noneMatch(what -> what.startsWith("nobody knows"));
        } finally {
            test.admin().resource(engine).delete();
        }
    }
}
