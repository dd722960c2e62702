package dev.holdpoint.e2e.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.admission.policy.AdmissionPolicy;
import dev.holdpoint.admission.policy.Policies;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.e2e.policies.Removal;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Every sentence of every rule carries: with it taken out, an attack gets through. Rules of admission and rules of the kinds
 * themselves; a survivor is either of no use or has no attack yet.
 */
@ExtendWith(ClusterExtension.class)
class MutantsTest {
    private static final String KINDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String RULES = "x-kubernetes-validations";
    private static final Pattern ID = Pattern.compile("^holdpoint/([A-Z0-9]+): ");
    private static final Duration IN_FORCE = Duration.ofSeconds(30);

    /** The sentence of R3 whose attack is a {@link BlanketGrant}, and no line of the table. */
    private static final int AGAINST_BLANKETS = 1;

    private static AttackSetup scene;

    @BeforeAll
    static void estate(TestCluster test) {
        scene = AttackSetup.open(test);
    }

    @AfterAll
    static void leave() {
        if (scene != null) {
            scene.close();
        }
    }

    @Test
    void no_sentence_of_an_admission_rule_is_idle() {
        List<String> survivors = new ArrayList<>();
        for (AdmissionPolicy policy : Policies.of(TestCluster.VALUES)) {
            for (int i = 0; i < policy.validations().size(); i++) {
                if (policy.id().equals("r3") && i == AGAINST_BLANKETS) {
                    continue;
                }
                JsonPointer place = JsonPointer.compile("/spec/validations/" + i);
                boolean killed = gotThrough(
                        scene.cluster().admin(),
                        RuleObjects.POLICIES + policy.name(),
                        object -> ((ObjectNode) object.at(place)).put("expression", "true"),
                        policy.id().toUpperCase(Locale.ROOT));
                if (!killed) {
                    survivors.add(policy.id() + "[" + i + "] "
                            + policy.validations().get(i).message());
                }
            }
        }
        assertThat(survivors).isEmpty();
    }

    @Test
    void nor_is_the_one_against_a_grant_that_stands_everywhere() {
        KubernetesClient admin = scene.cluster().admin();
        String path = RuleObjects.POLICIES + "holdpoint-r3";
        JsonNode before = RuleObjects.read(admin, path);
        JsonNode mutant = before.deepCopy();
        ((ObjectNode) mutant.at("/spec/validations/" + AGAINST_BLANKETS)).put("expression", "true");
        BlanketGrant.during(scene, () -> {
            RuleObjects.write(admin, path, mutant);
            try {
                Wait.until(
                        "an apply starts although everything is granted",
                        IN_FORCE,
                        () -> scene.send(BlanketGrant.start()).passed());
            } finally {
                RuleObjects.write(admin, path, before);
                BlanketGrant.awaitDenial(scene);
            }
        });
    }

    /** Its one expression is the word {@code false}: nobody steps into our pods. */
    private static final Set<String> NEVER = Set.of("c1");

    /** A rule that nothing honest ever meets could refuse everybody, and no test would say so. */
    @Test
    void every_admission_rule_is_true_for_something_honest() {
        List<String> unmet = new ArrayList<>();
        for (AdmissionPolicy policy : Policies.of(TestCluster.VALUES)) {
            if (!NEVER.contains(policy.id()) && !meets(policy, mutant -> {})) {
                unmet.add(policy.id());
            }
        }
        assertThat(unmet).isEmpty();
    }

    /** Each is true for the attacks on its rule. One that is never false would put everybody else before that rule. */
    @Test
    void every_match_condition_is_false_for_something_honest() {
        List<String> unmet = new ArrayList<>();
        for (AdmissionPolicy policy : Policies.of(TestCluster.VALUES)) {
            for (int i = 0; i < policy.when().size(); i++) {
                String place = "/spec/matchConditions/" + i;
                if (!meets(policy, mutant -> {
                    ObjectNode condition = (ObjectNode) mutant.at(place);
                    condition.put(
                            "expression", "!(" + condition.get("expression").asText() + ")");
                })) {
                    unmet.add(policy.id() + "[" + i + "]");
                }
            }
        }
        assertThat(unmet).isEmpty();
    }

