package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A condition of a policy may stay and ask for less. */
class ConditionRulesTest {
    private static List<String> asked(String effect, String operator, String key, String before, String after) {
        String json = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "aws_sqs_queue_policy.x", "mode": "managed", "type": "aws_sqs_queue_policy", "name": "x",
                  "change": {"actions": ["update"], "before": {"policy": "B"}, "after": {"policy": "A"}}}]}""".replace("\"B\"", policy(effect, operator, key, before))
                .replace("\"A\"", policy(effect, operator, key, after));
        return Corpus.model(json.getBytes(StandardCharsets.UTF_8), Optional.empty()).verdict().findings().stream()
                .filter(finding -> finding.rule().equals("identity-widened"))
                .map(finding -> finding.rule() + ": " + finding.saw())
                .toList();
    }

    private static String policy(String effect, String operator, String key, String values) {
        String text = """
                {"Statement": {"Effect": "%s", "Principal": {"Service": "sns.amazonaws.com"}, "Action": "sqs:SendMessage",
                 "Resource": "arn:aws:sqs:eu-west-1:1:q", "Condition": {"%s": {"%s": %s}}}}""".formatted(effect, operator, key, values);
        return "\"" + text.replace("\"", "\\\"").replace("\n", "") + "\"";
    }

    @ParameterizedTest(name = "{0} {2} to {3}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        StringEquals | aws:SourceAccount | ["1"] | ["1", "2"]
        StringEquals | aws:SourceAccount | "1" | "2"
        StringNotEquals | aws:SourceAccount | ["1", "2"] | ["1"]
        StringLike | aws:PrincipalArn | "arn:aws:iam::1:role/ci-*" | "arn:aws:iam::1:role/c*"
        ArnLike | aws:SourceArn | "arn:aws:sns:a:1:t" | "arn:aws:sns:a:1:t?"
        Bool | aws:MultiFactorAuthPresent | "true" | "false"
        Bool | kms:BypassPolicyLockoutSafetyCheck | "false" | "true"
        IpAddress | aws:SourceIp | "203.0.113.0/24" | "203.0.0.0/16"
        IpAddress | aws:SourceIp | "203.0.113.0/24" | ["203.0.113.0/24", "198.51.100.7/32"]
        NotIpAddress | aws:SourceIp | "203.0.0.0/16" | "203.0.113.0/24"
        NumericLessThan | aws:MultiFactorAuthAge | "3600" | "7200"
        """)
    void one_that_lets_more_in_is_weaker(String operator, String key, String before, String after) {
        assertThat(asked("Allow", operator, key, before, after))
                .containsExactly("identity-widened: It allows `sqs:sendmessage` under weaker conditions than before.");
    }

    @ParameterizedTest(name = "{0} {2} to {3}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        StringEquals | aws:SourceAccount | ["1", "2"] | ["2"]
        StringEquals | aws:SourceAccount | ["1", "2"] | ["2", "1"]
        StringNotEquals | aws:SourceAccount | ["1"] | ["1", "2"]
        StringLike | aws:PrincipalArn | "arn:aws:iam::1:role/c*" | ["arn:aws:iam::1:role/ci-*", "arn:aws:iam::1:role/cd"]
        Bool | aws:MultiFactorAuthPresent | "false" | "true"
        IpAddress | aws:SourceIp | "203.0.0.0/16" | ["203.0.113.0/24", "203.0.7.1"]
        IpAddress | aws:SourceIp | ["203.0.113.0/25", "203.0.113.128/25"] | "203.0.113.0/24"
        NotIpAddress | aws:SourceIp | "203.0.113.0/24" | "203.0.0.0/16"
        NumericLessThan | aws:MultiFactorAuthAge | "3600" | "900"
        """)
    void one_that_provably_lets_no_more_in_is_not(String operator, String key, String before, String after) {
        assertThat(asked("Allow", operator, key, before, after)).isEmpty();
    }

    /** What denies must deny as much as before. */
    @ParameterizedTest(name = "{0} {2} to {3}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        StringEquals | aws:SourceAccount | ["1", "2"] | ["1"] | 1
        StringEquals | aws:SourceAccount | ["1"] | ["1", "2"] | 0
        StringNotEquals | aws:SourceAccount | ["1"] | ["1", "2"] | 1
        NotIpAddress | aws:SourceIp | "203.0.113.0/24" | "203.0.0.0/16" | 1
        NotIpAddress | aws:SourceIp | "203.0.0.0/16" | "203.0.113.0/24" | 0
        Bool | aws:SecureTransport | "false" | "true" | 1
        Bool | aws:SecureTransport | "true" | "false" | 1
        """)
    void a_denial_with_another_condition_is_weaker_where_it_denies_less(
            String operator, String key, String before, String after, int findings) {
        assertThat(asked("Deny", operator, key, before, after)).hasSize(findings);
    }
}
