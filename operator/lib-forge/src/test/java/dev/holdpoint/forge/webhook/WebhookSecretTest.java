package dev.holdpoint.forge.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ForgeType;
import dev.holdpoint.ports.Stalled;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WebhookSecretTest {
    // The example in GitHub's "Validating webhook deliveries".
    static final String SECRET = "It's a Secret to Everybody";
    static final String BODY = "Hello, World!";
    static final String HEX = "757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17";

    // The test vector of the Standard Webhooks libraries.
    private static final String SIGNING_TOKEN = "whsec_" + "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final String SIGNED_BODY = "{\"test\": 2432232314}";
    private static final String SIGNATURE = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";

    private static boolean accepts(ForgeType forge, String secret, Map<String, String> headers, String body) {
        return new WebhookSecret(forge, secret).accepts(name -> headers.getOrDefault(name, ""), body.getBytes(UTF_8));
    }

    @Test
    void github_needs_the_signature_of_exactly_this_body() {
        Map<String, String> signed = Map.of("X-Hub-Signature-256", "sha256=" + HEX);

        assertThat(accepts(ForgeType.GitHub, SECRET, signed, BODY)).isTrue();
        assertThat(accepts(ForgeType.GitHub, SECRET, signed, BODY + "\n")).isFalse();
        assertThat(accepts(ForgeType.GitHub, "another", signed, BODY)).isFalse();
        assertThat(accepts(ForgeType.GitHub, SECRET, Map.of("X-Hub-Signature-256", "sha256="), BODY))
                .isFalse();
    }

    @Test
    void gitlab_needs_the_whole_token() {
        assertThat(accepts(ForgeType.GitLab, SECRET, Map.of("X-Gitlab-Token", SECRET), BODY))
                .isTrue();
        assertThat(accepts(ForgeType.GitLab, SECRET, Map.of("X-Gitlab-Token", "It's"), BODY))
                .isFalse();
        assertThat(accepts(ForgeType.GitLab, SECRET, Map.of("X-Gitlab-Token", SECRET + "!"), BODY))
                .isFalse();
    }

    @Test
    void a_gitlab_signing_token_needs_one_signature_over_id_time_and_body() {
        assertThat(acceptsSigned("1614265330", SIGNATURE, SIGNED_BODY)).isTrue();
        assertThat(acceptsSigned("1614265330", "v1,b2xk " + SIGNATURE, SIGNED_BODY))
                .isTrue();
        assertThat(acceptsSigned("1614265331", SIGNATURE, SIGNED_BODY)).isFalse();
        assertThat(acceptsSigned("1614265330", SIGNATURE, "{}")).isFalse();
        assertThat(accepts(ForgeType.GitLab, SIGNING_TOKEN, Map.of("X-Gitlab-Token", SIGNING_TOKEN), BODY))
                .isFalse();
    }

    private static boolean acceptsSigned(String time, String signature, String body) {
        return accepts(
                ForgeType.GitLab,
                SIGNING_TOKEN,
                Map.of(
                        "webhook-id",
                        "msg_p5jXN8AQM9LWM0D4loKWxJek",
                        "webhook-timestamp",
                        time,
                        "webhook-signature",
                        signature),
                body);
    }

    @Test
    void the_settings_choose_the_scheme_and_the_headers_do_not() {
        Map<String, String> gitea = Map.of("X-Gitea-Signature", HEX);
        Map<ForgeType, Map<String, String>> proofs = Map.of(
                ForgeType.Gitea,
                gitea,
                ForgeType.Forgejo,
                gitea,
                ForgeType.GitHub,
                Map.of("X-Hub-Signature-256", "sha256=" + HEX),
                ForgeType.GitLab,
                Map.of("X-Gitlab-Token", SECRET));

        for (ForgeType forge : ForgeType.values()) {
            assertThat(accepts(forge, SECRET, Map.of(), BODY))
                    .as("%s without a header", forge)
                    .isFalse();
            proofs.forEach((sender, headers) -> assertThat(accepts(forge, SECRET, headers, BODY))
                    .as("%s with the header of %s", forge, sender)
                    .isEqualTo(headers.equals(proofs.get(forge))));
        }
    }

    @Test
    void an_unusable_secret_is_refused_without_being_shown() {
        assertThatThrownBy(() -> new WebhookSecret(ForgeType.GitLab, ""))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("is empty");
        assertThatThrownBy(() -> new WebhookSecret(ForgeType.GitLab, "whsec_not base64!"))
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("signing token")
                .hasMessageNotContaining("base64!");
    }
}
