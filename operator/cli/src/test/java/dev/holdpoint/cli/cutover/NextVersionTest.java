package dev.holdpoint.cli.cutover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.testing.Shop;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A stack runs in one account, and is handed back with its state in another. */
final class NextVersionTest {
    private static final String STATES = "arn:aws:iam::333333333333:role/";

    private static String profileOfPlans(String... inStatesAccount) {
        StackSpec spec = Mappers.JSON.convertValue(
                Map.of(
                        "version",
                        2,
                        "cloud",
                        Map.of(
                                "plan",
                                List.of(Map.of("name", "AWS_ROLE_ARN", "value", "arn:aws:iam::111111111111:role/plan")),
                                "awsProfiles",
                                Stream.of(inStatesAccount)
                                        .map(name -> Map.of("name", name, "planRole", STATES + "plan"))
                                        .toList())),
                StackSpec.class);
        spec.backend = Shop.backend(Map.of("bucket", "states", "key", "web", "region", "eu-west-1"));
        spec.backend.role = STATES + "holdpoint-backend";
        InfrastructureStack stack = new InfrastructureStack();
        stack.setSpec(spec);
        StackSpec next =
                NextVersion.observing(stack, S3Backend.of(spec).orElseThrow()).getSpec();
        return StateBackend.of(next).orElseThrow().readBy(next).config().get("profile");
    }

    @Test
    void plans_read_the_state_through_a_profile_of_its_account_again() {
        assertThat(profileOfPlans("shared")).isEqualTo("shared");
        assertThat(profileOfPlans("shared", "state:states")).isEqualTo("state:states");
        assertThat(profileOfPlans("state:other-bucket")).isNull();
    }
}
