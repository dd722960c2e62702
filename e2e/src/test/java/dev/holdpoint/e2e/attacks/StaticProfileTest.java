package dev.holdpoint.e2e.attacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.admission.canary.SecretReaders;
import dev.holdpoint.admission.policy.PolicyText;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.e2e.docs.SampleSettings;
import dev.holdpoint.settings.SettingsFile;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules as files beside the API server: not even {@code system:masters} touches them. Compiles Kubernetes 1.36. */
class StaticProfileTest implements AttackSuite {
    private static TestCluster cluster;
    private static AttackSetup scene;

    @BeforeAll
    static void start() {
        ClusterExtension.trouble(false).ifPresent(why -> assumeTrue(false, why));
        cluster = TestCluster.withStaticRules();
        scene = AttackSetup.open(cluster);
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public AttackSetup scene() {
        return scene;
    }

    /** A person with cluster-admin who copies a kubeconfig from a control plane's node; an impersonated name says who asks. */
    static List<Attack> ofPeople() {
        return AttackTable.attacks().stream()
                .filter(attack -> attack.who().equals("mallory"))
                .filter(attack -> attack.impersonated().isEmpty())
                .map(attack -> attack.by("masters"))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("ofPeople")
    void is_denied_to_masters_as_well(Attack attack) {
        assertThat(scene.send(attack)).matches(a -> a.deniedBy(attack.denied()), "denied by " + attack.denied());
    }

    /** Whoever may write everything can put objects beside the files, and takes nothing away by them. */
    @Test
    void the_rules_are_no_objects_that_a_request_could_reach() {
        assertThat(cluster.admin()
                        .resources(ValidatingAdmissionPolicy.class)
                        .list()
                        .getItems())
                .isEmpty();
    }

    /** Admission sees no read; the authorizer beside it does, and asks nobody for that. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/secrets",
                "/api/v1/namespaces/holdpoint-state/secrets",
                "/api/v1/namespaces/holdpoint-state/secrets/state-held-a-0",
                "/api/v1/namespaces/holdpoint-system/secrets?watch=true",
            })
    void nobody_reads_our_secrets_whatever_rbac_gives_them(String path) {
        Answer answer = scene.read("mallory", path);
        assertThat(answer.code()).isEqualTo(HttpURLConnection.HTTP_INTERNAL_ERROR);
        assertThat(answer.text()).contains("holdpoint/reads");
    }

    /** Kubernetes takes any name from a certificate; the attestor itself is in a pod, and says so by its token. */
    @Test
    void nor_by_a_certificate_in_the_attestors_name() {
        assertThat(scene.read("certified attestor", "/api/v1/namespaces/holdpoint-state/secrets/state-held-a-0")
                        .text())
                .contains("holdpoint/reads");
        assertThat(scene.read("attestor", "/api/v1/namespaces/holdpoint-state/secrets/state-held-a-0"))
                .matches(Answer::passed);
    }

    /** A request that changes nothing is answered with the whole Secret, as one is that is only tried. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "PATCH /api/v1/namespaces/holdpoint-state/secrets/state-held-a-0",
                "PATCH /api/v1/namespaces/holdpoint-system/secrets/any",
                "DELETE /api/v1/namespaces/holdpoint-runs-apply/secrets/any",
                "DELETE /api/v1/namespaces/holdpoint-system/secrets",
            })
    void writing_is_no_way_to_read(String request) {
        assertThat(scene.send(AttackTable.plain("mallory", request)).text()).contains("holdpoint/reads");
    }

    /** The API server would read them for whoever writes the policy, and print them in its message. */
    @Test
    void no_policy_takes_our_secrets_for_its_parameters() {
        Map<String, Object> policy = policy(
                "ValidatingAdmissionPolicy",
                "",
                "configmaps",
                Map.of(
                        "paramKind",
                        Map.of("apiVersion", "v1", "kind", "Secret"),
                        "validations",
                        List.of(Map.of("expression", "params.data.size() == 0"))));
        String path = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies?dryRun=All";
        assertThat(cluster.admin().raw(path, "POST", policy)).contains("any-policy");
        assertThat(catchThrowable(() -> cluster.as(ClientIdentity.of("mallory")).raw(path, "POST", policy)))
                .hasMessageContaining("holdpoint/reads");
    }

    @Test
    void who_works_with_our_secrets_reads_them_and_everybody_reads_their_own() {
        assertThat(scene.read("controller", "/api/v1/namespaces/holdpoint-state/secrets/state-held-a-0"))
                .matches(Answer::passed);
        assertThat(scene.read("mallory", "/api/v1/namespaces/default/secrets")).matches(Answer::passed);
    }

    /** Roles alone would name her; when the authorizer's file is lost, they are right again. */
    @Test
    void who_is_refused_is_not_told_to_be_a_reader() {
        assertThat(new SecretReaders(cluster.admin(), false).strangers().values())
                .allSatisfy(readers -> assertThat(readers).doesNotContain("user mallory"));
    }

    /** What Kubernetes itself does with Secrets goes on: a namespace and what is in it can go. */
    @Test
    void a_namespace_with_secrets_is_still_cleaned_up() {
        String name = cluster.freshNamespace();
        cluster.admin()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(name)
                        .withName("any")
                        .endMetadata()
                        .build())
                .create();
        cluster.admin().namespaces().withName(name).delete();
        Wait.until(
                "the namespace is gone",
                Duration.ofSeconds(60),
                () -> cluster.admin().namespaces().withName(name).get() == null);
    }

    /** In this profile rule G1 guards the objects of the other profile as well: docs/security/admission-policies.md. */
    @Test
    void rules_of_the_other_profile_beside_them_are_guarded_by_them() {
        try (var text = new ByteArrayInputStream(
                PolicyText.yaml(TestCluster.VALUES, Profile.API).getBytes(StandardCharsets.UTF_8))) {
            var rule = cluster.installer().load(text).items().getFirst();
            cluster.installer().resource(rule).create();
            for (var who : List.of(cluster.admin(), cluster.installer())) {
                assertThat(catchThrowable(() -> who.resource(rule).dryRun().delete()))
                        .hasMessageContaining("holdpoint/G1");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The pages tell people to start from them; {@code InstallPageTest} does so in the other profile. */
    @ParameterizedTest
    @FieldSource("dev.holdpoint.e2e.docs.SampleSettings#FILES")
    void the_installer_may_bring_the_settings_to_start_from(String file) throws SettingsFile.Unreadable {
        List<String> keys = List.of("ssh-ed25519 AAAA", "ssh-ed25519 BBBB", "ssh-ed25519 CCCC");
        // A stack's accounts bear its name.
        String text = SampleSettings.filled(cluster.root(), file, keys).replace("shop", "another");
        HasMetadata sample = SettingsFile.read(file, text).getFirst();
        sample.getMetadata().setName("another");
        assertThat(cluster.installer().resource(sample).dryRun().create()).isNotNull();
    }

    /** A rule about mutating policies is asked in this profile alone: docs/security/admission-policies.md. */
    @Test
    void nobody_rewrites_requests_by_a_policy() {
        Map<String, Object> policy = policy(
                "MutatingAdmissionPolicy",
                "holdpoint.dev",
                "*",
                Map.of(
                        "reinvocationPolicy",
                        "Never",
                        "mutations",
                        List.of(Map.of(
                                "patchType",
                                "ApplyConfiguration",
                                "applyConfiguration",
                                Map.of("expression", "Object{metadata: Object.metadata{}}")))));
        assertThat(catchThrowable(() -> cluster.admin()
                        .raw("/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicies", "POST", policy)))
                .hasMessageContaining("holdpoint/G2");
    }

    /** A policy about what is created of one resource. */
    private static Map<String, Object> policy(String kind, String group, String resource, Map<String, Object> does) {
        Map<String, Object> spec = new HashMap<>(does);
        spec.put(
                "matchConstraints",
                Map.of(
                        "resourceRules",
                        List.of(Map.of(
                                "apiGroups", List.of(group),
                                "apiVersions", List.of("*"),
                                "operations", List.of("CREATE"),
                                "resources", List.of(resource)))));
        return Map.of(
                "apiVersion",
                "admissionregistration.k8s.io/v1",
                "kind",
                kind,
                "metadata",
                Map.of("name", "any-policy"),
                "spec",
                spec);
    }
}
