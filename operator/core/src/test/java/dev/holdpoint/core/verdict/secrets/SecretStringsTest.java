package dev.holdpoint.core.verdict.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What teams mark as sensitive although everybody may know it, and what nobody may. */
class SecretStringsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "eu-central-1",
                "123456789012",
                "shop-123456789012-logs",
                "123456789012-logs",
                "vpc-0a1b2c3d4e5f67890",
                "arn:aws:iam::123456789012:role/App_Role-X",
                "arn:aws:s3:::shop-logs/*",
                "arn:aws-cn:secretsmanager:cn-north-1:123456789012:secret:db-AbCdEf",
                "/subscriptions/0b1f6471-1bf0-4dda-aec3-cb9272f09590/resourceGroups/Shop",
                "203.0.113.10",
                "10.20.0.0/16",
                "203.0.113.10:5432",
                "2001:db8:12::/48",
                "https://api.example.com",
                "https://9E1A6E0D0B4C8F9E1A6E0D0B4C8F0A1B.gr7.eu-west-1.eks.amazonaws.com",
                "https://sqs.eu-west-1.amazonaws.com/123456789012/orders-dead-letter",
                "jdbc:postgresql://orders-db:5432/orders",
                "http://10.0.0.12:8080/v2.0/notifications/",
            })
    void what_reads_like_a_name_is_for_people_to_say(String text) {
        assertThat(SecretStrings.readsLikeName(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hunter2-Hunter2",
                "AKIAIOSFODNN7EXAMPLE",
                "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY",
                "1234567890123",
                "key-0a1b2c3d4e5f678901234567890abcde",
                "ghp_16C7e42F292c6912E7710c838347Ae178B4a",
                "f47ac10b-58cc-4372-a567-0e02b2c3d479",
                "-----BEGIN PRIVATE KEY-----",
                "arn:aws:iam::123456789012:role/app hunter2-Hunter2",
                "postgres://app:hunter2-Hunter2@db.example.com/orders",
                "https://token@example.com/",
                "https://example.com/hook?token=abc",
                "https://hooks.slack.com/services/T00000000/B00000000/aBcDeFgHiJkLmNoPqRsTuVwX",
                "https://events.example.com/integration/0123456789abcdef0123456789abcdef/enqueue",
                "ss://YWVzLTI1Ni1nY206cGFzc3dvcmQ",
            })
    void what_may_open_a_door_is_a_secret(String text) {
        assertThat(SecretStrings.readsLikeName(text)).isFalse();
    }

    /** Whoever writes a plan chooses how long a text is. */
    @Test
    @Timeout(60)
    void a_long_text_is_read_once() {
        for (String part :
                new String[] {"a", "a-", "0", "-0a1b2c3d4e5f67890", ":", "1.", "a.", "/a", "arn:aws:", "A", "é"}) {
            String many = part.repeat(50_000);
            for (String start :
                    new String[] {"", "a-", "arn:aws:s3:::", "https://", "https://a.b/", "/subscriptions/"}) {
                assertThat(SecretStrings.readsLikeName(start + many + "!")).isFalse();
            }
        }
    }
}
