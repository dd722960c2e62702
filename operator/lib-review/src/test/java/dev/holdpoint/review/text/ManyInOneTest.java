package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.engine.PlanJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Thousands of statements, rules or words in one thing, and thousands of things with one name. Compared each with each, most of
 * these take from minutes to hours; so no test looks at a clock.
 */
@Tag("slow")
@Tag("release")
class ManyInOneTest {
    private static final int STATEMENTS = 10_000;
    private static final int WORDS = 60_000;

    private static final EffectivePolicy TERMS = new EffectivePolicy(
            true, List.of(), EffectivePolicy.MassDestroy.DEFAULT, EffectivePolicy.Permits.NONE, CatalogFiles.load());

    private static String many(int count, IntFunction<String> one) {
        return IntStream.range(0, count).mapToObj(one).collect(Collectors.joining(",", "[", "]"));
    }

    private static String change(String type, String name, String before, String after) {
        return """
                {"address": "%s.%s", "mode": "managed", "type": "%s", "name": "x", "provider_name": "p",
                 "change": {"actions": ["%s"], "before": %s, "after": %s}}""".formatted(type, name, type, before.equals("null") ? "create" : "update", before, after);
    }

    /** What a rule asks or refuses. */
    private static List<String> said(String rule, String... changes) {
        String json = "{\"format_version\": \"1.2\", \"terraform_version\": \"1.11.4\", \"errored\": false,"
                + " \"resource_changes\": [" + String.join(",", changes) + "]}";
        if (!(PlanJson.read(json.getBytes(StandardCharsets.UTF_8)) instanceof PlanReading.Sound(var plan))) {
            throw new AssertionError("not a plan");
        }
        return Checks.judge(CheckInput.of(plan, TERMS)).findings().stream()
                .filter(finding -> finding.rule().equals(rule) && finding.severity() != Severity.NOTE)
                .map(finding -> finding.saw())
                .toList();
    }

    private static String statement(int i, String more) {
        return "{\"Effect\": \"Allow\", \"Action\": \"s3:Put" + i + "\", \"Resource\": \"arn:aws:s3:::a" + i + "\""
                + more + "}";
    }

    private static String policy(String statements) {
        return "{\"policy\": \""
                + new String(JsonStringEncoder.getInstance().quoteAsString("{\"Statement\": " + statements + "}"))
                + "\"}";
    }

    @Test
    void a_policy_that_is_too_long_to_be_compared_is_read_by_people() {
        int many = 5_000;
        assertThat(said(
                        "identity-widened",
                        change(
                                "aws_iam_policy",
                                "a",
                                policy(many(many, i -> statement(i, ""))),
                                policy(many(many, i -> statement(i + many, "")))),
                        change(
                                "aws_iam_policy",
                                "b",
                                policy(many(1, i -> statement(i, ""))),
                                policy(many(1, i -> statement(i, ", \"Sid\": \"the same\""))))))
                .containsExactly("The plan's policies are too large to compare; read this one to see what is new.");
    }

    /** Ten words make a million rights, and twice as many make a billion. */
    @Test
    void few_words_that_make_many_rights_are_read_by_people() {
        String words = many(2_000, i -> "\"a:b" + i + "\"");
        assertThat(said(
                        "identity-widened",
                        change(
                                "aws_iam_policy",
                                "a",
                                "null",
                                policy(
                                        "{\"Effect\": \"Allow\", \"Action\": WORDS, \"Resource\": WORDS, \"Principal\": WORDS}"
                                                .replace("WORDS", words)))))
                .singleElement()
                .asString()
                .startsWith("The plan's policies are too large to compare");
    }

    @Test
    void of_a_long_policy_what_stays_is_no_news_in_whatever_order() {
        String before = policy(many(STATEMENTS, i -> statement(i, "")));
        String after = policy(many(
                STATEMENTS + 1,
                i -> i == 0
                        ? "{\"Effect\": \"Allow\", \"Action\": \"s3:*\", \"Resource\": \"*\"}"
                        : statement(STATEMENTS - i, "")));
        assertThat(said("identity-widened", change("aws_iam_policy", "a", before, after)))
                .containsExactly("It allows `s3:*`.");
    }

    private static String from(int count, int step) {
        return policy("["
                + statement(
                        0,
                        ", \"Condition\": {\"IpAddress\": {\"aws:SourceIp\": "
                                + many(count, i -> "\"10." + ((i * step) >> 8) + "." + ((i * step) & 255) + ".0/24\"")
                                + "}}")
                + "]");
    }

    @Test
    void addresses_of_a_condition_are_compared_as_a_whole() {
        assertThat(said("identity-widened", change("aws_iam_policy", "a", from(50_000, 1), from(25_000, 2))))
                .isEmpty();
        assertThat(said("identity-widened", change("aws_iam_policy", "a", from(50, 2), from(100, 1))))
                .containsExactly("It allows `s3:put0` under weaker conditions than before.");
    }

    private static String rule(int from, int to, String source) {
        return "{\"protocol\": \"tcp\", \"from_port\": " + from + ", \"to_port\": " + to + ", \"cidr_blocks\": [\""
                + source + "\"]}";
    }

