package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.Address;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the diff says about a resource, and what it leaves out first when room is short. */
class DiffContentsTest {
    private static String plan(String name) {
        return new String(Corpus.bytes("../plans/cases/review-" + name + ".json"), StandardCharsets.UTF_8);
    }

    private static Review.Published review(String plan) {
        return Review.published(
                Corpus.model(plan.getBytes(StandardCharsets.UTF_8), Optional.of(EngineComparison.SUBJECT)));
    }

    /** A plan of one resource; the change may use single quotes. */
    static String planOf(String address, String change) {
        return """
                {'format_version': '1.2', 'terraform_version': '1.11.4', 'errored': false, 'resource_changes': [
                 {'address': '%s', 'mode': 'managed', 'type': '%s', 'change': {%s}}]}""".formatted(address.replace("\"", "\\\""), Address.type(address), change)
                .replace('\'', '"');
    }

    private static Review.Published update(String before, String after) {
        return review(planOf(
                "acme_page.a",
                "'actions': ['update'], 'before': {'body': '" + before + "'}, 'after': {'body': '" + after + "'}"));
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            action-arguments-missing | distribution_id = "E1"
            import-unnamed           | (imported from {id = "i-0f00d42", region = "eu-west-3"})
            plain-setting-masked     | http_tokens = "required"
            reason-missing           | (destroyed, then created) because it is tainted.
            reason-missing           | (because it is tainted)
            visible-key-hidden       | aws_subnet.private["eu-west-3b"] will be created
            """)
    void the_review_says_what_the_engine_says(String name, String text) {
        assertThat(review(plan(name)).markdown()).contains(text);
    }

    @Test
    void a_sensitive_argument_of_an_action_is_masked() {
        String plan = plan("action-arguments-missing")
                .replace("\"config_values\"", "\"config_sensitive\": {\"distribution_id\": true}, \"config_values\"");

        assertThat(review(plan).markdown())
                .contains("distribution_id = (sensitive)")
                .doesNotContain("E1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            random_string.a  | 'actions': ['no-op'], 'importing': {'id': 'plum'}, 'before': {'result': 'plum'}, 'after': {'result': 'plum'}
            acme_pin.a       | 'actions': ['no-op'], 'importing': {'id': 'plum'}, 'before': {'x': 'plum'}, 'after': {'x': 'plum'}, 'after_sensitive': {'x': true}
            acme_a.a["plum"] | 'actions': ['create'], 'after': {'password': 'plum'}
            acme_a.a["plum"] | 'actions': ['create'], 'after': {'x': 'plum'}, 'after_sensitive': {'x': true}
            acme_a.a         | 'actions': ['create'], 'after': {'tokens': {'plum': true}, 'password': 73917, 'token_policy': [{'x': 'plum'}]}
            acme_a.a         | 'actions': ['create'], 'after': {'x': '[{\\'name\\': \\'TOKEN\\', \\'value\\': \\'plum\\'}]'}
            acme_a.a         | 'actions': ['create'], 'after': {'x': 'name: TOKEN\\nvalue: plum', 'script': 'a\\nlogin plum'}
            acme_a.a         | 'actions': ['update'], 'before': {'x': ['plum']}, 'after': {'x': ['a', 'b']}, 'after_sensitive': {'x': [false, true]}
            acme_a.a         | 'actions': ['delete'], 'before': {'name': 'a', 'note': 'plum'}
            helm_release.a   | 'actions': ['update'], 'before': {'metadata': [{'notes': 'plum'}]}, 'after': {'version': '2'}
            """)
    void a_short_secret_is_in_no_published_file(String address, String change) {
        assertThat(RedactionTest.everythingThatLeaves(planOf(address, change).getBytes(StandardCharsets.UTF_8)))
                .doesNotContain("plum", "73917");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            'minimum_password_length': 8                             | minimum_password_length = 8
            'password_policy': [{'minimum_length': 8}]               | minimum_length = 8
            'x': {'token.actions.githubusercontent.com:sub': 'a/*'}  | :sub = "a/*"
            'tags': {'public': ''}                                   | public = ""
            """)
    void a_plain_setting_is_shown(String attribute, String shown) {
        assertThat(review(planOf("acme_a.a", "'actions': ['create'], 'after': {" + attribute + "}"))
                        .markdown())
                .contains(shown);
    }

    @Test
    void a_policy_that_is_read_during_the_apply_is_shown_and_still_needs_approval() {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "aws_iam_policy.a", "mode": "managed", "type": "aws_iam_policy",
                  "change": {"actions": ["create"], "after": {}, "after_unknown": {"policy": true}}},
                 {"address": "data.aws_iam_policy_document.a[0]", "mode": "data", "type": "aws_iam_policy_document",
                  "change": {"actions": ["read"], "after": {"statement": [{"actions": ["s3:GetObject"]}]}}}],
                 "configuration": {"root_module": {"resources": [{"address": "aws_iam_policy.a",
                  "expressions": {"policy": {"references": ["data.aws_iam_policy_document.a"]}}}]}}}""";

        assertThat(review(plan).markdown())
                .containsSubsequence(
                        "tier high",
                        "1 to add",
                        "refers to `data.aws_iam_policy_document.a`",
                        "<= data",
                        "s3:GetObject")
                .doesNotContain("cannot be reviewed");
    }

