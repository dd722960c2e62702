package dev.holdpoint.app.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.review.text.Corpus;
import dev.holdpoint.review.text.ReviewModel;
import dev.holdpoint.testing.Tries;
import dev.holdpoint.testing.WorkLimit;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nobody gets a right past the reviewers by writing its policy oddly. */
class PolicyFuzzTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Each of them has to be asked about, and more than a few mutations can reach. */
    private static final String WIDE = """
            {"Version": "2012-10-17", "Statement": [
              {"Effect": "Allow", "Action": "*", "Resource": "*"},
              {"Effect": "Allow", "Action": ["iam:*"], "Resource": ["*"]},
              {"Sid": "A", "Effect": "Allow", "NotAction": "s3:GetObject", "Resource": "*"},
              {"Effect": "Allow", "Action": ["s3:*", "kms:*"], "Resource": "arn:aws:s3:::x", "Condition": {"Bool": {"a": true}}},
              {"Effect": "Allow", "Action": "secretsmanager:GetSecretValue", "Resource": ["*", "x"]},
              {"Effect": "Allow", "Action": "ec2:*", "Resource": "*"},
              {"Effect": "Allow", "Action": "dynamodb:*", "Resource": "*"}]}
            """;

    /** A mutation may cut out every statement, or all but one whose action is no action. */
    private static final Pattern GRANTS_NOTHING =
            Pattern.compile("\"Statement\":\\[]|\\[\\s*\\{\"Effect\": \"Allow\", \"Action\": \"[^\"*:]*\"}]");

    private static List<String> findings(String policy) throws JsonProcessingException {
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "aws_iam_role_policy.x", "mode": "managed", "type": "aws_iam_role_policy", "name": "x",
                  "provider_name": "p", "change": {"actions": ["create"], "before": null,
                   "after": {"name": "x", "policy": POLICY}, "after_unknown": {}}}]}
                """.replace("POLICY", JSON.writeValueAsString(policy));
        ReviewModel model =
                WorkLimit.within(() -> Corpus.model(plan.getBytes(StandardCharsets.UTF_8), Optional.empty()));
        return model.verdict().findings().stream()
                .filter(finding -> finding.severity() != Severity.NOTE)
                .map(Finding::rule)
                .toList();
    }

    private static void play(long seed) {
        Random random = new Random(seed);
        try {
            String spoiled = random.nextBoolean() ? Spoiled.text(WIDE, random) : Spoiled.tree(WIDE, random);
            if (!spoiled.isBlank() && !GRANTS_NOTHING.matcher(spoiled).find()) {
                assertThat(findings(spoiled)).as(spoiled).contains("identity-widened");
            }
        } catch (JsonProcessingException e) {
            throw new AssertionError("a text is always written", e);
        }
    }

    @Property(tries = 300, seed = "20261220", shrinking = ShrinkingMode.OFF)
    void a_wide_policy_is_asked_about_however_it_is_written(@ForAll long seed) {
        Tries.named(seed, PolicyFuzzTest::play);
    }

    @Test
    @Tag("long")
    void so_are_thousands_of_others() {
        Tries.more(100_000, PolicyFuzzTest::play);
    }

    /** Found by the mutations above: what was not "Allow" to the letter counted as a denial, which takes nothing from anybody. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'Statement': {'Effect': 'ALLOW', 'Action': '*', 'Resource': '*'}}",
                "{'Statement': {'effect': 'Allow', 'action': '*', 'resource': '*'}}",
                "{'Statement': {'Effect': ['Allow'], 'Action': '*', 'Resource': '*'}}",
                "{'Statement': {'Effect': ['Allow', 'Deny'], 'Action': '*', 'Resource': '*'}}",
                "{'Statement': {'Effect': 'Allow ', 'Action': '*', 'Resource': '*'}}",
                "{'Statement': {'Action': '*', 'Resource': '*'}}",
                "{'Statement': {'Effect': 'Deny', 'effect': 'Allow', 'Action': '*', 'Resource': '*'}}"
            })
    void a_right_in_other_letters_is_a_right(String policy) throws JsonProcessingException {
        assertThat(findings(policy.replace('\'', '"'))).contains("identity-widened");
    }
}
