package dev.holdpoint.review.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.scan.ScanFinding;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The credentials are put together at run time, so that no scanner flags this file. */
final class AddedCredentialsTest {
    private static final String RANDOM = "q7Zp2LmX9vB4" + "nR6tY1cK8dW3" + "hF5jS0gA2eU7";
    private static final String TOKEN = "ghp" + "_" + RANDOM;
    private static final String HEADER = "-----BEGIN RSA " + "PRIVATE KEY-----";

    static Stream<String> credentials() {
        return Stream.of(
                TOKEN,
                "glpat" + "-" + RANDOM,
                "sk" + "_live_" + RANDOM,
                "postgres://app:$9" + RANDOM + "@db",
                "postgres://app:(" + RANDOM + "@db",
                "postgres://app:" + RANDOM + "@db/app",
                "postgres://${var.user}:" + RANDOM + "@db",
                HEADER + "\\n" + RANDOM + RANDOM,
                HEADER + "\r\n  " + RANDOM + RANDOM);
    }

    @ParameterizedTest
    @MethodSource("credentials")
    void a_known_format_is_named_by_its_line_and_never_quoted(String value) {
        AddedCredentials added = edit("", "locals {\r\n  a = \"" + value + "\"\r\n}");
        assertThat(added.refusals()).extracting(EditFinding::path).containsExactly("a.tf:2");
        assertThat(added.findings()).extracting(ScanFinding::place).containsExactly("a.tf:2");
        assertThat(added.refusals() + CredentialFormats.masked(value) + added.findings())
                .doesNotContainIgnoringCase(RANDOM.substring(0, 8));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a = \"" + RANDOM + "\"",
                "a = \"postgres://app:${var.password}@db\"",
                "a = format(\"mysql://%s:%s@db\", a, b)",
                "# https://user:password@host",
                "# https://user:$DB_PASS@host or https://user:<word>@host",
                "a = \"sk-production-cluster-01\"",
                "a = \"AKIA" + "IOSFODNN7EXAMPLE\"",
                "a = \"" + HEADER + "\\n${var.key}\"",
                "a = \"oci://app:v1@sha256:12\"",
                "password = var.password",
                "http_tokens = \"required\"",
                "secret = \"orders-api-key\"",
                "kms_secret_key = \"arn:aws:kms:eu-west-1:1:key/1\""
            })
    void randomness_references_and_examples_pass(String line) {
        assertThat(edit("", line).findings()).isEmpty();
        assertThat(CredentialFormats.masked(line)).isEqualTo(line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password = \"%s\"",
                "{\"apiKey\":\"%s\"}",
                "variable \"db_password\" {\n type = string\n default = \"%s\"\n}",
                "{ name = \"API_TOKEN\", value = \"%s\" }"
            })
    void a_name_alone_gives_a_finding_and_no_refusal(String text) {
        AddedCredentials added = edit("", text.replace("%s", "winter-2031"));
        assertThat(added.refusals()).isEmpty();
        assertThat(added.findings()).extracting(ScanFinding::weight).containsExactly(ScanFinding.Weight.NOTE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a = \"%s\" # holdpoint:not-a-secret",
                "# holdpoint:not-a-secret\na = \"%s\"",
                "# holdpoint:not-a-secret\na = <<E\n%s"
            })
    void a_mark_covers_one_line_and_reviewers_see_it(String text) {
        String marked = text.replace("%s", TOKEN);
        assertThat(edit("", marked).refusals()).isEmpty();
        assertThat(edit("", marked).findings().getFirst().saw()).contains("false alarm");
        assertThat(edit("", marked + "\n" + TOKEN).refusals()).hasSize(1);
    }

    @Test
    void reformatting_adds_nothing_but_a_new_key_under_the_old_header_does() {
        String old = "a = \"" + TOKEN + "\"\npassword = \"" + RANDOM + "\"\n" + HEADER + "\n" + RANDOM + RANDOM;
        assertThat(edit(old, old.replace(" = ", "   = ")).findings()).isEmpty();
        assertThat(edit(old, old + "B").refusals())
                .extracting(EditFinding::path)
                .containsExactly("a.tf:3");
    }

    @Test
    void a_renamed_file_is_not_refused() {
        AddedCredentials added = new AddedCredentials(
                List.of("old", "new"),
                path -> file(TOKEN).filter(any -> path.equals("old")),
                path -> file(TOKEN).filter(any -> path.equals("new")));
        assertThat(added.refusals()).isEmpty();
        assertThat(added.findings()).hasSize(1);
    }

    @Test
    void an_aws_key_id_is_refused_only_beside_its_secret() {
        String id = "AKIA" + RANDOM.substring(0, 16).toUpperCase(Locale.ROOT);
        assertThat(edit("", id).refusals()).isEmpty();
        assertThat(edit("", id).findings().getFirst().saw()).contains("key id").doesNotContain(id);
        assertThat(CredentialFormats.masked(id)).doesNotContain(id);
        assertThat(edit("", id + "\nb=" + RANDOM + "/a+b").refusals()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n# ", "\n> ", "\",\n  \"", "\\n\" +\n  \""})
    void a_key_includes_all_its_quoted_or_prefixed_lines(String between) {
        String key = String.join(between, HEADER, "A".repeat(64), RANDOM + RANDOM, "last==", "-----END");
        assertThat(CredentialFormats.masked(key)).doesNotContain(RANDOM, "last");
        assertThat(edit(key, key.replace("q7", "r8")).refusals()).hasSize(1);
    }

    @Test
    void marked_lines_do_not_crowd_out_a_credential() {
        String marked = (TOKEN + " # holdpoint:not-a-secret\n").repeat(25);
        assertThat(edit("", marked + (TOKEN + " ").repeat(25) + "\n" + TOKEN).findings())
                .extracting(ScanFinding::place)
                .startsWith("a.tf:26", "a.tf:27");
    }

    @Test
    void a_megabyte_of_assignments_on_one_line_is_read() {
        assertThat(edit("", "aaa=".repeat(250_000) + " x").findings()).isEmpty();
    }

    private static AddedCredentials edit(String before, String after) {
        return new AddedCredentials(List.of("a.tf"), path -> file(before), path -> file(after));
    }

    private static Optional<byte[]> file(String text) {
        return Optional.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
