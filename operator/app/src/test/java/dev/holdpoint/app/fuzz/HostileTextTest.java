package dev.holdpoint.app.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.review.engine.PlanJson;
import dev.holdpoint.review.text.Corpus;
import dev.holdpoint.review.text.PlanSummary;
import dev.holdpoint.review.text.Review;
import dev.holdpoint.review.text.ReviewModel;
import dev.holdpoint.testing.WorkLimit;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever writes a plan chooses its texts and how many things are in it; nobody waits for the verdict for hours because of that. */
@Tag("slow")
@Tag("release")
@Tag("sampled")
class HostileTextTest {
    private static final int LONG = 60_000;

    /** As many as a plan of ten thousand things is larger than a usual one. */
    private static final int TIMES = Boolean.getBoolean("holdpoint.full") ? 7 : 1;

    /** A longer name of a field makes a plan unreadable. */
    private static final int LONGEST_NAME = 40_000;

    /** With the patterns and searches that they were found with, each took minutes, or more stack than there is. */
    private static final Map<String, String> TEXTS = Map.ofEntries(
            Map.entry("blanks behind a word", "authorization:" + " ".repeat(LONG)),
            Map.entry("blanks behind another", "password = " + " ".repeat(LONG)),
            Map.entry("beginnings of a token", "eyJ".repeat(LONG / 3)),
            Map.entry("a name with many joints", "a" + "-a".repeat(LONG / 2)),
            Map.entry("one character", "a".repeat(LONG)),
            Map.entry("addresses without an end", "://a:".repeat(LONG / 5)),
            Map.entry("the beginning of a key", "-----BEGIN A".repeat(LONG / 12)),
            Map.entry("brackets", "[".repeat(LONG)),
            Map.entry("YAML in YAML", "a:\n" + "- ".repeat(LONG / 2)),
            Map.entry("lines", "- a\n".repeat(LONG / 4)),
            Map.entry("backticks", "`".repeat(LONG)));

    static List<String> texts() {
        return TEXTS.keySet().stream().sorted().toList();
    }

    private static String json(String text) {
        return "\"" + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + "\"";
    }

    private static String change(String type, String name, String before, String after) {
        String actions = before.equals("null") ? "create" : after.equals("null") ? "delete" : "update";
        return """
                {"address": %s, "mode": "managed", "type": "%s", "name": "x", "provider_name": "p",
                 "action_reason": "delete_because_no_resource_config",
                 "change": {"actions": ["%s"], "before": %s, "after": %s, "after_sensitive": {"secret": true}}}""".formatted(json(type + "." + name), type, actions, before, after);
    }

    private static List<Finding> written(List<String> changes) {
        return written(1, changes, "nothing that a plan here has");
    }

    /**
     * @param inputs see {@link WorkLimit#within(int, java.util.concurrent.Callable)}
     * @param secret that must not be in the review
     */
    private static List<Finding> written(int inputs, List<String> changes, String secret) {
        String plan = "{\"format_version\": \"1.2\", \"terraform_version\": \"1.11.4\", \"errored\": false,"
                + " \"resource_changes\": [" + String.join(",", changes) + "]}";
        return WorkLimit.within(inputs, () -> {
            ReviewModel model = Corpus.model(plan.getBytes(StandardCharsets.UTF_8), Optional.empty());
            assertThat(Review.of(model)).hasSizeLessThanOrEqualTo(Review.LIMIT).doesNotContain(secret);
            assertThat(PlanSummary.of(model)).isNotEmpty();
            return model.verdict().findings();
        });
    }

    @ParameterizedTest
    @MethodSource("texts")
    void a_text_takes_time_by_its_length(String which) {
        String text = json(TEXTS.get(which));
        String name = json(TEXTS.get(which).substring(0, LONGEST_NAME));
        written(List.of(
                change("aws_instance", "a", "{\"user_data\": \"a\"}", "{\"user_data\": " + text + "}"),
                change("aws_instance", "b", "{\"tags\": {\"a\": \"b\"}}", "{\"tags\": {" + name + ": \"c\"}}"),
                change("aws_instance", "c[" + text + "]", "{\"ami\": \"a\"}", "{\"ami\": \"b\"}")));
    }

    @ParameterizedTest
    @MethodSource("texts")
    void so_does_a_secret_and_whoever_shows_most_of_it(String which) {
        String text = TEXTS.get(which);
        written(List.of(change(
                "aws_instance",
                "a",
                "{\"tags\": {\"a\": \"b\"}}",
                "{\"secret\": " + json(text) + ", \"tags\": {\"a\": " + json(text.substring(1)) + ", \"b\": "
                        + json(text) + "}}")));
    }

    private static List<String> many(IntFunction<String> change) {
        return IntStream.range(0, 1_500 * TIMES).mapToObj(change).collect(Collectors.toList());
    }

