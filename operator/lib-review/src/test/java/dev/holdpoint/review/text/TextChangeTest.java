package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.review.NestedJson;
import dev.holdpoint.review.NestedYaml;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a review shows of a text of several lines: each change, and no line in which an unknown secret may stand. */
class TextChangeTest {
    private static String review(String attribute, String before, String after) {
        String plan =
                """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "thing.a", "mode": "managed", "type": "thing", "name": "a",
                  "change": {"actions": ["update"], "before": {"NAME": "OLD"}, "after": {"NAME": "NEW"}}}]}
                """.replace("NAME", attribute).replace("OLD", quoted(before)).replace("NEW", quoted(after));
        return Review.of(Corpus.model(plan.getBytes(StandardCharsets.UTF_8), Optional.empty()));
    }

    private static String quoted(String text) {
        return new String(JsonStringEncoder.getInstance().quoteAsString(text.replace("~", "\n")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"metadata", "metadata_startup_script", "startup-script", "custom_data", "command", "init.sh"})
    void no_line_of_a_script_is_shown(String attribute) {
        assertThat(review(attribute, "set -e~true~", "set -e~mysql -uroot -pSommer2024~curl -u admin:Sommer2024 x~"))
                .contains("= (text of 2 lines) -> (text of 3 lines)")
                .doesNotContain("Sommer");
        assertThat(review(attribute, "a: 1~b: 2~", "a: 1~run: mysql -pSommer2024~"))
                .doesNotContain("Sommer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        '# cloud-config~run: a~' | '#cloud-config~run: a~' | '-# cloud-config~+#cloud-config'
        a: 1~x: !Ref Safe~ | a: 1~x: !GetAtt Safe~ | ' a: 1~-x: !Ref Safe~+x: !GetAtt Safe'
        a: 1~x: !Ref Safe~ | a: 2~x: !GetAtt Safe~ | -a: 1~-x: !Ref Safe~+a: 2~+x: !GetAtt Safe
        if wipe; then~  mkfs a~fi~mount a~ | if wipe; then~fi~  mkfs a~mount a~ | ' if wipe; then~+fi~   mkfs a~-fi~ mount a'
        on {~  read~}~all {~  deny~}~ | on {~  deny~}~all {~  read~}~ | ' on {~-  read~+  deny~ }~ all {~-  deny~+  read~ }'
        one {~}~ | one {~  more~}~ | ' one {~+  more~ }'
        one | one~two | ' one~+two'
        a~token=plum~b | a~token=pear~c | ' a~ token=(sensitive)~-b~+c~ # (masked text changes too)'
        """)
    void a_change_of_order_comment_or_tag_is_shown(String before, String after, String diff) {
        assertThat(review("content", before, after))
                .contains("content = <<-EOT\n" + diff.replace('~', '\n').replaceAll("(?m)^.", "$0" + " ".repeat(9))
                        + "\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#!/bin/sh~mysql -pSommer2024~",
                "#cloud-config~runcmd:~- mysql -pSommer2024~",
                "# job~command: |~  true~  mysql -pSommer2024~"
            })
    void a_new_script_is_withheld_under_any_name(String script) {
        assertThat(review("content", "", script))
                .contains("not shown: a script may contain secrets")
                .doesNotContain("Sommer");
    }

    /** On a line of its own it has lost the name that gives it away. */
    @Test
    void a_comment_does_not_bring_out_what_the_name_of_its_place_hides() {
        assertThat(review(
                        "content",
                        "# a~env:~- name: DB_PASSWORD~  value: plum~# b~",
                        "# c~env:~- name: DB_PASSWORD~  value: plum~# d~"))
                .contains("content = (text of 5 lines) -> (text of 5 lines)")
                .doesNotContain("plum");
    }

    /** The rules read the values of a chart before it, and a plan may have a hundred charts. */
    @Test
    void what_the_verdict_has_read_the_review_does_not_read_again() {
        List<String> read = new ArrayList<>();
        Catalog catalog = Catalog.of(Set.of(), TypeFacts::unknown, NestedJson::parse, text -> {
            read.add(text);
            return NestedYaml.parse(text.replace("replicas", "as the verdict reads it"));
        });
        String comment = "# " + "a".repeat(300) + "\\n";
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "helm_release.a", "mode": "managed", "type": "helm_release", "name": "a",
                  "change": {"actions": ["update"], "before": {"values": ["replicas: 1\\nMORE"]},
                   "after": {"values": ["replicas: 2\\nMORE"]}}},
                 {"address": "kubectl_manifest.a", "mode": "managed", "type": "kubectl_manifest", "name": "a",
                  "change": {"actions": ["update"],
                   "before": {"yaml_body": "a: 1\\nMORE", "yaml_body_parsed": "b: 1\\nMORE"},
                   "after": {"yaml_body": "a: 2\\nMORE", "yaml_body_parsed": "b: 2\\nMORE"}}}]}
                """.replace("MORE", comment);
        ReviewModel model = Corpus.model(plan.getBytes(StandardCharsets.UTF_8), Optional.empty(), catalog);
        assertThat(Review.of(model)).contains("as the verdict reads it = 1", "as the verdict reads it = 2");
        assertThat(PlanSummary.of(model)).isNotEmpty();
        assertThat(read).filteredOn(text -> text.length() > 300).hasSize(6).doesNotHaveDuplicates();
    }

    @Test
    void a_script_that_one_line_replaces_is_not_shown() {
        assertThat(review("content", "#!/bin/sh~mysql -pSommer2024~", "retired"))
                .contains("retired")
                .doesNotContain("Sommer");
    }

    @Test
    void a_secret_stays_masked_whether_its_document_is_parsed_or_not() {
        String whole = "user: admin~licence: Winter2025~";
        String escaped = "a: 1~licence: 'it''s-Winter2025'~";
        for (List<String> texts : List.of(
                List.of(whole, "user: a~licence: b~", whole),
                List.of("it's-Winter2025", escaped, escaped + "# more~"))) {
            String plan = """
    {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
      {"address": "thing.a", "mode": "managed", "type": "thing", "name": "a", "change": {"actions": ["update"],
       "before": {"content": "%2$s"}, "after": {"given": "%1$s", "content": "%3$s"}, "after_sensitive": {"given": true}}}]}
    """.formatted(quoted(texts.get(0)), quoted(texts.get(1)), quoted(texts.get(2)));

            assertThat(Review.of(Corpus.model(plan.getBytes(StandardCharsets.UTF_8), Optional.empty())))
                    .contains("content")
                    .doesNotContain("Winter2025");
        }
    }
}
