package dev.holdpoint.cli.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.cli.Cli;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstallerNamesTest {
    private static final String ROLE = "arn:aws:sts::123456789012:assumed-role/Admin/";

    private static String printed(String installer, String caller) {
        StringWriter out = new StringWriter();
        InstallerNames.check(List.of(installer), Optional.of(caller))
                .print(new InitContext(new InitOptions(), Cli.terminal(out)));
        return out.toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "botocore-session-1767000000",
                "aws-go-sdk-1767000000123456789",
                "aws-sdk-js-1767000000123",
                "1767000000123456789"
            })
    void a_generated_session_name_cannot_be_the_only_installer(String session) {
        assertThatThrownBy(() -> printed(ROLE + session, "ada"))
                .hasMessageContainingAll(session, "role_session_name", "aws eks update-access-entry");
        assertThat(printed("installer", ROLE + session)).contains(session, "update-access-entry");
    }

    @Test
    void a_stable_session_name_gets_one_warning_with_the_command_on_one_line() {
        assertThat(printed(ROLE + "ada-example.com", ROLE + "ada-example.com"))
                .containsOnlyOnce("aws eks update-access-entry")
                .containsPattern("(?m)^ +role_arn=.*--role-name Admin .*update-access-entry .*$");
        assertThat(printed("ada", "arn:aws:iam::123456789012:user/ada")).isEmpty();
    }
}
