package dev.holdpoint.e2e.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.api.model.GroupVersionForDiscovery;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.NamedRuleWithOperations;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.TypeChecking;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidationBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Kubernetes types each validation against the kinds that it is for, but no condition, and nothing where a rule is for any version
 * of them, as all of ours are. So it is asked about copies that name the versions it serves, have each condition as one more
 * validation, and are bound to nothing.
 */
@ExtendWith(ClusterExtension.class)
class RuleTypesTest {
    private static final String COPY = "typed-";
    private static final String ANY = "*";
    private static final Pattern KIND = Pattern.compile("Kind=(\\w+): ");

    /**
     * By rule and field: the kinds that have it. The rule is for more kinds than these, and asks for the field with {@code ?} or
     * after it looked at the kind, which the types do not show.
     */
    private static final Map<String, Set<String>> OF_SOME_KINDS = Map.of(
            "holdpoint-d3 undefined field 'lock'", Set.of("StackState"),
            "holdpoint-s1 undefined field 'stack'", Set.of("StackState", "DeletionGuard"),
            "holdpoint-s1 undefined field 'applyAccount'", Set.of("StackState"),
            "holdpoint-s1 undefined field 'accounts'", Set.of("InfrastructureStack"),
            "holdpoint-s1 undefined field 'undelivered'", Set.of("ChangeRepository"),
            "holdpoint-s1 undefined field 'requester'", Set.of("BreakGlass"));

    /** What Kubernetes says of one rule for one kind. */
    private record Fault(String rule, String kind, String text) {
        boolean isRight() {
            Set<String> having = OF_SOME_KINDS.get(rule + " " + text);
            return having != null && !having.contains(kind);
        }
    }

    /** What it finds would be an error at the first request, and an error denies. */
    @Test
    void kubernetes_finds_no_fault_with_the_types_of_any_expression(TestCluster test) {
        List<ValidatingAdmissionPolicy> copies =
                test.admin().resources(ValidatingAdmissionPolicy.class).list().getItems().stream()
                        .filter(rule -> rule.getMetadata().getName().startsWith("holdpoint-"))
                        .map(rule -> copy(test.admin(), rule))
                        .toList();
        assertThat(copies).isNotEmpty();
        try {
            copies.forEach(copy -> test.installer().resource(copy).create());
            List<Fault> faults =
                    copies.stream().flatMap(copy -> faults(test.admin(), copy)).toList();
            assertThat(faults).as("it does look at the types").anyMatch(Fault::isRight);
            assertThat(faults).allMatch(Fault::isRight);
        } finally {
            copies.forEach(copy -> test.admin().resource(copy).delete());
        }
    }

    /** Of another name, since none of ours is ever deleted. */
    private static ValidatingAdmissionPolicy copy(KubernetesClient client, ValidatingAdmissionPolicy rule) {
        rule.setMetadata(new ObjectMetaBuilder()
                .withName(COPY + rule.getMetadata().getName())
                .build());
        rule.setStatus(null);
        rule.getSpec()
                .getMatchConditions()
                .forEach(condition -> rule.getSpec()
                        .getValidations()
                        .add(new ValidationBuilder()
                                .withExpression(condition.getExpression())
                                .build()));
        for (NamedRuleWithOperations kinds :
                rule.getSpec().getMatchConstraints().getResourceRules()) {
            if (kinds.getApiGroups().contains(ANY)) {
                // What A1 looks at is everything, which has no type; what it asks of is a change.
                kinds.setApiGroups(List.of("holdpoint.dev"));
                kinds.setResources(List.of("infrastructurechanges"));
            }
            kinds.setApiVersions(kinds.getApiGroups().stream()
                    .flatMap(group -> versions(client, group))
                    .distinct()
                    .toList());
        }
        return rule;
    }

    private static Stream<String> versions(KubernetesClient client, String group) {
        if (group.isEmpty()) {
            return Stream.of("v1");
        }
        APIGroup served = client.getApiGroup(group);
        assertThat(served).as(group).isNotNull();
        return served.getVersions().stream().map(GroupVersionForDiscovery::getVersion);
    }

    private static Stream<Fault> faults(KubernetesClient client, ValidatingAdmissionPolicy copy) {
        Wait.until(
                "Kubernetes has looked at " + copy.getMetadata().getName(),
                Duration.ofSeconds(60),
                () -> client.resource(copy).get().getStatus() != null
                        && client.resource(copy).get().getStatus().getObservedGeneration() != null);
        TypeChecking checked = client.resource(copy).get().getStatus().getTypeChecking();
        return checked == null
                ? Stream.empty()
                : checked.getExpressionWarnings().stream()
                        .flatMap(warning -> faults(copy.getMetadata().getName(), warning.getWarning()).stream());
    }

    /** A paragraph for each kind, with each line of the expression behind a bar. */
    private static List<Fault> faults(String copy, String warning) {
        List<Fault> faults = new ArrayList<>();
        String kind = "";
        for (String line : warning.lines().filter(one -> !one.isBlank()).toList()) {
            Matcher named = KIND.matcher(line);
            if (named.find()) {
                kind = named.group(1);
            }
            if (!line.startsWith(" | ")) {
                faults.add(new Fault(
                        copy.substring(COPY.length()), kind, line.replaceFirst(".*ERROR: <input>:\\d+:\\d+: ", "")));
            }
        }
        return faults;
    }
}
