package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.admission.policy.Paper.Write;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * For the API server's next key or version a storage migrator writes every object again as it is. A single one that a rule
 * refuses ends the migration of its whole kind.
 */
class WrittenAgainTest {
    /** Each rule with each kind of which it judges updates. Nobody migrates by a subresource. */
    static List<Arguments> updates() {
        return Policies.of(Paper.VALUES).stream()
                .flatMap(rule -> rule.resources().stream()
                        .filter(resources -> resources.operations().contains("UPDATE"))
                        .flatMap(resources -> resources.plurals().stream()
                                .filter(plural -> !plural.contains("/"))
                                .map(plural -> Arguments.of(rule.id(), resources.group() + "/" + plural))))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("updates")
    void as_it_is_every_object_may_be_written_again(String rule, String resource) {
        ObjectNode there = sample(rule, resource).object();
        ObjectNode metadata = (ObjectNode) there.get("metadata");
        // Rules A2 and D4 let nothing come that has these.
        metadata.remove(List.of("ownerReferences", "finalizers"));
        if (resource.startsWith(Cel.GROUP)) {
            // A stack's accounts are named as the stack, and in a sample everything is called so.
            metadata.put("name", "any");
        }
        ObjectNode again = there.deepCopy();
        ((ObjectNode) again.get("metadata")).put("resourceVersion", "2");
        assertThat(answer(rule, resource, there, again)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "g1, admissionregistration.k8s.io/validatingwebhookconfigurations",
        "g1, admissionregistration.k8s.io/validatingadmissionpolicybindings",
        "g3, apiextensions.k8s.io/customresourcedefinitions",
        "g3, apiregistration.k8s.io/apiservices",
        "g4, coordination.k8s.io/leases",
        "n2b, rbac.authorization.k8s.io/clusterroles",
        "n2b, rbac.authorization.k8s.io/clusterrolebindings",
        "p1, rbac.authorization.k8s.io/roles",
        "p1, rbac.authorization.k8s.io/rolebindings",
    })
    void with_a_field_less_or_more_it_is_another_one(String rule, String resource) {
        Sample there = sample(rule, resource);
        assertThat(there.optional()).hasSizeGreaterThan(5).allSatisfy(field -> {
            ObjectNode less = without(there.object(), field);
            String refused = "holdpoint/" + rule.toUpperCase(Locale.ROOT);
            assertThat(answer(rule, resource, there.object(), less)).startsWith(refused);
            assertThat(answer(rule, resource, less, there.object())).startsWith(refused);
        });
    }

    /** Each write that is stored makes the canary's own one come too late, and its silence stops applies. */
    @ParameterizedTest
    @CsvSource({"canary, true", "mallory, false"})
    void whose_the_fields_of_the_canarys_word_are_stays_as_well(String manager, boolean passes) {
        String there = "{metadata: {name: holdpoint-canary, managedFields: [{manager: canary}]}}";
        String again = there.replace("manager: canary", "manager: " + manager);
        assertThat(Paper.answer("g4", new Write("migrator", "coordination.k8s.io/leases", Cel.SYSTEM, there, again))
                        .isEmpty())
                .isEqualTo(passes);
    }

    private static Sample sample(String rule, String resource) {
        return Sample.of(rule, resource.substring(resource.indexOf('/') + 1), 0);
    }

    private static ObjectNode without(ObjectNode object, JsonPointer field) {
        ObjectNode less = object.deepCopy();
        ((ObjectNode) less.at(field.head())).remove(field.last().getMatchingProperty());
        return less;
    }

    private static String answer(String rule, String resource, ObjectNode before, ObjectNode after) {
        List<String> places = Paper.rule(rule).namespaces();
        String place = places.isEmpty() ? "" : places.getFirst();
        return Paper.answer(rule, new Write("migrator", resource, place, before.toString(), after.toString()));
    }
}
