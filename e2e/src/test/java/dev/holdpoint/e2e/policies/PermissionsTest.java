package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.PaperPods;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceRule;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectRulesReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What the API server itself says that each identity may do, compared with a table that a person has read. */
@ExtendWith(ClusterExtension.class)
class PermissionsTest {
    private static final Path TABLE = Path.of(System.getProperty("holdpoint.root", ".."))
            .toAbsolutePath()
            .normalize()
            .resolve("docs/reference/permissions.md");

    private static final List<String> PLACES = List.of(
            "holdpoint-system",
            "holdpoint-release",
            "holdpoint-agents",
            "holdpoint-state",
            "holdpoint-secrets",
            "holdpoint-approvals",
            "holdpoint-none",
            "holdpoint-runs-plan",
            "holdpoint-runs-render",
            "holdpoint-runs-apply",
            "default");

    /** Everybody may ask what they may. */
    private static final Set<String> COMMON = Set.of(
            "authorization.k8s.io/selfsubjectaccessreviews",
            "authorization.k8s.io/selfsubjectrulesreviews",
            "authentication.k8s.io/selfsubjectreviews");

    /** Other classes need these to be cluster-admin; the installation permits both less. */
    private static final List<String> PLAYED = List.of("test-admin-retention", "test-admin-installer");

    private final List<ClusterRoleBinding> removed = new ArrayList<>();
    private KubernetesClient agent;

    @BeforeEach
    void asInstalled(TestCluster test) {
        // Whoever comes first binds them, and the agent's token is given out by an installer who may do that.
        Cast.of(test);
        agent = agent(test);
        for (String name : PLAYED) {
            var binding = test.admin().rbac().clusterRoleBindings().withName(name);
            Optional.ofNullable(binding.get()).ifPresent(removed::add);
            binding.delete();
        }
        for (KubernetesClient nobody : List.of(account(test, "holdpoint-system", "retention"), test.installer())) {
            Wait.until(
                    "nobody special",
                    Duration.ofSeconds(10),
                    () -> !Attempt.of(() -> nobody.nodes().list()).passed());
        }
    }

    @AfterEach
    void asOthersNeedThem(TestCluster test) {
        for (ClusterRoleBinding binding : removed) {
            binding.getMetadata().setResourceVersion(null);
            binding.getMetadata().setUid(null);
            test.admin().resource(binding).create();
        }
    }

    @Test
    void each_identity_may_do_what_the_table_says_and_nothing_else(TestCluster test) {
        StringBuilder text = new StringBuilder("""
                # Permissions

                <!-- Generated. After a change of manifests/base/rbac.yaml: mvn -pl e2e -am test -Dtest=PermissionsTest -Dholdpoint.write -->

                As the API server of a fresh installation answers when each of them asks (`SelfSubjectRulesReview`). This is the first
                line; the one that counts are the [admission rules](../security/admission-policies.md), which hold even when all of these are cluster-admin.
                """);
        identities(test)
                .forEach((name, client) -> text.append("\n## ")
                        .append(name)
                        .append("\n\n| where | may |\n|---|---|\n")
                        .append(rows(client)));
        String made = text.toString();
        if (System.getProperty("holdpoint.write") != null) {
            TextFile.write(TABLE, made);
        }
        assertThat(made).isEqualTo(TextFile.readIfThere(TABLE).orElse(""));
    }

    private Map<String, KubernetesClient> identities(TestCluster test) {
        test.stack("permitted");
        PaperPods pods = PaperPods.of(test);
        Map<String, KubernetesClient> all = new LinkedHashMap<>();
        all.put("An agent", agent);
        all.put("The controller", pods.client(pods.role("controller")));
        all.put("The attestor", pods.client(pods.role("attestor")));
        all.put("The apply run of the stack `permitted`", pods.client(pods.apply("permitted")));
        all.put("The plan run of the stack `permitted`", account(test, "holdpoint-runs-plan", "permitted"));
        all.put("A render run", account(test, "holdpoint-runs-render", "render"));
        all.put("The canary", pods.client(pods.role("canary")));
        all.put("Retention", account(test, "holdpoint-system", "retention"));
        all.put("The installer (`manifests/installer/rbac.yaml`)", test.installer());
        all.put("A person of holdpoint-breakglass", test.as(ClientIdentity.of("hedy", "holdpoint-breakglass")));
        return all;
    }

    /** RBAC goes by names; admission, which also asks for the token's credential, is not asked here. */
    private static KubernetesClient account(TestCluster test, String namespace, String name) {
        return test.as(ClientIdentity.of(
                "system:serviceaccount:" + namespace + ":" + name,
                "system:serviceaccounts",
                "system:serviceaccounts:" + namespace));
    }

    private static KubernetesClient agent(TestCluster test) {
        test.installer()
                .resource(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withNamespace("holdpoint-agents")
                        .withName("modest")
                        .endMetadata()
                        .build())
                .serverSideApply();
        return test.withToken(test.installer()
                .serviceAccounts()
                .inNamespace("holdpoint-agents")
                .withName("modest")
                .tokenRequest(new TokenRequestBuilder().withNewSpec().endSpec().build())
                .getStatus()
                .getToken());
    }

    /** What is allowed in all places stands once. */
    private static String rows(KubernetesClient client) {
        Map<String, Set<String>> places = new TreeMap<>();
        for (String place : PLACES) {
            for (String permission : permissions(client, place)) {
                places.computeIfAbsent(permission, key -> new TreeSet<>()).add(place);
            }
        }
        Map<String, Set<String>> rows = new TreeMap<>();
        places.forEach((permission, where) -> rows.computeIfAbsent(
                        where.size() == PLACES.size() ? "everywhere" : String.join(", ", where), key -> new TreeSet<>())
                .add(permission));
        return rows.entrySet().stream()
                .map(row -> "| " + row.getKey() + " | " + String.join("<br>", row.getValue()) + " |\n")
                .collect(Collectors.joining());
    }

    private static Set<String> permissions(KubernetesClient client, String namespace) {
        Map<String, Set<String>> verbs = new TreeMap<>();
        for (ResourceRule rule : client.authorization()
                .v1()
                .selfSubjectRulesReview()
                .create(new SelfSubjectRulesReviewBuilder()
                        .withNewSpec()
                        .withNamespace(namespace)
                        .endSpec()
                        .build())
                .getStatus()
                .getResourceRules()) {
            for (String group : rule.getApiGroups()) {
                for (String resource : rule.getResources()) {
                    String what = group.isEmpty() ? resource : group + "/" + resource;
                    if (!COMMON.contains(what)) {
                        String names = rule.getResourceNames().isEmpty()
                                ? ""
                                : " `" + String.join("`, `", rule.getResourceNames()) + "`";
                        verbs.computeIfAbsent(what + names, key -> new TreeSet<>())
                                .addAll(rule.getVerbs());
                    }
                }
            }
        }
        return verbs.entrySet().stream()
                .map(one -> one.getKey() + ": " + String.join(", ", one.getValue()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
