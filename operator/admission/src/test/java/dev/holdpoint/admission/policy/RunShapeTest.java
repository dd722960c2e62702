package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.admission.policy.Paper.Write;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pods that the job controller makes of the controller's own Jobs; their image is another one than on paper. */
class RunShapeTest {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String FORM = "annotations must be well formed";

    private static String answer(String kind, String annotation, String value) throws IOException {
        try (InputStream job = RunShapeTest.class.getResourceAsStream("/run-jobs/" + kind + ".yaml")) {
            JsonNode pod = YAML.readTree(job).at("/spec/template");
            ObjectNode metadata = (ObjectNode) pod.path("metadata");
            metadata.put("name", "of-a-job");
            metadata.withArray("ownerReferences").addObject().put("kind", "Job").put("controller", true);
            if (!annotation.isEmpty()) {
                metadata.withObject("annotations").put("holdpoint.dev/" + annotation, value);
            }
            return Paper.answer(
                    "r2",
                    new Write(
                            "system:kube-controller-manager",
                            "pods",
                            "holdpoint-runs-" + kind,
                            "",
                            YAML.writeValueAsString(pod)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan", "render", "apply"})
    void what_the_controller_writes_has_its_form(String kind) throws IOException {
        assertThat(answer(kind, "", ""))
                .contains("must use the installed image")
                .doesNotContain(FORM);
        assertThat(answer(kind, "desk", "https://[fd00::7]:8443")).doesNotContain(FORM);
    }

    /** Whoever reads Secrets would have it too, and the engine of the same pod may be able to open what is closed in it. */
    @ParameterizedTest
    @CsvSource({
        "'git-objects, emptyDir: {}', false",
        "'git-objects, secret: {secretName: git-read-infra}', true",
        "'git, secret: {secretName: git-read-infra}', true",
    })
    void no_run_mounts_a_secret_whatever_it_is_called(String volume, boolean refused) {
        String pod = """
                metadata: {name: of-a-job, ownerReferences: [{kind: Job, controller: true}]}
                spec:
                  containers:
                  - {name: engine, image: "any@sha256:%s", command: [/bin/cp, /engine/tofu, /etc/hostname, /engine-volume/]}
                  volumes: [{name: %s}]
                """.formatted("1".repeat(64), volume);
        String answer = Paper.answer(
                "r2", new Write("system:kube-controller-manager", "pods", "holdpoint-runs-apply", "", pod));
        assertThat(answer.contains("cannot mount a Secret")).as(answer).isEqualTo(refused);
    }

    /** A plan reads the cloud of whoever's account it has, with code that nobody has seen yet. */
    @ParameterizedTest
    @CsvSource({
        "plan, shop, false",
        "plan, held, true",
        "render, render, false",
        "render, shop, true",
    })
    void a_run_has_the_account_that_is_for_it(String kind, String account, boolean refused) {
        String pod = """
                metadata:
                  name: of-a-job
                  labels: {holdpoint.dev/stack: shop}
                  ownerReferences: [{kind: Job, controller: true}]
                spec:
                  serviceAccountName: %s
                  automountServiceAccountToken: false
                  restartPolicy: Never
                  containers:
                  - {name: engine, image: "any@sha256:%s", command: [/bin/cp, /engine/tofu, /etc/hostname, /engine-volume/]}
                """.formatted(account, "1".repeat(64));
        String answer = Paper.answer(
                "r2", new Write("system:kube-controller-manager", "pods", "holdpoint-runs-" + kind, "", pod));
        assertThat(answer.contains("must use the service account")).as(answer).isEqualTo(refused);
    }

    /** The companion believes them; a name could be made to mean another address. */
    @ParameterizedTest
    @CsvSource({
        "desk, https://evil.example:8443",
        "desk, http://10.0.0.7:8443",
        "desk, https://10.0.0.7:8443/x",
        "desk-pin, none",
        "order, -1",
        "order, 12 13",
        "plan-digest, a27f",
        "change, holdpoint-agents/../x/y",
    })
    void nobody_else_is_named_as_desk_or_order(String annotation, String value) throws IOException {
        assertThat(answer("apply", annotation, value)).contains(FORM);
    }
}
