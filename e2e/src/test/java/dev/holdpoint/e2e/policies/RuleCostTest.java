package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * What each rule of our kinds costs the API server at worst, of what it grants one rule. It tells that only of a rule that is
 * too dear, so each is repeated as often as it takes to be that, in a copy of its kind that nobody keeps.
 */
@ExtendWith(ClusterExtension.class)
class RuleCostTest {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", "..")).toAbsolutePath().normalize();

    private static final Path TABLE = ROOT.resolve("e2e/crd-validation-cost.md");
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String RULES = "x-kubernetes-validations";
    private static final Pattern FACTOR =
            Pattern.compile("estimated rule cost exceeds budget by factor of (?:more than )?([0-9.]+)x");

    /** The factor is told up to 100. */
    private static final int MOST_COPIES = 100;

    /** Half is where a rule begins to stand in the way of the next field. */
    private static final int MOST = 50;

    @Test
    void no_rule_takes_more_than_half_of_its_budget(TestCluster test) throws IOException {
        StringBuilder text = new StringBuilder("""
                # CRD validation cost

                <!-- Generated: mvn -pl e2e -am test -Dtest=RuleCostTest -Dholdpoint.write -->

                The API server estimates what a rule may cost at worst, with every list and text as long as its schema permits, and
                refuses a kind with a rule beyond its budget. This is the share of that budget, as kube-apiserver itself says.

                | kind | rule | percent of the budget |
                |---|---|---|
                """);
        try (Stream<Path> files = Files.list(ROOT.resolve("crds"))) {
            for (Path file : files.sorted().toList()) {
                ObjectNode crd = YAML.readValue(file.toFile(), ObjectNode.class);
                copy(crd);
                for (Rule rule : takeRules(crd.at("/spec/versions/0/schema/openAPIV3Schema"))) {
                    text.append(row(test, crd, rule));
                }
            }
        }
        if (System.getProperty("holdpoint.write") != null) {
            TextFile.write(TABLE, text.toString());
        }
        assertThat(text.toString()).isEqualTo(TextFile.readIfThere(TABLE).orElse(""));
    }

    /** Under another group, where no rule of ours is asked. */
    private static void copy(ObjectNode crd) {
        String group = "cost.example.com";
        ((ObjectNode) crd.path("spec")).put("group", group);
        ((ObjectNode) crd.path("metadata"))
                .put("name", crd.at("/spec/names/plural").asText() + "." + group);
    }

    /** A rule, and the part of the schema that it is about. */
    private record Rule(ObjectNode schema, ObjectNode words) {}

    /** Each is sent without the others, which the API server would compile again for every request. */
    private static List<Rule> takeRules(JsonNode schema) {
        List<Rule> rules = new ArrayList<>();
        if (schema instanceof ObjectNode part) {
            part.path(RULES).forEach(rule -> rules.add(new Rule(part, (ObjectNode) rule)));
            part.remove(RULES);
            part.path("properties").forEach(child -> rules.addAll(takeRules(child)));
            rules.addAll(takeRules(part.path("items")));
        }
        return rules;
    }

    private static String row(TestCluster test, ObjectNode crd, Rule rule) {
        rule.schema().putArray(RULES).add(rule.words());
        int share = share(test, crd, rule.words());
        rule.schema().remove(RULES);
        String message = rule.words().path("message").asText();
        assertThat(share).as(message).isLessThanOrEqualTo(MOST);
        return "| %s | %s | %s |\n"
                .formatted(
                        crd.at("/spec/names/kind").asText(), message.replace("|", "\\|"), share == 0 ? "< 1" : share);
    }

    /** In percent, rounded up. */
    private static int share(TestCluster test, ObjectNode crd, ObjectNode rule) {
        String once = rule.path("rule").asText();
        try {
            for (int copies : List.of(MOST_COPIES, 10, 1)) {
                // A loop is estimated as so many copies are, and compiled once.
                rule.put("rule", Collections.nCopies(copies, 0) + ".all(copy, " + once + ")");
                double factor = factor(test, crd);
                if (factor == 0) {
                    return copies == MOST_COPIES ? 0 : Math.ceilDiv(100, copies);
                }
                if (factor < 100) {
                    return (int) Math.ceil(factor * 100 / copies);
                }
            }
            throw new AssertionError("a rule is a hundred times too dear: " + once);
        } finally {
            rule.put("rule", once);
        }
    }

    private static double factor(TestCluster test, ObjectNode crd) {
        try {
            test.admin().raw("/apis/apiextensions.k8s.io/v1/customresourcedefinitions?dryRun=All", "POST", crd);
            return 0;
        } catch (KubernetesClientException e) {
            Matcher found = FACTOR.matcher(String.valueOf(e.getMessage()));
            if (!found.find()) {
                throw e;
            }
            return Double.parseDouble(found.group(1));
        }
    }
}
