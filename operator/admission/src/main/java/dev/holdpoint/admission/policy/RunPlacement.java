package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.stream.Stream;

/**
 * Pins the node selector and the node affinity of run pods to the installation's. A policy value is a list of plain strings, so
 * both sides are compared in this form:
 *
 * <pre>
 * node:KEY=VALUE
 * require:KEY:OPERATOR:VALUE|VALUE+KEY:OPERATOR:
 * prefer:WEIGHT:KEY:OPERATOR:VALUE
 * </pre>
 */
final class RunPlacement {
    static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    /** Allows expressions on {@link #EXTENDED_DURATION}. It is opt-in, because elsewhere any node can give itself that label. */
    static final String AUTOPILOT = "autopilot";

    /** GKE Autopilot adds a node affinity on this label to a pod that must not be evicted, such as an apply's. */
    private static final String EXTENDED_DURATION = "cloud.google.com/extended-duration-pods";

    private RunPlacement() {}

    /** They follow {@code variables.pod}. */
    static Stream<Named> variables(PodValues values) {
        return Stream.of(
                new Named("placement", Cel.strings(values.runPlacement()) + ".filter(p, p != '')"),
                new Named("selector", "variables.pod.spec.?nodeSelector.orValue({})"),
                new Named(
                        "required",
                        "variables.pod.spec.?affinity.?nodeAffinity.?" + REQUIRED + ".?nodeSelectorTerms.orValue([])"),
                new Named("preferred", "variables.pod.spec.?affinity.?nodeAffinity.?" + PREFERRED + ".orValue([])"),
                new Named("placed", """
                        variables.selector.map(k, 'node:' + string(k) + '=' + string(variables.selector[k]))
                          + variables.required.map(t, 'require:' + %s).filter(p, p != 'require:')
                          + variables.preferred.map(t, 'prefer:' + string(t.weight) + ':' + %s)""".formatted(term("t"), term("t.preference"))));
    }

    private static String term(String term) {
        return """
                %s.?matchExpressions.orValue([])
                    .filter(e, e.key != '%s' || e.operator != 'In' || variables.kind != 'apply' || !('%s' in variables.placement))
                    .map(e, string(e.key) + ':' + string(e.operator) + ':' + e.?values.orValue([]).map(v, string(v)).join('|')).join('+')""".formatted(term, EXTENDED_DURATION, AUTOPILOT);
    }

    static Validation validation(String id) {
        return new Validation(
                """
                size(variables.containers) == 0 || (
                  !variables.pod.spec.?affinity.?podAffinity.hasValue() && !variables.pod.spec.?affinity.?podAntiAffinity.hasValue()
                  && (variables.required + variables.preferred.map(t, t.preference)).all(t, !has(t.matchFields)
                    && t.?matchExpressions.orValue([]).all(e, e.?values.orValue([]).all(v, v.matches('^[A-Za-z0-9._-]*$'))))
                  && !has(variables.pod.spec.topologySpreadConstraints) && !has(variables.pod.spec.resourceClaims)
                  && (variables.containers + [variables.pod.spec]).all(c,
                    c.?resources.?requests.orValue({}).all(k, k in ['cpu', 'memory', 'ephemeral-storage'])
                    && c.?resources.?limits.orValue({}).all(k, k in ['cpu', 'memory', 'ephemeral-storage']))
                  && size(variables.placed) == size(variables.placement.filter(p, p != '%1$s'))
                  && variables.placed.all(p, p in variables.placement)
                  && variables.placement.all(p, p == '%1$s' || p in variables.placed))""".formatted(AUTOPILOT),
                "holdpoint/" + id + ": A run must have exactly the installed node selector and node affinity, and"
                        + " no spread constraint, claim or extended resource, because its node gets its"
                        + " tokens. Set the chart values runs.nodeSelector and runs.affinity, or"
                        + " autopilot on GKE Autopilot; see docs/install/cluster-settings.md.");
    }
}
