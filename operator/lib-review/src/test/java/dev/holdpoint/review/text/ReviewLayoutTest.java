package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
                        "### Changes",
                        "### Notes",
                        "### How to approve");
    }

    private static String with(String plan, List<String> remarks, Finding... notes) {
        ReviewModel it = Corpus.model(Corpus.bytes(plan + ".json"), Optional.of(SUBJECT));
        Verdict verdict = notes.length == 0 ? it.verdict() : new Verdict.Humans(Tier.LOW, List.of(notes));
        return Review.of(new ReviewModel(
                it.seen(),
                verdict,
                it.quorum(),
                it.standing(),
                it.redactor(),
                it.subject(),
                it.place(),
                remarks,
                true,
                false,
                false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"14-scale-service", "17-delete-db-block"})
    void the_notes_on_the_installation_share_the_last_line_also_of_a_refusal(String plan) {
        String review =
                with(plan, List.of(Roster.SOLO, Roster.HUMANS_UNPROVEN, Roster.EVALUATION, Remarks.HARDENING_IN_AUDIT));

        assertThat(review.lines().toList().getLast()).contains("no second person", "no hardware key", "`Audit`");
        assertThat(review).containsOnlyOnce("no second person").doesNotContain("Note");
    }

    @Test
    void an_unlocked_provider_is_in_the_last_line_unless_its_version_changes() {
        Finding same =
                unlocked("Provider hashicorp/aws runs at version 6.2.0. The lock file does not pin that version.");
        Finding upgraded =
                unlocked("Provider acme/dns is upgraded from 1.0.0 to 2.0.0. The lock file does not pin that version.");

        assertThat(with("14-scale-service", List.of(), same, upgraded))
                .containsSubsequence("### Notes", "is upgraded from 1.0.0 to 2.0.0")
                .containsOnlyOnce("hashicorp/aws")
                .endsWith("no committed `.terraform.lock.hcl` pins `hashicorp/aws 6.2.0`.\n");
    }

    private static Finding unlocked(String saw) {
        return new Finding(
                "scan-provider-unlocked",
                Severity.NOTE,
                Tier.HIGH,
                ".terraform.lock.hcl",
                "",
                "",
                saw,
                "Why.",
                List.of("Commit it."),
                "approvers");
    }

    @Test
    void notes_follow_the_diff_unless_it_is_so_long_that_they_would_be_missed() {
        List<String> remarks = List.of("This plan includes 1 unapplied commit");

        assertThat(with("14-scale-service", remarks)).containsSubsequence("### Changes", "1 unapplied commit");
        assertThat(with("01-create-empty-state", remarks)).containsSubsequence("1 unapplied commit", "### Changes");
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
        return new HowToApprove(SUBJECT, new Quorum(required, signedTags, false), forgeReviews, false).markdown("");
    }

    @Test
    void signed_tags_are_explained_only_as_far_as_they_are_needed() {
        assertThat(howToApprove(1, 0, false))
                .contains("holdpoint approve agents/x")
                .doesNotContain("button");
        assertThat(howToApprove(1, 0, true))
                .contains("Use the pull request's **Approve** button", "**Request changes** rejects")
                .contains("<summary>Approve from a clone instead")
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
        assertThat(Review.of(model))
                .contains("= \"c\"", "= \"(sensitive)\"")
                .doesNotContain("\"imported\"", "imported =");
    }
}
