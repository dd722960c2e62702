package dev.holdpoint.aws.copies;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated
final class BucketLoginTest {
    @AfterEach
    void forgetTheFiles() {
        System.clearProperty("aws.configFile");
        System.clearProperty("aws.sharedCredentialsFile");
    }

    /** Nobody has signed in to this session, so the SDK gets as far as its token cache and calls no server. */
    @ParameterizedTest
    @ValueSource(strings = {"session", "legacy"})
    void an_sso_profile_is_understood_and_asks_for_a_login(String profile, @TempDir Path folder) throws IOException {
        Path config = Files.writeString(folder.resolve("config"), """
                [profile session]
                sso_session = holdpoint-test
                sso_account_id = 123456789012
                sso_role_name = Recovery

                [sso-session holdpoint-test]
                sso_region = eu-central-1
                sso_start_url = https://holdpoint.invalid/start

                [profile legacy]
                sso_region = eu-central-1
                sso_start_url = https://holdpoint.invalid/start
                sso_account_id = 123456789012
                sso_role_name = Recovery
                """);
        System.setProperty("aws.configFile", config.toString());
        System.setProperty("aws.sharedCredentialsFile", folder.resolve("none").toString());

        assertThatThrownBy(BucketLogin.fromEnvironment(Map.of("AWS_PROFILE", profile), "none")
                        .provider()::resolveCredentials)
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("AWS profile " + profile, "SSO session", "has expired", "run `aws sso login`");
    }

    @Test
    void a_config_file_that_the_sdk_cannot_parse_is_named(@TempDir Path folder) throws IOException {
        Path config = Files.writeString(folder.resolve("config"), "   [profile emergency]\n   region = eu-central-1\n");
        System.setProperty("aws.configFile", config.toString());
        System.setProperty("aws.sharedCredentialsFile", folder.resolve("none").toString());
        StateCopiesSpec copies = new StateCopiesSpec();
        copies.region = "eu-central-1";

        assertThatThrownBy(() -> BucketClient.of(copies, BucketLogin.keys("id", "secret")))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll(config.toString(), "line 1", "indented");
    }
}
