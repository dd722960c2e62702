package dev.holdpoint.e2e.path;

import dev.holdpoint.ports.run.RunKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Which runs stood by before a change needed them: no label of theirs names it, the operator's log does. */
final class StoodBy {
    private static final Pattern GIVEN = Pattern.compile("run=(\\w+) change=(\\S+) round=\\d+ job=(\\S+) stood by");

    private StoodBy() {}

    /** Names of the Jobs of this kind that were given to a change, as long as the operator's container lives. */
    static List<String> jobs(KubernetesClient admin, String change, RunKind kind) {
        return admin
                .pods()
                .inNamespace("holdpoint-system")
                .withLabel("app.kubernetes.io/name", "operator")
                .list()
                .getItems()
                .stream()
                .map(pod -> log(admin, pod))
                .flatMap(log -> GIVEN.matcher(log).results())
                .filter(line -> line.group(1).equals(kind.word())
                        && line.group(2).equals(TestInstallation.AGENTS + "/" + change))
                .map((MatchResult line) -> line.group(3))
                .toList();
    }

    /** One that is being started has said nothing yet, and the API server calls that a bad request. */
    private static String log(KubernetesClient admin, Pod pod) {
        try {
            return admin.pods().resource(pod).inContainer("operator").getLog();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_BAD_REQUEST) {
                return "";
            }
            throw e;
        }
    }
}
