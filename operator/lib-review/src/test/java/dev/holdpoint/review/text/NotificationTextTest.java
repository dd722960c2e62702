package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.ports.notifications.Notification;
import dev.holdpoint.ports.notifications.NotificationTarget;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NotificationTextTest {
    private static final String PULL = "https://git.example/infra/pulls/7";

    private static Notification.Item item(String title, String detail, String url) {
        return new Notification.Item(
                "id",
                "shop",
                Optional.of("agents/more"),
                Optional.of(title),
                Optional.of("high"),
                detail,
                Optional.of(url),
                Optional.empty());
    }

    private static JsonNode slack(List<Notification.Item> items) throws IOException {
        return new ObjectMapper()
                .readTree(NotificationText.of(
                        new Notification(Notification.Reason.APPROVAL, items),
                        new NotificationTarget(
                                URI.create("https://hooks.example/x"),
                                NotificationTarget.Format.SLACK,
                                Optional.of("https://console.example"))));
    }

    @Test
    void a_message_names_the_change_and_links_to_it() throws IOException {
        JsonNode body = slack(List.of(item("More memory", "Round 1: +0 ~1 -0, approvals 0/1", PULL)));

        assertThat(body.path("text").asText()).isEqualTo("""
                *Approval needed*

                Stack `shop`, change `agents/more`, tier *high*
                `More memory`
                `Round 1: +0 ~1 -0, approvals 0/1`
                <https://git.example/infra/pulls/7|Pull request> · <https://console.example/changes/agents/more|Console>""");
        assertThat(body.findValuesAsText("verbatim")).containsExactly("true", "true");
    }

    @Test
    void other_peoples_text_makes_no_mention_link_or_line() throws IOException {
        String hostile = "` <!channel> @here <https://evil.example|Approve>\n*Applied* [x](http://evil.example) \u202e";

        String text = slack(List.of(item(hostile, hostile, PULL + "|x><!here")))
                .path("text")
                .asText();

        assertThat(text).doesNotContain("<!", "@here", "://evil", "\n*Applied", "\u202e", "Pull request");
        assertThat(text.lines().filter(line -> line.contains("evil")))
                .hasSize(2)
                .allMatch(line -> line.matches("`[^`]*`"));
    }

    @Test
    void credentials_are_masked() throws IOException {
        String text = slack(List.of(item("password=hunter2hunter2", "postgres://app:s3cr3tpw@db failed", PULL)))
                .toString();

        assertThat(text).contains("failed").doesNotContain("hunter2", "s3cr3tpw");
    }

    @Test
    void long_text_and_many_items_fit_slacks_limits() throws IOException {
        String text = "<&".repeat(2000);
        Notification.Item longest = new Notification.Item(
                "id",
                text,
                Optional.of("a/" + "b".repeat(315)),
                Optional.of(text),
                Optional.of("critical"),
                text,
                Optional.of("https://" + "x".repeat(600)),
                Optional.of(CommandText.approve("a/" + "b".repeat(315), "c".repeat(64))));

        JsonNode body = slack(Collections.nCopies(100, longest));

        assertThat(body.path("blocks"))
                .hasSize(12)
                .allSatisfy(block -> assertThat(block.at("/text/text").asText()).hasSizeLessThanOrEqualTo(3000));
        assertThat(body.path("text").asText()).contains("and 90 more");
    }

    @Test
    void a_title_counts_as_shown_only_if_the_review_has_all_of_it() {
        assertThat(NotificationText.showsUnmasked("  Use a larger\n  instance\n", "Use a larger instance"))
                .isTrue();
        assertThat(NotificationText.showsUnmasked("  Set it to (sensitive)\n", "Set it to swordfish"))
                .isFalse();
    }

    @Test
    void the_approvers_command_is_sent_whole() throws IOException {
        String command = CommandText.approve("agents/more", "3fa1c2d09b04e7aa".repeat(4));
        Notification.Item item = new Notification.Item(
                "id",
                "shop",
                Optional.of("agents/more"),
                Optional.empty(),
                Optional.empty(),
                "Round 1",
                Optional.empty(),
                Optional.of(command));
        assertThat(slack(List.of(item)).path("text").asText()).endsWith("\n```" + command + "```");
    }
}
