package dev.holdpoint.cli.folder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Mappers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Two stacks apply as one role of the team. */
class TeamRolesTest {
    private static final String ROLE = "arn:aws:iam::222222222222:role/ci/builder";

    private final TeamRoles roles = new TeamRoles(Map.of("web", stack("web"), "mail", stack("mail")));

    private static StackSpec stack(String name) {
        return Mappers.JSON.convertValue(
                Map.of(
                        "cloud",
                        Map.of(
                                "tokenAudience",
                                "sts.amazonaws.com",
                                "awsProfiles",
                                List.of(Map.of("name", ROLE, "planRole", ROLE + "-plan", "applyRole", ROLE))),
                        "backend",
                        Map.of(
                                "config",
                                List.of(
                                        Map.of("name", "bucket", "value", "states"),
                                        Map.of("name", "key", "value", name),
                                        Map.of("name", "region", "value", "eu-west-1")))),
                StackSpec.class);
    }

    @Test
    void a_later_cutover_keeps_the_earlier_stack_in_the_trust_statement() {
        assertThat(String.join("\n", roles.trust(List.of("web"), Optional.of("https://oidc.example"))))
                .contains("It replaces the earlier one", "holdpoint-runs-apply:mail", "holdpoint-runs-apply:web")
                .doesNotContain("runs-plan", "https://");
    }

    @Test
    void handing_one_stack_back_keeps_the_trust_and_the_denial_of_the_other() {
        assertThat(String.join("\n", roles.removal(List.of("web"))))
                .contains("holdpoint-runs-apply:web from", "put-role-policy --role-name builder ", ":::states/mail")
                .doesNotContain("apply:mail", ":::states/web", "delete-role-policy");
    }

    @Test
    void handing_both_back_removes_everything() {
        assertThat(String.join("\n", roles.removal(List.of("web", "mail"))))
                .contains("Remove the statement", "delete-role-policy --role-name builder ")
                .doesNotContain("put-role-policy");
    }
}