    @Test
    void an_update_of_sensitivity_marks_is_listed_and_not_counted() {
        assertThat(review(
                                planOf(
                                        "acme_a.a",
                                        "'actions': ['update'], 'before': {'x': 1}, 'after': {'x': 1}, 'after_sensitive': {'x': true}"))
                        .markdown())
                .containsSubsequence("No changes.", "acme_a.a does not change", "the apply lists as an update");
    }

    @Test
    void edits_at_both_ends_of_a_long_text_are_two_short_hunks() {
        String review = review(plan("long-text")).markdown();

        assertThat(review).contains("194 unchanged lines hidden").doesNotContain("Other attributes", "shortened");
        assertThat(Review.diffIn(review).lines().map(line -> line.charAt(0)).filter(sign -> sign == '+' || sign == '-'))
                .containsExactly('-', '+', '-', '+');
    }

    @Test
    void unchanged_lines_are_cut_before_any_change_is() {
        Review.Published review =
                update(lines(500, i -> "line " + i), lines(500, i -> (i % 10 == 0 ? "new " : "line ") + i));

        assertThat(review.markdown()).contains("new 0\n", "new 490\n").doesNotContain("line 1\n", "Other attributes");
        assertThat(review.completeDiff()).isEmpty();
    }

    @Test
    void a_long_line_is_shown_from_where_it_differs() {
        assertThat(update("same ".repeat(500) + "old end", "same ".repeat(500) + "new end")
                        .markdown())
                .contains("old end", "new end", "characters omitted");
    }

    @Test
    void a_shortened_diff_shows_new_lines_and_pins_the_complete_one() {
        Review.Published review = update(lines(5_000, i -> "old " + i), lines(5_000, i -> "new " + i));
        byte[] complete = review.completeDiff().orElseThrow();

        assertThat(Review.diffIn(review.markdown()))
                .contains(
                        "4980 more removed lines omitted",
                        "new 0\n",
                        Sha256.of(complete).hex());
        assertThat(complete).asString(StandardCharsets.UTF_8).contains("old 4999\n", "new 4999\n");
        assertThat(new PullRequestText(PullRequestTextTest.change("x", Phase.AwaitingApproval))
                        .comment(
                                "",
                                Optional.of(review.markdown()),
                                "https://git.example/x/REVIEW.md",
                                "",
                                Review.LIMIT))
                .contains("[the complete diff](https://git.example/x/plan.diff)");
    }

    @Test
    void an_edited_value_is_red_and_green_and_a_computed_one_is_not() {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                  {"address": "terraform_data.a", "mode": "managed", "type": "terraform_data", "name": "a", "change": {
                    "actions": ["update"], "after": {"input": {"replicas": 4}}, "after_unknown": {"output": true},
                    "before": {"input": {"replicas": 2}, "output": {"memory_mb": 1024, "name": "catalog-prod-49769a", "replicas": 2}}}}]}
                """;

        assertThat(Review.of(Corpus.model(plan.getBytes(StandardCharsets.UTF_8), Optional.empty())))
                .contains("""
                !     input = {
                -         replicas = 2
                +         replicas = 4
                      }
                !     output = {memory_mb = 1024, name = "catalog-prod-49769a", replicas = 2}
                !         -> (known after apply)
                """);
    }

    @Test
    void a_new_kubernetes_object_shows_its_name_and_namespace() {
        String plan = planOf("kubernetes_persistent_volume_claim_v1.uploads", """
                'actions': ['create'], 'before': null,
                'after': {'metadata': [{'name': 'files', 'namespace': 'shop'}], 'spec': [{'storage_class_name': 'standard'}]},
                'after_unknown': {'metadata': [{'generation': true, 'resource_version': true, 'uid': true}]}""");

        assertThat(review(plan).markdown().split("<summary>Other attributes", -1)[0])
                .contains("= \"files\"", "= \"shop\"");
    }
}