    @Test
    void of_a_long_firewall_the_one_new_door_is_told() {
        String before = many(STATEMENTS, i -> rule(1_000 + i, 1_000 + i, "0.0.0.0/0"));
        String after =
                many(STATEMENTS + 1, i -> i == 0 ? rule(22, 22, "0.0.0.0/0") : rule(999 + i, 999 + i, "0.0.0.0/0"));
        assertThat(said(
                        "network-exposure",
                        change(
                                "aws_security_group",
                                "a",
                                "{\"ingress\": " + before + "}",
                                "{\"ingress\": " + after + "}")))
                .containsExactly("Opens tcp port 22 to the whole Internet.");
    }

    @Test
    void a_firewall_that_is_too_long_to_be_compared_is_read_by_people() {
        String rules = many(STATEMENTS, i -> rule(i, 60_000 - i, "34." + (i >> 8) + "." + (i & 255) + ".0/24"));
        assertThat(said("network-exposure", change("aws_security_group", "a", "null", "{\"ingress\": " + rules + "}")))
                .containsExactly(
                        "The plan has too many firewall rules to compare; read this one to see whom it admits.");
    }

    private static String lifecycle(int days) {
        return "{\"lifecycle_rule\": "
                + many(
                        STATEMENTS,
                        i -> "{\"action\": [{\"type\": \"Delete\"}], \"condition\": [{\"age\": " + (i + days)
                                + ", \"matches_prefix\": [\"" + i + "/\"]}]}")
                + "}";
    }

    @Test
    void rules_of_a_bucket_are_found_by_what_they_are_about() {
        assertThat(said("acts-later", change("google_storage_bucket", "a", lifecycle(30), lifecycle(31))))
                .isEmpty();
        assertThat(said("acts-later", change("google_storage_bucket", "a", lifecycle(30), lifecycle(29))))
                .containsExactly(
                        "`lifecycle_rule.action.type` stays `Delete` in a rule that changes, so matching objects are deleted, including those that exist today.");
    }

    /** In each item {@code #} is its number. */
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        google_project_iam_binding | {"role": "roles/owner", "members": [*]} | "group:a#" | "group:b#" | identity-widened | `group:b0` also gets this role
        kubernetes_config_map      | {"x": {"groups": [*]}}                  | "a#"      | "system:masters" | identity-widened | Someone joins a group
        aws_ssm_x                  | {"settings": [{*}]}                     | "k#": 1   | "j#": 1   | content-removed | `settings.0` loses `k0`, `k1`, `k10`,
        aws_x_y                    | {"rules": [*]}                          | {"encryption_enabled": true} | {"encryption_enabled": false} | protection-lowered | `rules.encryption_enabled` changes
        aws_db_parameter_group     | {"parameter": [*]}                      | {"name": "rds.force_ssl", "value": "#"} | {"name": "rds.force_ssl", "value": "b#"} | protection-lowered | `parameter` changes from
        """)
    void a_long_list_takes_time_by_its_length(
            String type, String resource, String old, String now, String rule, String saw) {
        String before = resource.replace("*", items(old));
        String after = resource.replace("*", items(now));
        assertThat(said(rule, change(type, "a", before, after)))
                .anySatisfy(said -> assertThat(said).startsWith(saw));
    }

    private static String items(String one) {
        String all = many(WORDS, i -> one.replace("#", Integer.toString(i)));
        return all.substring(1, all.length() - 1);
    }

    /** With {@code for_each} and in several accounts; what belongs to which is asked for each of them. */
    @Test
    void things_with_one_name_are_known_by_their_places() {
        Stream<String> changes = IntStream.range(0, STATEMENTS)
                .mapToObj(i -> i % 2 == 0
                        ? change("aws_iam_role", "a[" + i + "]", "null", "{\"name\": \"x\"}")
                        : change(
                                "aws_iam_role_policy",
                                "a[" + i + "]",
                                "null",
                                policy(many(1, any -> statement(1, "")))
                                        .replace("{\"policy", "{\"role\": \"x\", \"policy")));
        assertThat(said("identity-widened", changes.toArray(String[]::new))).isEmpty();
    }

    /** Written out above each value it would take gigabytes. */
    @Test
    void a_long_name_may_stand_above_many_others() {
        String name = "n".repeat(40_000);
        String before = "{\"settings\": [{\"" + name + "\": {" + items("\"k#\": true") + "}}]}";
        assertThat(said(
                        "content-removed",
                        change("aws_x_y", "a", before, before.replace("\"k7\": true", "\"j7\": true"))))
                .singleElement()
                .asString()
                .endsWith("…` loses `k7`.");
    }

    /** Texts of {@code Aa} and {@code BB} all have one; in a table without an order each is compared with each. */
    @Test
    void whoever_writes_a_plan_can_give_many_values_one_hash() {
        IntFunction<String> text =
                i -> Integer.toBinaryString(1 << 17 | i).replace("0", "Aa").replace("1", "BB");
        assertThat(text.apply(0)).hasSameHashCodeAs(text.apply(WORDS));
        String before = "{\"list\": " + many(WORDS, i -> "\"" + text.apply(i) + "\"") + ", \"blocks\": "
                + many(STATEMENTS, i -> "{\"a\": \"" + text.apply(i) + "\"}") + "}";
        assertThat(said(
                        "content-removed",
                        change("aws_x_y", "a", before, before.replace(text.apply(7), text.apply(WORDS)))))
                .isEmpty();
    }
}
