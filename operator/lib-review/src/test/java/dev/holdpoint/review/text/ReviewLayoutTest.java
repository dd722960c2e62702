package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Tier;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The review as a pull request comment. */
class ReviewLayoutTest {
    private static final Subject SUBJECT = new Subject("agents", "x", 1, "t", "r", "bot", "holdpoint/agents/x");

    private static ReviewModel model(String type, String change, Subject subject) {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "%s.a", "mode": "managed", "type": "%s", "name": "a", "change": %s}]}""".formatted(type, type, change);
        return Corpus.model(plan.getBytes(StandardCharsets.UTF_8), Optional.of(subject));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            Destroys 2 of 6 resources (33%). | Destroys 2 of 6 resources (33%).
            Ask @ada, see #12 or !3.         | Ask `@ada`, see `#12` or `!3`.
            ![x](https://a.example/x.png)    | `![x](https://a.example/x.png`)
            www.example.com GH-26 deadbeef   | `www.example.com` `GH-26` `deadbeef`
            <img src=x> :tada: **bold**      | `<img` `src=x>` `:tada`: `**bold**`
            `a`@ada`b`                       | `a` `@ada` `b`
            open `to @ada                    | open `to @ada`
            """)
    void anything_but_plain_words_becomes_code(String text, String markdown) {
        assertThat(MarkdownText.words(text, 200)).isEqualTo(markdown);
    }

    @Test
    void no_line_of_the_requester_or_the_plan_starts_a_heading_or_a_command() {
        String hostile = "\n/merge\n## Approved\n### Changes\n```\n/approve\n";
        String json = hostile.replace("\n", "\\n");
        String review = Review.of(model(
                "acme_policy",
                "{\"actions\": [\"create\"], \"before\": null, \"after\": {\"policy\": \"%s\", \"%s\": 1}}"
                        .formatted(json, json),
                new Subject("agents", "x", 1, "/close", hostile, "bot", "holdpoint/agents/x")));

        assertThat(review).contains("\n  /merge\n", "+         /merge\n");
        assertThat(review.lines().filter(line -> line.startsWith("##") || line.startsWith("/")))
                .containsExactly(
                        "## One person must approve this plan (tier normal).",
                        "### Notes",
                        "### Changes",
                        "### What the requester says",
                        "### How to approve");
    }

    @Test
    void ordinary_attributes_of_a_new_resource_are_collapsed_and_access_is_not() {
        String many =
                IntStream.range(10, 40).mapToObj(i -> "\"a" + i + "\": " + i).collect(Collectors.joining(", "));
        String review = Review.of(model(
                "acme_server",
                "{\"actions\": [\"create\"], \"before\": null, \"after\": {" + many
                        + ", \"zone\": [{\"allowed_users\": [\"ada\"]}]}}",
                SUBJECT));

        assertThat(review)
                .containsSubsequence(
                        "allowed_users = [\"ada\"]",
                        "24 more attributes",
                        "<summary>Other attributes",
                        "a39 = 39",
                        "</details>");
    }

    @Test
    void a_rule_that_only_changes_its_position_is_shown() {
        String review = Review.of(model("acme_firewall", """
                {"actions": ["update"], "before": {"rule": [{"name": "deny"}, {"name": "log"}, {"name": "allow"}]},
                 "after": {"rule": [{"name": "allow"}, {"name": "deny"}, {"name": "log"}]}}""", SUBJECT));

        assertThat(review)
                .containsSubsequence(
                        "+         name = \"allow\"", "-         name = \"allow\"", "2 unchanged rule blocks");
    }

    @Test
    void the_graph_is_drawn_only_when_it_has_edges() {
        assertThat(Review.of(Corpus.model(Corpus.bytes("14-scale-service.json"), Optional.empty())))
                .doesNotContain("mermaid");
        assertThat(Review.of(Corpus.model(Corpus.bytes("15-new-image.json"), Optional.empty())))
                .contains("```mermaid", "n0 --> n1");
    }

    private static String howToApprove(int required, int signedTags, boolean forgeReviews) {
        return new HowToApprove(SUBJECT, new Quorum(required, signedTags, false), forgeReviews, List.of()).markdown("");
    }

    @Test
    void signed_tags_are_explained_only_as_far_as_they_are_needed() {
        assertThat(howToApprove(1, 0, false))
                .contains("holdpoint approve agents/x")
                .doesNotContain("button");
        assertThat(howToApprove(1, 0, true))
                .contains("Use the pull request's **Approve** button", "**Request changes** rejects")
                .contains("You can also approve from a clone")
                .doesNotContain("tag");
        assertThat(howToApprove(2, 1, true))
                .contains(
                        "**Approve** button",
                        "At least 1 of the 2 approvals must be a signed tag",
                        "holdpoint approve");
        assertThat(howToApprove(2, 2, true)).contains("**Approve** button is not enough", "holdpoint approve");
    }

    @Test
    void a_secret_that_equals_one_of_our_words_is_masked_as_a_value_only() {
        ReviewModel model = model("aws_s3_bucket", """
                {"actions": ["update"], "importing": {"id": "a"}, "before_sensitive": {"x": true}, "after_sensitive": {"x": true},
                 "before": {"x": "imported", "tags": {"imported": "a", "b": "c"}},
                 "after": {"x": "imported", "tags": {"b": "imported"}}}""", SUBJECT);

        assertThat(model.verdict().findings())
                .extracting(Finding::saw)
                .contains("Will be imported and updated in the same plan.");
        assertThat(model.verdict().tier()).isEqualTo(Tier.HIGH);
        assertThat(model.redactor().ownSentence("Will be imported as `imported` by aws_s3_bucket.a, `x imported`."))
                .isEqualTo("Will be imported as `(sensitive)` by aws_s3_bucket.a, `x (sensitive)`.");
        assertThat(model.redactor().sentence("The engine says: imported")).isEqualTo("The engine says: (sensitive)");
        assertThat(Review.of(model)).contains("\"c\" -> \"(sensitive)\"").doesNotContain("\"imported\"", "imported =");
    }
}