    /** Pairs that belong together: what looks for the other half must not go through all things each time. */
    @ParameterizedTest
    @ValueSource(strings = {"renamed", "protected", "unprotected", "attached", "keyed", "firewall", "secret"})
    void many_things_take_time_by_their_number(String which) {
        List<String> changes = many(i -> switch (which) {
            case "renamed" ->
                i % 2 == 0
                        ? change("aws_db_instance", "a" + i, "{\"identifier\": \"" + i + "\"}", "null")
                        : change("aws_db_instance", "a" + i, "null", "{\"identifier\": \"" + (i - 1) + "\"}");
            case "protected" ->
                i % 2 == 0
                        ? change("aws_s3_bucket", "a" + i, "null", "{\"bucket\": \"" + i + "\"}")
                        : change(
                                "aws_s3_bucket_versioning",
                                "a" + i,
                                "null",
                                "{\"bucket\": \"x" + i
                                        + "\", \"versioning_configuration\": [{\"status\": \"Suspended\"}]}");
            case "unprotected" ->
                i % 2 == 0
                        ? change("aws_s3_bucket", "a" + i, "{\"bucket\": \"" + i + "\"}", "null")
                        : change(
                                "aws_s3_bucket_versioning",
                                "a" + i,
                                "{\"bucket\": \"x" + i
                                        + "\", \"versioning_configuration\": [{\"status\": \"Enabled\"}]}",
                                "null");
            case "attached" ->
                i % 2 == 0
                        ? change("aws_iam_policy", "a" + i, "null", "{\"name\": \"" + i + "\", \"policy\": \"{}\"}")
                        : change(
                                "aws_iam_role_policy_attachment",
                                "a" + i,
                                "null",
                                "{\"role\": \"r\", \"policy_arn\": \"" + i + "\"}");
            case "keyed" ->
                change(
                        "aws_db_instance",
                        "a[\"k" + i + "\"]",
                        "{\"identifier\": \"" + i + "\", \"deletion_protection\": true}",
                        "null");
            default ->
                change(
                        "aws_lambda_function",
                        "a" + i,
                        "{\"environment\": []}",
                        "{\"secret\": \"The-same-beginning-" + i + "\", \"environment\": [{\"variables\": {\"A\":"
                                + " \"The-same-beginning and " + i + "\"}}]}");
        });
        assertThat(written(TIMES, changes, "nothing that a plan here has")).isNotNull();
    }

    /** AWS takes none with so many. */
    @Test
    void a_new_policy_with_thousands_of_statements_takes_time_by_their_number() {
        String policy = IntStream.range(0, 5_000)
                .mapToObj(i -> """
                        {"Effect": "Allow", "Action": "kms:%d", "Resource": "*",
                         "Principal": {"AWS": "arn:aws:iam::111122223333:root"}}""".formatted(i))
                .collect(Collectors.joining(",", "{\"Statement\": [", "]}"));
        written(List.of(change("aws_kms_key", "a", "null", "{\"policy\": " + json(policy) + "}")));
    }

    /** So much that every search through it shows; a review says a few words of it. */
    @Test
    void megabytes_in_one_line_are_read_once_and_shown_by_their_beginning() {
        String secret = "The-one-secret-" + "s".repeat(200);
        String text = "harmless ".repeat(908) + secret + " and so on".repeat(1 << 20);
        written(
                1,
                List.of(change(
                        "aws_instance",
                        "a",
                        "{\"ami\": \"a\"}",
                        "{\"secret\": " + json(secret) + ", \"ami\": " + json(text) + "}")),
                "The-one");
    }

    /** As a field's name, where nobody reads it, as a text, and in what a thing holds. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        {" | 1
        {"a_newer_engine_says": " | 256
        {"format_version": " | 64
        {"resource_changes": [{"change": {"after": {"user_data": " | 64
        """)
    void a_gigabyte_in_one_string_is_an_error_before_all_of_it_is_there(String head, int megabytes) {
        Letters letters = new Letters(1L << 30);
        InputStream plan =
                new SequenceInputStream(new ByteArrayInputStream(head.getBytes(StandardCharsets.UTF_8)), letters);
        assertThat(WorkLimit.within(Math.ceilDiv(megabytes, 64), () -> PlanJson.read(plan)))
                .isInstanceOf(PlanReading.Unreadable.class);
        assertThat(letters.read).isLessThanOrEqualTo((megabytes + 1L) << 20);
    }

    /** One letter many times, and none of them in memory. */
    private static final class Letters extends InputStream {
        private final long all;
        private long read;

        private Letters(long all) {
            this.all = all;
        }

        @Override
        public int read() {
            return read++ < all ? 'a' : -1;
        }

        @Override
        public int read(byte[] to, int at, int most) {
            int count = (int) Math.min(most, all - read);
            Arrays.fill(to, at, at + count, (byte) 'a');
            read += count;
            return count > 0 || most == 0 ? count : -1;
        }
    }

    /** A looks-renamed note for each: the other half is found still. */
    @Test
    void of_many_renamed_things_each_is_told() {
        List<Finding> found = written(List.of(
                change("aws_db_instance", "a", "{\"identifier\": \"x\"}", "null"),
                change("aws_db_instance", "b", "null", "{\"identifier\": \"x\"}"),
                change("aws_db_instance", "c", "{\"identifier\": \"y\"}", "null"),
                change("aws_db_instance", "d", "null", "{\"identifier\": \"z\"}")));
        assertThat(found)
                .filteredOn(one -> one.rule().equals("looks-renamed"))
                .extracting(Finding::address)
                .containsExactly("aws_db_instance.a");
    }
}
