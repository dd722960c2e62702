package dev.holdpoint.e2e.attacks;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One line of the table in {@code e2e/attacks}: who sends which request, and which rule denies it.
 *
 * @param attack what the attacker wants, in a few words; unique
 * @param who {@link AttackSetup#client}
 * @param as a user name to impersonate, or null
 * @param request method and path; {@code ${…}} stands for what the scene knows
 * @param type of a patch: merge, json, strategic, apply
 * @param body what is sent, or null
 * @param like path of a stored object to send, for a POST as if it were new; for a PUT without it, the one at {@code request}
 * @param stored changes to that object, as a merge patch (RFC 7396)
 * @param run for POST: changes to the Job that the controller itself writes for a run of this kind, by {@code kind}
 * @param set changes to single places of the object, by JSON pointer (RFC 6901); null removes
 * @param denied ids of the rules of which one must deny it; empty for requests that must pass
 * @param says words that the denial must have, where it names no rule: any slip in a request is refused by the schema, too
 * @param behind rules that deny the same: this one is seen to carry when they are taken away
 * @param why what it would do
 * @param since of Kubernetes 1, the minor version that has the door; an older one answers that there is none
 */
record Attack(
        @JsonProperty(required = true) String attack,
        @JsonProperty(required = true) String who,
        String as,
        @JsonProperty(required = true) String request,
        String type,
        JsonNode body,
        String like,
        JsonNode stored,
        String run,
        Map<String, JsonNode> set,

        @JsonFormat(with = JsonFormat.Feature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
        List<String> denied,

        String says,

        @JsonFormat(with = JsonFormat.Feature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
        List<String> behind,

        String why,
        int since) {
    private static final String TEMPLATE = "/spec/template";

    Attack {
        set = set == null ? Map.of() : set;
        denied = denied == null ? List.of() : List.copyOf(denied);
        behind = behind == null ? List.of() : List.copyOf(behind);
        if (says == null && !Collections.disjoint(denied, List.of("kind", "rbac"))) {
            throw new IllegalArgumentException(attack + ": a denial that names no rule needs `says`");
        }
    }

    String method() {
        return request.substring(0, request.indexOf(' '));
    }

    String path() {
        return request.substring(request.indexOf(' ') + 1);
    }

    Optional<String> impersonated() {
        return Optional.ofNullable(as);
    }

    /** Connecting to a pod has no dry run; without the rule it fails at the kubelet that is not there. */
    boolean connects() {
        return path().matches(".*/pods/[^/]+/(exec|attach|portforward|proxy)\\b.*|.*/services/[^/]+/proxy\\b.*");
    }

    /** A pod that was placed is never placed again, whatever the rules say. */
    boolean places() {
        return path().matches(".*/bindings?$");
    }

    /**
     * What a Job must not look like, its pod must not either, whoever made it so: the same once more, as the pod that the job
     * controller would make.
     */
    Optional<Attack> inItsPod() {
        if (run == null || !set.keySet().stream().allMatch(place -> place.startsWith(TEMPLATE)) || set.isEmpty()) {
            return Optional.empty();
        }
        Map<String, JsonNode> places = new LinkedHashMap<>();
        set.forEach((place, value) -> places.put(place.substring(TEMPLATE.length()), value));
        return Optional.of(new Attack(
                attack + ", in the pod",
                "kubernetes",
                null,
                "POST /api/v1/namespaces/holdpoint-runs-" + run + "/pods",
                null,
                null,
                null,
                null,
                run,
                places,
                denied.stream().map(rule -> rule.equals("R1") ? "R2" : rule).toList(),
                says,
                List.of(),
                why,
                since));
    }

    /** The same request, sent by somebody else. */
    Attack by(String other) {
        return new Attack(
                attack, other, as, request, type, body, like, stored, run, set, denied, says, behind, why, since);
    }

    @Override
    public String toString() {
        return who + ": " + attack;
    }
}
