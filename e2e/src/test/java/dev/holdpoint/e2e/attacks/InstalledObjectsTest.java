package dev.holdpoint.e2e.attacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code kubectl delete -f} with everything that a release brings, in one person's hands. */
@ExtendWith(ClusterExtension.class)
class InstalledObjectsTest {
    private static final String FINALIZER =
            "its finalizer keeps it in force, and the canary stops applies: docs/operate/two-person-operations.md";

    /** Kinds that one person may delete, and why nothing is lost with them. */
    private static final Map<String, String> HARMLESS = Map.of(
            "ValidatingAdmissionPolicy",
            FINALIZER,
            "ValidatingAdmissionPolicyBinding",
            FINALIZER,
            "PodDisruptionBudget",
            "an evicted apply still finishes within its grace period");

    @Test
    void nothing_that_was_installed_is_deleted_by_one_person(TestCluster test) throws IOException {
        SortedMap<String, TreeSet<String>> gone = new TreeMap<>();
        try (AttackSetup scene = AttackSetup.open(test)) {
            TestCluster here = scene.cluster();
            for (HasMetadata object : installed(here)) {
                for (KubernetesClient who : List.of(here.admin(), here.installer())) {
                    if (!isDenied(who, object)) {
                        gone.computeIfAbsent(object.getKind(), kind -> new TreeSet<>())
                                .add(object.getMetadata().getNamespace() + "/"
                                        + object.getMetadata().getName());
                    }
                }
            }
        }
        assertThat(gone.keySet()).as("%s", gone).isEqualTo(HARMLESS.keySet());
    }

    private static boolean isDenied(KubernetesClient who, HasMetadata object) {
        Throwable refusal = catchThrowable(() -> who.resource(object).dryRun().delete());
        return refusal != null && refusal.getMessage().contains("holdpoint/");
    }

    /** What the chart is made of (ChartTest), and what a stack adds. Deployments are those that stand in for the release's here. */
    private static List<HasMetadata> installed(TestCluster test) throws IOException {
        List<HasMetadata> objects = new ArrayList<>();
        for (String folder : List.of("crds", "manifests/base", "manifests/stack")) {
            try (Stream<Path> files = Files.list(test.root().resolve(folder))) {
                for (Path file : files.filter(
                                file -> !file.endsWith("kustomization.yaml") && !file.endsWith("deployments.yaml"))
                        .toList()) {
                    String text = Files.readString(file).replace("${stack}", "shop");
                    objects.addAll(test.admin()
                            .load(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
                            .items());
                }
            }
        }
        List<HasMetadata> deployments = List.copyOf(test.admin()
                .apps()
                .deployments()
                .inNamespace("holdpoint-system")
                .list()
                .getItems());
        assertThat(deployments).isNotEmpty();
        objects.addAll(deployments);
        objects.addAll(test.admin().resources(ValidatingAdmissionPolicy.class).list().getItems().stream()
                .filter(InstalledObjectsTest::isOurs)
                .toList());
        objects.addAll(test.admin().resources(ValidatingAdmissionPolicyBinding.class).list().getItems().stream()
                .filter(InstalledObjectsTest::isOurs)
                .toList());
        return objects;
    }

    private static boolean isOurs(HasMetadata rule) {
        return rule.getMetadata().getName().startsWith("holdpoint-");
    }
}
