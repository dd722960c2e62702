package dev.holdpoint.cli.install;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.admission.local.PodAdmission;
import dev.holdpoint.admission.policy.AdmissionPolicy;
import dev.holdpoint.admission.policy.Policies;
import dev.holdpoint.admission.policy.PolicyText;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.ChartValues;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks the values without a cluster. Helm would stop the running roles first, and Kubernetes would only then find that the
 * policies deny the new pods.
 */
public record ValuesCheck(ChartValues values, RenderedChart chart, Consumer<String> warn) {
    /** @throws UserError if the new admission policies would deny a pod of a role or a run */
    public void require() {
        ChartKeys.unknown(values.tree())
                .forEach(problem -> warn.accept(values.file() + ": " + problem.message() + " The chart ignores it."));
        PodAdmission admission = new PodAdmission(policies());
        for (JsonNode workload : Stream.concat(chart.deployments().stream(), chart.runs().stream())
                .toList()) {
            Optional<String> denial = admission.denial(workload);
            if (denial.isPresent()) {
                throw UserError.badInput(
                        "with " + values.file() + ", the chart's admission policies would deny the pods of "
                                + RenderedChart.subject(workload) + ":\n  " + denial.get()
                                + "\nNothing was changed. Undo your last edit of the values or of the chart.");
            }
        }
    }

    /** In the static profile the chart has no policies, and the API server has those that {@code policies} prints. */
    private List<AdmissionPolicy> policies() {
        PolicyValuesReader reader = new PolicyValuesReader(values.tree());
        try {
            return reader.profile() == Profile.STATIC
                    ? Policies.of(reader.values())
                    : chart.all("ValidatingAdmissionPolicy").stream()
                            .map(PolicyText::read)
                            .toList();
        } catch (IllegalArgumentException e) {
            throw UserError.badInput(values.file() + ": " + e.getMessage());
        }
    }
}