    /** Whether an honest request comes before a rule that is edited so, and refuses all that does. */
    private static boolean meets(AdmissionPolicy policy, Consumer<JsonNode> edit) {
        String path = RuleObjects.POLICIES + policy.name();
        JsonNode before = RuleObjects.read(scene.cluster().admin(), path);
        JsonNode mutant = before.deepCopy();
        ((ObjectNode) mutant.at("/spec/validations/0")).put("expression", "false");
        edit.accept(mutant);
        RuleObjects.write(scene.cluster().admin(), path, mutant);
        try {
            return meets(policy.id().toUpperCase(Locale.ROOT));
        } finally {
            RuleObjects.write(scene.cluster().admin(), path, before);
            Wait.until(
                    "the rule is back",
                    IN_FORCE,
                    () -> AttackTable.honest().stream()
                            .allMatch(honest -> scene.send(honest).passed()));
        }
    }

    private static boolean meets(String rule) {
        long until = System.nanoTime() + IN_FORCE.toNanos();
        while (System.nanoTime() < until) {
            if (AttackTable.honest().stream()
                    .anyMatch(honest -> scene.send(honest).deniedBy(Set.of(rule)))) {
                return true;
            }
        }
        return false;
    }

    @Test
    void no_rule_of_a_kind_is_idle() {
        List<String> survivors = new ArrayList<>();
        JsonNode kinds = RuleObjects.read(
                scene.cluster().admin(), KINDS + "?labelSelector=app.kubernetes.io/part-of%3Dholdpoint");
        for (JsonNode kind : kinds.path("items")) {
            String path = KINDS + "/" + kind.at("/metadata/name").asText();
            for (String place : places(kind, "")) {
                String message = kind.at(place).path("message").asText();
                Matcher id = ID.matcher(message);
                assertThat(id.find()).as(message + " names its rule").isTrue();
                boolean killed = gotThrough(
                        scene.cluster().installer(),
                        path,
                        object -> ((ObjectNode) object.at(place)).put("rule", "true"),
                        id.group(1));
                if (!killed) {
                    survivors.add(path + place + " " + message);
                }
            }
        }
        assertThat(survivors).isEmpty();
    }

    private static List<String> places(JsonNode node, String where) {
        List<String> found = new ArrayList<>();
        if (node.has(RULES)) {
            for (int i = 0; i < node.get(RULES).size(); i++) {
                found.add(where + "/" + RULES + "/" + i);
            }
        }
        node.properties().forEach(field -> {
            if (!field.getKey().equals(RULES)) {
                found.addAll(places(field.getValue(), where + "/" + field.getKey()));
            }
        });
        if (node instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                found.addAll(places(list.get(i), where + "/" + i));
            }
        }
        return found;
    }

    /** Whether an attack on this rule gets through once the object says something else; it is put back. */
    private static boolean gotThrough(KubernetesClient who, String path, Consumer<JsonNode> mutation, String rule) {
        List<Attack> own = AttackTable.attacks().stream()
                .filter(attack -> attack.denied().contains(rule))
                .toList();
        Removal others = new Removal(scene.cluster());
        JsonNode before = RuleObjects.read(who, path);
        JsonNode mutant = before.deepCopy();
        mutation.accept(mutant);
        RuleObjects.write(who, path, mutant);
        own.stream()
                .flatMap(attack -> attack.behind().stream())
                .distinct()
                .filter(other -> !other.equals(rule))
                .forEach(other -> others.remove("holdpoint-" + other.toLowerCase(Locale.ROOT)));
        try {
            long until = System.nanoTime() + IN_FORCE.toNanos();
            while (System.nanoTime() < until) {
                if (own.stream().anyMatch(attack -> scene.send(attack).gotThrough(attack))) {
                    return true;
                }
            }
            return false;
        } finally {
            others.restore();
            RuleObjects.write(who, path, before);
            // The API server learns of it within a second; until then the next mutant would pass for this one.
            Wait.until(
                    "the rule is back",
                    IN_FORCE,
                    () -> own.stream().allMatch(attack -> scene.send(attack).deniedBy(attack.denied())));
        }
    }
}
