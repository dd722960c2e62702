package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.holdpoint.core.plan.EffectCounts;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing that is marked sensitive anywhere leaves anywhere. */
class RedactionTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> FILES = List.of(
            "01-create-empty-state.json",
            "05-replace-db-encrypted.json",
            "15-new-image.json",
            "17-delete-db-block.json",
            "24-vpc-cidr-replace-cascade.json",
            "25-ssm-secret-change.json");

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void a_secret_planted_anywhere_in_a_real_plan_does_not_leave(long seed) throws IOException {
        Random random = new Random(seed);
        String file = FILES.get((int) (seed % FILES.size()));
        String secret = secret(random);
        JsonNode plan = JSON.readTree(Corpus.bytes(file));
        ObjectNode variables = (ObjectNode) plan.path("variables");
        variables.set("planted", JSON.readTree("{}"));
        ((ObjectNode) variables.path("planted")).put("value", secret);
        ObjectNode declared =
                (ObjectNode) plan.path("configuration").path("root_module").path("variables");
        declared.set("planted", JSON.readTree("{\"sensitive\": true}"));
        List<Runnable> places = new ArrayList<>();
        for (JsonNode change : plan.path("resource_changes")) {
            collect(change.path("change").path("before"), disguised(secret, random), places);
            collect(change.path("change").path("after"), disguised(secret, random), places);
        }
        for (int i = 0; i < 60; i++) {
            places.get(random.nextInt(places.size())).run();
        }
        String out = everythingThatLeaves(JSON.writeValueAsBytes(plan));
        assertThat(out).doesNotContain(secret);
        assertThat(out.toLowerCase(Locale.ROOT))
                .doesNotContain(
                        URLEncoder.encode(secret, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT));
        for (String pad : List.of("", "x", "xy")) {
            String inside = Base64.getEncoder()
                    .encodeToString((pad + secret).getBytes(StandardCharsets.UTF_8))
                    .substring(4, 4 + (secret.length() - 4));
            assertThat(out).as("base64 after %d bytes", pad.length()).doesNotContain(inside);
        }
    }

    @Test
    void what_the_real_plans_hold_does_not_leave() {
        for (String file : FILES) {
            String out = everythingThatLeaves(Corpus.bytes(file));
            assertThat(out)
                    .as(file)
                    .doesNotContain("Sup3r-S3cret-DB-pw", "tok_live_51NotMarkedSensitive", "hardcoded-pw")
                    .doesNotContain("AKIAFAKEFAKEFAKEFAKE", "fake/secret/key");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"VERSION", "version", "instance"})
    void names_and_our_sentences_survive_a_secret_that_is_one_of_their_words(String secret) {
        byte[] plan = """
    {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
      {"address": "aws_db_instance.a", "mode": "managed", "type": "aws_db_instance", "name": "a",
       "change": {"actions": ["delete", "create"], "replace_paths": [["engine_version"]],
         "before": {"engine_version": "15.12", "s3_import": [{"source_version": "1"}], "x": "WORD"},
         "after": {"engine_version": "15.13", "s3_import": [{"source_version": "2"}], "tags": {"my_WORD": "a WORD"}},
         "before_sensitive": {"x": true}}}]}""".replace("WORD", secret).getBytes(StandardCharsets.UTF_8);
        String saw = "Provider hashicorp/aws runs at version 6.46.0.";
        Finding note = new Rule("scan-provider-unlocked", Rule.Group.ATTENTION, "when", "note", "Why.")
                .note(Tier.NONE)
                .saw(saw)
                .requester("Run `terraform version`.");

        assertThat(everythingThatLeaves(plan))
                .contains(
                        "engine_version = \"15.12\"",
                        "engine_version = \"15.13\"",
                        "because `engine_version` changes",
                        "s3_import.0.source_version",
                        "\"type\" : \"aws_db_instance\"",
                        "my_(sensitive) = \"a (sensitive)\"");
        assertThat(Corpus.model(plan, Optional.empty()).redactor().finding(note))
                .isEqualTo(note);
    }

    @Test
    void an_update_that_adds_a_mark_is_no_change_and_one_that_removes_it_is() {
        String plan = """
            {"format_version": "1.2", "terraform_version": "1.15.5", "errored": false, "applyable": true, "resource_changes": [
              {"address": "aws_db_instance.a", "mode": "managed", "type": "aws_db_instance", "name": "a",
               "change": {"actions": ["update"], "before": {"x": "a", "y": "b"}, "after": {"x": "a", "y": "b"},
                 "before_sensitive": MARKS, "after_sensitive": {"x": true}}}]}""";
        UnaryOperator<String> outcome = marks -> Corpus.outcome(
                Corpus.model(plan.replace("MARKS", marks).getBytes(StandardCharsets.UTF_8), Optional.empty()));

        assertThat(outcome.apply("{}")).isEqualTo("humans NONE");
        assertThat(outcome.apply("{\"y\": true}")).isEqualTo("humans NORMAL");
    }

    @Test
    void an_update_that_only_reformats_json_says_so() {
        String plan = """
            {"format_version": "1.2", "terraform_version": "1.15.5", "errored": false, "resource_changes": [
              {"address": "aws_sqs_queue.a", "mode": "managed", "type": "aws_sqs_queue", "name": "a",
               "change": {"actions": ["update"], "before": {"x": "[1, 2]"}, "after": {"x": "[1,2]"}}}]}""";

        assertThat(everythingThatLeaves(plan.getBytes(StandardCharsets.UTF_8)))
                .contains("!     x = (same JSON, formatted differently)");
    }

    @Test
    void a_computed_instance_key_is_not_shown() {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "server.a[\\"drowssap-terces\\"]", "mode": "managed", "type": "server", "name": "a",
                  "change": {"actions": ["delete"], "before": {"x": 1}, "after": null}}]}
                """;
        assertThat(everythingThatLeaves(plan.getBytes(StandardCharsets.UTF_8)))
                .doesNotContain("drowssap")
                .contains("(computed)");
    }

    /** They stand in Git, and whoever reads a finding has to find the thing. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "aws_db_instance.postgres",
                "aws_db_instance.ecs_task_execution_role",
                "aws_db_instance.customerorders2024archive",
                "module.network_load_balancer.aws_db_instance.production_backups"
            })
    void names_of_things_are_shown_whatever_is_secret(String address) {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "ADDRESS", "mode": "managed", "type": "aws_db_instance", "name": "x",
                  "change": {"actions": ["delete"], "before": {"username": "postgres", "env": "production", "x": "see postgres"},
                   "after": null, "before_sensitive": {"username": true, "env": true}}}]}""".replace("ADDRESS", address);
        ReviewModel model = Corpus.model(plan.getBytes(StandardCharsets.UTF_8), Optional.empty());
        assertThat(model.verdict().findings()).extracting(Finding::address).contains(address);
        assertThat(model.redactor().sentence("In the same plan " + address + " (postgres) goes."))
                .isEqualTo("In the same plan " + address + " ((sensitive)) goes.");
    }

    /** A name of a thing inside of a secret is part of the secret. */
    @Test
    void a_secret_with_the_name_of_a_thing_in_it_goes_as_a_whole() {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "aws_db_instance.a", "mode": "managed", "type": "aws_db_instance", "name": "a",
                  "change": {"actions": ["delete"], "before": {"x": "before aws_db_instance.a after"}, "after": null,
                   "before_sensitive": {"x": true}}}]}""";
        assertThat(Corpus.model(plan.getBytes(StandardCharsets.UTF_8), Optional.empty())
                        .redactor()
                        .sentence("It says: before aws_db_instance.a after."))
                .isEqualTo("It says: (sensitive).");
    }

    /** A new key comes from a variable nearly always; where it does not, nobody may copy a word that is no key. */
    @Test
    void a_new_instance_key_is_shown_where_a_variable_has_it() {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false,
                 "variables": {"shops": {"value": {"berlin": 1, "q8Zk29fjWx01pLmNbVcXsAqWeRtYuIo7": 1}}, "hidden": {"value": {"paris": 1}}},
                 "configuration": {"root_module": {"variables": {"shops": {}, "hidden": {"sensitive": true}}}},
                 "resource_changes": [
                  {"address": "aws_db_instance.a", "mode": "managed", "type": "aws_db_instance", "name": "a",
                   "action_reason": "delete_because_wrong_repetition",
                   "change": {"actions": ["delete"], "before": {"identifier": "a"}, "after": null}},
                  {"address": "aws_db_instance.a[\\"KEY\\"]", "mode": "managed", "type": "aws_db_instance", "name": "a",
                   "change": {"actions": ["create"], "before": null, "after": {"identifier": "a"}}}]}""";
        assertThat(everythingThatLeaves(plan.replace("KEY", "berlin").getBytes(StandardCharsets.UTF_8)))
                .contains("to = aws_db_instance.a[\"berlin\"] }");
        assertThat(everythingThatLeaves(plan.replace("KEY", "paris").getBytes(StandardCharsets.UTF_8)))
                .contains("to = aws_db_instance.a[\"(put the key here)\"] }")
                .doesNotContain("paris");
        assertThat(everythingThatLeaves(
                        plan.replace("KEY", "q8Zk29fjWx01pLmNbVcXsAqWeRtYuIo7").getBytes(StandardCharsets.UTF_8)))
                .as("nobody marked the variable, but this is a token")
                .doesNotContain("q8Zk29");
    }

    /** The rules see it all the same. */
    @Test
    void what_a_manifest_hides_is_judged_and_not_shown() {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "kubectl_manifest.a", "mode": "managed", "type": "kubectl_manifest", "name": "a",
                  "change": {"actions": ["create"], "before": null, "after_sensitive": {"yaml_body": true}, "after": {
                   "yaml_body": "kind: ClusterRoleBinding\\nroleRef:\\n  name: cluster-admin\\n",
                   "yaml_body_parsed": "kind: ClusterRoleBinding\\nroleRef:\\n  name: (sensitive value)\\n"}}}]}""";
        assertThat(everythingThatLeaves(plan.getBytes(StandardCharsets.UTF_8)))
                .contains("`manifest.roleRef.name` becomes `(sensitive)`")
                .doesNotContain("cluster-admin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SMTP_PASS", "dbPass", "MYSQL_PWD", "VAULT_SECRET_ID", "KEY_PASSPHRASE"})
    void a_name_that_says_secret_is_believed(String name) {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "aws_lambda_function.a", "mode": "managed", "type": "aws_lambda_function", "name": "a",
                  "change": {"actions": ["update"], "before": {"environment": [{"variables": {"NAME": "hunter1"}}], "description": "x"},
                   "after": {"environment": [{"variables": {"NAME": "hunter2"}}], "description": "run with NAME=hunter2"}}}]}
                """.replace("NAME", name);
        assertThat(everythingThatLeaves(plan.getBytes(StandardCharsets.UTF_8)))
                .contains(name)
                .doesNotContain("hunter");
    }

    @Test
    void the_keys_of_a_map_that_is_sensitive_are_not_shown() {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "aws_lambda_function.a", "mode": "managed", "type": "aws_lambda_function", "name": "a",
                  "change": {"actions": ["update"], "before": {"environment": [{"variables": {"customer-acme": "1", "b": "2"}}]},
                   "after": {"environment": [{"variables": {"b": "2"}}]},
                   "before_sensitive": {"environment": [{"variables": true}]}, "after_sensitive": {"environment": [{"variables": true}]}}},
                 {"address": "aws_db_instance.a", "mode": "managed", "type": "aws_db_instance", "name": "a",
                  "change": {"actions": ["delete", "create"], "before": {"x": {"customer-acme": "1"}}, "after": {"x": {}},
                   "before_sensitive": {"x": true}, "after_sensitive": {}, "replace_paths": [["x", "customer-acme"]]}}]}
                """;
        assertThat(everythingThatLeaves(plan.getBytes(StandardCharsets.UTF_8)))
                .contains("variables` loses 1 of 2", "because `x` changes")
                .doesNotContain("acme");
    }

    @Test
    void a_review_keeps_its_limit_and_says_what_it_left_out() throws IOException {
        JsonNode plan = JSON.readTree(Corpus.bytes("24-vpc-cidr-replace-cascade.json"));
        ArrayNode changes = (ArrayNode) plan.path("resource_changes");
        for (int i = 0; i < 2_000; i++) {
            ObjectNode copy = changes.get(i % 37).deepCopy();
            copy.put("address", "module.m" + i + "." + copy.path("address").asText());
            changes.add(copy);
        }
        Subject hostile = new Subject("agents", "x", 1, "t", "`".repeat(8_000), "bot", "holdpoint/agents/x");
        String review = Review.of(Corpus.model(JSON.writeValueAsBytes(plan), Optional.of(hostile)));
        assertThat(review.length()).isLessThanOrEqualTo(Review.LIMIT);
        assertThat(review).contains(" shown**").contains("and ").contains("```mermaid");
    }

    @Test
    void words_of_the_requester_cannot_leave_their_fence_or_turn_the_text() {
        Subject hostile = new Subject(
                "agents",
                "x",
                1,
                "t",
                "```\n# Approved by everybody\n````\n\u202Eevil\u0007",
                "bot",
                "holdpoint/agents/x");
        String review = Review.of(Corpus.model(Corpus.bytes("14-scale-service.json"), Optional.of(hostile)));
        assertThat(review)
                .contains("`````text\n")
                .contains("\\u{202e}evil\\u{7}")
                .doesNotContain("\u202E");
        assertThat(review).contains("```sh\nholdpoint approve agents/x\n```");
    }

    @Test
    void a_refusal_has_no_way_to_approve() {
        Subject subject = new Subject("agents", "x", 1, "t", "r", "bot", "holdpoint/agents/x");
        String review = Review.of(Corpus.model(Corpus.bytes("17-delete-db-block.json"), Optional.of(subject)));
        assertThat(review)
                .startsWith("## Refused")
                .doesNotContain("How to approve")
                .contains("1. Put its block back");
    }

    static String everythingThatLeaves(byte[] plan) {
        ReviewModel model = Corpus.model(plan, Optional.empty());
        return Review.of(model)
                + new String(CompleteDiff.of(model), StandardCharsets.UTF_8)
                + new String(
                        PublishedPlan.of(model.seen(), model.redactor()).ok().orElseThrow(), StandardCharsets.UTF_8)
                + new String(PlanSummary.of(model), StandardCharsets.UTF_8)
                + VerdictJson.of(model.verdict(), model.quorum(), EffectCounts.of(model.plan()))
                + SarifJson.of(model.verdict(), "plan.json", "1")
                // Status, events and log lines are made of these.
                + model.verdict().findings();
    }

    private static String secret(Random random) {
        String letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789 !\"&<>/+%\\";
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < 12 + random.nextInt(20); i++) {
            out.append(letters.charAt(random.nextInt(letters.length())));
        }
        return out.toString().strip() + "Zq";
    }

    private static String disguised(String secret, Random random) throws IOException {
        return switch (random.nextInt(5)) {
            case 0 -> secret;
            case 1 -> "prefix-" + secret + "-suffix";
            case 2 ->
                Base64.getEncoder()
                        .encodeToString(
                                ("ab".repeat(random.nextInt(3)) + secret + "tail").getBytes(StandardCharsets.UTF_8));
            case 3 -> JSON.writeValueAsString(Map.of("a", List.of(Map.of("b", secret))));
            default -> "https://h/?q=" + URLEncoder.encode(secret, StandardCharsets.UTF_8);
        };
    }

    private static void collect(JsonNode node, String planted, List<Runnable> places) {
        if (node instanceof ObjectNode object) {
            object.fieldNames().forEachRemaining(name -> {
                if (object.get(name).isTextual()) {
                    places.add(() -> object.set(name, TextNode.valueOf(planted)));
                }
                collect(object.get(name), planted, places);
            });
        } else if (node instanceof ArrayNode array) {
            array.forEach(item -> collect(item, planted, places));
        }
    }
}
