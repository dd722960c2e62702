package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.admission.local.PolicyEvaluator;
import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Resources;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each rule is asked about a request with everything in it, and again without each thing that it may lack: a label of the old
 * object, the caller's groups, a name. An expression that stumbles over it denies as well, but with words that nobody understands.
 */
@Tag("slow")
@Tag("release")
class AbsentFieldsTest {
    private static final YAMLMapper YAML = new YAMLMapper();

    /** Somebody, and whoever a rule knows by this word, so that each goes as far as it can. */
    private static final Map<String, String> CALLERS = Map.of(
            "",
            "{username: mallory, groups: [x], extra: {authentication.kubernetes.io/credential-id: [X509SHA256=1]}}",
            "holdpoint-breakglass",
            "{username: ada, groups: [holdpoint-breakglass], extra: {x: [y]}}",
            "'installer'",
            "{username: installer, groups: [x], extra: {x: [y]}}",
            "'system:kube-controller-manager'",
            "{username: 'system:kube-controller-manager', groups: [x], extra: {x: [y]}}",
            "'system:nodes'",
            "{username: 'system:node:x', groups: ['system:nodes'], extra: {x: [y]}}",
            ":holdpoint-agents:",
            account("holdpoint-agents:claude"),
            ":controller'",
            account("holdpoint-system:controller"),
            ":attestor'",
            account("holdpoint-system:attestor"),
            Cel.APPLY_ACCOUNTS,
            account("holdpoint-runs-apply:any"));

    /** What a request itself may lack. The name is missing where one is generated, and where all of a kind are deleted. */
    private static final List<JsonPointer> OF_REQUEST = Stream.of(
                    "/name",
                    "/options",
                    "/options/gracePeriodSeconds",
                    "/userInfo/groups",
                    "/userInfo/extra",
                    "/userInfo/extra/authentication.kubernetes.io~1credential-id",
                    "/userInfo/extra/authentication.kubernetes.io~1pod-uid")
            .map(place -> JsonPointer.compile("/request" + place))
            .toList();

    /** As many as a change has phases; where a rule looks at one, each is tried. */
    private static final int VARIANTS = 13;

    private static String account(String name) {
        return "{username: 'system:serviceaccount:" + name + "', groups: ['system:serviceaccounts'], extra: {"
                + "authentication.kubernetes.io/credential-id: [JTI=1], authentication.kubernetes.io/pod-uid: [any]}}";
    }

    static List<String> rules() {
        return Policies.of(Paper.VALUES).stream().map(AdmissionPolicy::id).toList();
    }

    @ParameterizedTest
    @MethodSource("rules")
    void no_rule_stumbles_over_what_a_request_lacks(String id) {
        AdmissionPolicy rule = Paper.rule(id);
        SortedSet<String> stumbled = new TreeSet<>();
        int judged = 0;
        for (Resources resources : rule.resources()) {
            for (String plural : resources.plurals()) {
                for (Asked asked : asked(rule, resources, plural)) {
                    judged += asked.judge(rule, stumbled);
                }
            }
        }
        assertThat(stumbled).isEmpty();
        assertThat(judged).as("requests that the rule is for").isPositive();
    }

    private static List<Asked> asked(AdmissionPolicy rule, Resources resources, String plural) {
        // A1 looks at everything, and has more to say about changes.
        boolean all = plural.equals("*/*");
        String[] names = (all ? "infrastructurechanges" : plural).split("/");
        List<String> operations = resources.operations().equals(List.of("*"))
                ? List.of("CREATE", "UPDATE", "DELETE", "CONNECT")
                : resources.operations();
        List<String> places = rule.namespaces().isEmpty()
                ? List.of("any")
                : List.of(rule.namespaces().getFirst(), rule.namespaces().getLast());
        String words = words(rule);
        boolean ours = names[0].startsWith("infrastructure");
        List<String> callers = CALLERS.entrySet().stream()
                .filter(caller -> words.contains(caller.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        List<Asked> asked = new ArrayList<>();
        for (int variant = 0; variant < (ours && words.contains("phase") ? VARIANTS : 1); variant++) {
            Sample before = Sample.of(rule.id(), names[0], variant);
            Sample after = Sample.of(rule.id(), names[0], variant + 1);
            for (String operation : operations) {
                if (operation.equals("CREATE") && plural.endsWith("/status")) {
                    continue; // what has a status is there already
                }
                for (String place : places) {
                    for (String caller : callers) {
                        ObjectNode request = yaml("{options: {gracePeriodSeconds: 1}}");
                        request.put("operation", operation).put("namespace", place);
                        request.set("name", after.object().at("/metadata/name"));
                        request.set("userInfo", yaml(caller));
                        request.putObject("resource")
                                .put("group", all ? Cel.GROUP : resources.group())
                                .put("resource", names[0]);
                        if (names.length > 1) {
                            request.put("subResource", names[1]);
                        }
                        asked.add(new Asked(request, before, after));
                    }
                }
            }
        }
        return asked;
    }

    /** Over what it does not name, no expression stumbles. */
    private static String words(AdmissionPolicy rule) {
        return Stream.concat(
                        Stream.concat(rule.when().stream(), rule.variables().stream())
                                .map(Named::cel),
                        rule.validations().stream().map(Validation::cel))
                .collect(Collectors.joining(" "));
    }

    private static ObjectNode yaml(String text) {
        try {
            return (ObjectNode) YAML.readTree(text);
        } catch (IOException e) {
            throw new IllegalStateException(text, e);
        }
    }

    /** One request, with everything in it. */
    private record Asked(ObjectNode request, Sample before, Sample after) {
        /** Returns how often the rule had anything to say, and adds what it stumbled over. */
        int judge(AdmissionPolicy rule, SortedSet<String> stumbled) {
            String operation = request.get("operation").asText();
            ObjectNode whole = YAML.createObjectNode();
            whole.set("request", request);
            whole.set(
                    "oldObject",
                    List.of("CREATE", "CONNECT").contains(operation) ? NullNode.getInstance() : before.object());
            whole.set("object", operation.equals("DELETE") ? NullNode.getInstance() : after.object());
            List<JsonPointer> lacks = new ArrayList<>(OF_REQUEST);
            before.optional().forEach(place -> lacks.add(JsonPointer.compile("/oldObject" + place)));
            after.optional().forEach(place -> lacks.add(JsonPointer.compile("/object" + place)));
            String text = words(rule);
            lacks.removeIf(place -> !text.contains(place.last().getMatchingProperty()));
            int judged = judge(rule, whole, "nothing", stumbled);
            ObjectNode bare = whole.deepCopy();
            for (JsonPointer place : lacks) {
                remove(bare, place);
                ObjectNode less = whole.deepCopy();
                if (remove(less, place)) {
                    judged += judge(rule, less, place.toString(), stumbled);
                }
            }
            return judged + judge(rule, bare, "everything", stumbled);
        }

        private int judge(AdmissionPolicy rule, JsonNode asked, String without, SortedSet<String> stumbled) {
            try {
                return (int) Paper.denied(rule, asked).count();
            } catch (PolicyEvaluator.ExpressionFailure e) {
                stumbled.add(request.get("operation").asText() + " of "
                        + request.at("/resource/resource").asText() + " without " + without + ": "
                        + e.getCause());
                return 0;
            }
        }

        private static boolean remove(JsonNode from, JsonPointer place) {
            return from.at(place.head()) instanceof ObjectNode parent
                    && parent.remove(place.last().getMatchingProperty()) != null;
        }
    }
}
