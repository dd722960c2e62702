package dev.holdpoint.cli.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterCheckTest {
    private static final String ROLE = "arn:aws:sts::123456789012:assumed-role/";

    @Test
    void a_new_session_of_the_installers_role_is_told_the_pinned_session_name() {
        List<String> installers = List.of("ben", ROLE + "Admin/botocore-session-1767000000");

        assertThat(ClusterCheck.howToBeInstaller(ROLE + "Admin/botocore-session-1767009999", installers))
                .contains("role_session_name = botocore-session-1767000000");
        assertThat(ClusterCheck.howToBeInstaller(ROLE + "Reader/ada", installers))
                .startsWith("use their credentials");
    }
}
