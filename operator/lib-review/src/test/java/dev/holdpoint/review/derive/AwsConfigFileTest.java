package dev.holdpoint.review.derive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunVariables;
import java.util.List;
import org.junit.jupiter.api.Test;

class AwsConfigFileTest {
    private final StackSpec stack = new StackSpec();
    private final AwsProfile profile = new AwsProfile();

    AwsConfigFileTest() {
        profile.name = "shop";
        profile.planRole = "arn:aws:iam::123456789012:role/plan";
        profile.applyRole = "arn:aws:iam::123456789012:role/apply";
        stack.cloud = new CloudSpec();
        stack.cloud.tokenAudience = "sts.amazonaws.com";
        stack.cloud.awsProfiles = List.of(profile);
    }

    private String text(RunKind kind) {
        return CloudEnvironment.of("shop", kind, stack).get(RunVariables.AWS_CONFIG);
    }

    @Test
    void each_phase_gets_only_its_own_role() {
        assertThat(text(RunKind.PLAN))
                .contains("[profile shop]\n", profile.planRole)
                .doesNotContain(profile.applyRole);
        assertThat(text(RunKind.APPLY)).contains(profile.applyRole).doesNotContain(profile.planRole);
        assertThat(text(RunKind.RENDER)).isNull();
    }

    @Test
    void profiles_that_cannot_work_are_refused() {
        stack.cloud.awsProfiles = List.of(profile, profile);
        assertThatThrownBy(() -> text(RunKind.PLAN)).hasMessageContaining("lists shop twice");
        profile.region = "eu-west-1\noutput = json";
        assertThatThrownBy(() -> text(RunKind.PLAN)).hasMessageContaining("invalid region");
        stack.cloud.tokenAudience = null;
        assertThatThrownBy(() -> text(RunKind.PLAN)).hasMessageContaining("tokenAudience");
    }
}
