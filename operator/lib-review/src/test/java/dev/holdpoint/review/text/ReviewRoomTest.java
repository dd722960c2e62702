package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A page has an end. What it says of ordinary updates is cut before the name of anything dangerous. */
class ReviewRoomTest {
    private static final Subject SUBJECT =
            new Subject("agents", "tidy", 1, "Tidy up", "Old things. ".repeat(800), "bot", "holdpoint/agents/tidy");

    private static final String GOES = "{\"actions\": [\"delete\"], \"before\": {}, \"after\": null}";
    private static final String OPENS =
            "{\"actions\": [\"create\"], \"before\": null, \"after\": {\"type\": \"ingress\", \"protocol\": \"tcp\","
                    + " \"from_port\": 22, \"to_port\": 22, \"cidr_blocks\": [\"0.0.0.0/0\"]}}";

    private static Stream<String> resources(int count, String type, String name, String change) {
        return IntStream.range(0, count)
                .mapToObj(i -> """
                        {"address": "%1$s.%2$s-%3$d", "mode": "managed", "type": "%1$s", "name": "%2$s-%3$d",
                         "provider_name": "p", "change": %4$s}""".formatted(type, name, i, change.replace("INDEX", Integer.toString(i))));
    }

    private static String review(Stream<String> resources) {
        String plan =
                "{\"format_version\": \"1.2\", \"terraform_version\": \"1.11.4\", \"errored\": false, \"resource_changes\": ["
                        + resources.collect(Collectors.joining(", ")) + "]}";
        return Review.of(Corpus.model(plan.getBytes(StandardCharsets.UTF_8), Optional.of(SUBJECT)));
    }

    @Test
    void everything_that_goes_and_every_port_that_opens_is_named_before_any_update_is() {
        String review = review(Stream.of(
                        resources(200, "aws_db_instance", "gone", GOES),
                        resources(100, "aws_security_group_rule", "open", OPENS),
                        resources(
                                500,
                                "aws_instance",
                                "tagged",
                                "{\"actions\": [\"update\"], \"before\": {\"tags\": {\"a\": \"b\"}},"
                                        + " \"after\": {\"tags\": {\"a\": \"cINDEX\"}}}"))
                .flatMap(all -> all));

        assertThat(review.length()).isLessThanOrEqualTo(Review.LIMIT);
        String dangerous = review.substring(0, review.indexOf("### Changes"));
        assertThat(dangerous)
                .contains(IntStream.range(0, 200)
                        .mapToObj(i -> "`aws_db_instance.gone-" + i + "`")
                        .toList())
                .contains(IntStream.range(0, 100)
                        .mapToObj(i -> "`aws_security_group_rule.open-" + i + "`")
                        .toList());
        assertThat(review).contains("of 800 resources shown**");
    }

    /** Each kind of danger more than a page of it, and a claim as long as it may be. */
    @Test
    void no_plan_is_worse_than_a_page_holds() {
        String review = review(Stream.of(
                        resources(600, "aws_db_instance", "gone", GOES),
                        resources(600, "aws_security_group_rule", "open", OPENS),
                        resources(
                                600,
                                "aws_dynamodb_table",
                                "unlocked",
                                "{\"actions\": [\"update\"], \"before\": {\"deletion_protection_enabled\": true},"
                                        + " \"after\": {\"deletion_protection_enabled\": false}}"),
                        resources(
                                600,
                                "aws_lambda_function",
                                "poorer",
                                "{\"actions\": [\"update\"], \"before\": {\"environment\": [{\"variables\": {\"A\": \"1\","
                                        + " \"B\": \"2\"}}]}, \"after\": {\"environment\": [{\"variables\": {\"A\": \"1\"}}]}}"))
                .flatMap(all -> all));

        assertThat(review.length()).isLessThanOrEqualTo(Review.LIMIT);
        assertThat(review)
                .contains(
                        "`aws_db_instance.gone-0`",
                        "`aws_security_group_rule.open-0`",
                        "`aws_dynamodb_table.unlocked-0`",
                        "`aws_lambda_function.poorer-0`",
                        "What the requester says");
    }

    /** More than any page holds: then it says how many, and how to approve still stands at the end. */
    @Test
    void thousands_of_things_leave_room_for_what_must_follow() {
        String review = review(
                resources(
                        3_000,
                        "aws_route53_record",
                        "a-name-as-long-as-people-like-them",
                        "{\"actions\": [\"update\"], \"before\": {\"records\": [\"192.0.2.1\"]}, \"after\": {\"records\": [\"203.0.113.9\"]}}"));

        assertThat(review.length()).isLessThanOrEqualTo(Review.LIMIT);
        assertThat(review).contains("of 3000 ", "### How to approve", "What the requester says");
    }

    @Test
    void no_room_stays_free_while_something_that_goes_is_not_named() {
        assertThat(review(resources(850, "aws_db_instance", "gone", GOES)))
                .contains(IntStream.range(0, 850)
                        .mapToObj(i -> "`aws_db_instance.gone-" + i + "`")
                        .toList());
    }
}
