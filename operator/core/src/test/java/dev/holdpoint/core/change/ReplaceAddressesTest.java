package dev.holdpoint.core.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.digest.Sha256;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplaceAddressesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "aws_instance.web",
                "aws_instance.web-1[0]",
                "aws_instance.größe[12]",
                "aws_instance.data",
                "module.app.aws_instance.web[\"blue\"]",
                "module.app[\"a.b\"].module.data[3].aws_instance.web[\"\"]",
                "aws_route.r[\"10.0.0.0/8 * ] \\\" \\\\ \\n $x $${y} %%{z} 100% 日本\"]"
            })
    void accepts_addresses_as_a_plan_prints_them(String address) {
        assertThat(ReplaceAddresses.findings(List.of(address))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                 | not a resource address
            web                                | not a resource address
            -destroy                           | not a resource address
            'aws_instance.web -destroy'        | not a resource address
            ' aws_instance.web'                | not a resource address
            aws_instance.web.id                | not a resource address
            aws_instance.web[01]               | not a resource address
            aws_instance.web[0][1]             | not a resource address
            aws_instance.web["a                | not a resource address
            aws_instance.web["${var.x}"]       | not a resource address
            aws_instance.a,aws_instance.b      | not a resource address
            aws_instance.web[blue]             | needs double quotes
            aws_instance.web[*]                | wildcards
            aws_instance.*                     | wildcards
            module.app                         | a module
            module.app[0].module.db            | a module
            data.aws_ami.base                  | not a managed resource
            module.app.data.aws_ami.base       | not a managed resource
            """)
    void says_why_a_text_is_not_an_address(String address, String why) {
        assertThat(ReplaceAddresses.findings(List.of(address))).singleElement().satisfies(finding -> {
            assertThat(finding.path()).isEqualTo(address);
            assertThat(finding.saw()).contains(why);
        });
    }

    @Test
    void refuses_control_characters_and_shows_them_escaped() {
        assertThat(ReplaceAddresses.findings(List.of("a.b[\"x\ny\"]", "a.b[\"\0\"]", "a.b\n")))
                .extracting(EditFinding::path)
                .containsExactly("a.b\\u{a}", "a.b[\"\\u{0}\"]", "a.b[\"x\\u{a}y\"]");
    }

    @Test
    void the_digest_changes_only_with_the_set_of_addresses() {
        Sha256 others = Sha256.of(new byte[0]);

        assertThat(ReplaceAddresses.digest(others, null)).isEqualTo(others);
        assertThat(ReplaceAddresses.digest(others, List.of())).isEqualTo(others);
        assertThat(ReplaceAddresses.digest(others, List.of("a.b", "a.c")))
                .isEqualTo(ReplaceAddresses.digest(others, List.of("a.c", "a.b", "a.c")))
                .isNotEqualTo(ReplaceAddresses.digest(others, List.of("a.b")))
                .isNotEqualTo(others);
    }
}
