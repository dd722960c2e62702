package dev.holdpoint.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.admission.policy.ControlPlaneUsers;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports what cluster hardening in Audit leaves open, whether it is safe to enforce it, and control plane users that the policies lack. */
final class HardeningFindings {
    private static final Pattern WARNED = Pattern.compile(
            "(?m)^apiserver_validating_admission_policy_check_total\\{(?=[^}]*enforcement_action=\"warn\")[^}]*policy_binding=\"([^\"]+)\"[^}]*} ([0-9.e+]+)$");

    private static final String GUIDE = "docs/security/admission-policies.md#cluster-hardening";
    private static final String ACKNOWLEDGE =
            ". Without a new image, a new value stops applies until two people acknowledge it";

    private HardeningFindings() {}

    /** @param policies the installed policies and bindings */
    static List<Finding> of(KubernetesClient client, List<JsonNode> policies) {
        List<Finding> all = new ArrayList<>();
        ControlPlaneUsers found = ControlPlaneNames.find(client);
        SortedMap<String, String> chosen = RuleText.chosen(policies, Profile.API);
        unnamed(found.controllerManagers(), chosen.get("controllerManager"))
                .forEach(user -> all.add(Finding.warning(
                        user + " has the role of the controller manager, but the policies do not know it",
                        "if it is the controller manager, add it to the value `controllerManagers`: with hardening enforced, no Deployment or Job in the cluster gets new pods otherwise"
                                + ACKNOWLEDGE)));
        unnamed(found.schedulers(), chosen.get("scheduler"))
                .forEach(user -> all.add(Finding.warning(
                        user + " has the role of the scheduler, but the policies do not know it",
                        "if it is to place Holdpoint's pods, add it to the value `schedulers`" + ACKNOWLEDGE)));
        if (Hardening.of(policies) == Hardening.Enforce) {
            all.add(Finding.well("cluster hardening is enforced"));
            return all;
        }
        String open = Hardening.OPENINGS.entrySet().stream()
                .map(opening -> opening.getValue() + " (" + opening.getKey().toUpperCase(Locale.ROOT) + ")")
                .collect(Collectors.joining("; "));
        all.add(Finding.warning(
                "cluster hardening is in Audit. Agents are still confined, but a user whom RBAC permits it can " + open,
                advice(client)));
        return all;
    }

    private static Stream<String> unnamed(List<String> users, String quoted) {
        return users.stream().filter(user -> !String.valueOf(quoted).contains("'" + user + "'"));
    }

    private static String advice(KubernetesClient client) {
        Optional<String> metrics = metrics(client);
        if (metrics.isEmpty()) {
            return "the API server's metrics cannot be read, so search its audit log before you set `hardening: Enforce`; see "
                    + GUIDE;
        }
        List<String> denials = denials(metrics.get());
        return denials.isEmpty()
                ? "apart from webhooks, Enforce would have denied no request since this API server started. Set `hardening: Enforce` once that still holds after a node has joined and the add-ons were upgraded, and each webhook that is reported here is in `mutators`"
                : "do not set `hardening: Enforce` before you know their senders: since this API server started, it would have denied "
                        + String.join(", ", denials)
                        + ". The counts include requests from before an exception was added; see " + GUIDE;
    }

    private static Optional<String> metrics(KubernetesClient client) {
        try {
            return Optional.ofNullable(client.raw("/metrics"));
        } catch (KubernetesClientException e) {
            return Optional.empty();
        }
    }

    /** G2 is left out: doctor's own dry runs of the existing webhooks count there, and it reports those one by one. */
    private static List<String> denials(String metrics) {
        Map<String, Long> counts = WARNED.matcher(metrics)
                .results()
                .collect(Collectors.toMap(
                        line -> line.group(1), line -> (long) Double.parseDouble(line.group(2)), Long::sum));
        return Hardening.OPENINGS.keySet().stream()
                .filter(id -> !id.equals("g2") && counts.containsKey(Hardening.binding(id)))
                .map(id -> {
                    long count = counts.get(Hardening.binding(id));
                    return count + (count == 1 ? " request by " : " requests by ") + id.toUpperCase(Locale.ROOT);
                })
                .toList();
    }
}
