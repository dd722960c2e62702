package dev.holdpoint.controller.unapplied;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A baseline that an apply has replaced does not count again when the base branch loses that apply. */
@Tag("release")
final class LostBaselineTest extends OnBaseBranch {
    @Test
    void a_lost_apply_revives_no_reviewed_commit() {
        String variable = "variable \"token\" { sensitive = true }\n";
        String old =
                shop.push("ada", MAIN_TF, variable + "resource \"terraform_data\" \"leak\" { input = var.token }\n");
        shop.signStack(stack -> withSecret(stack).reviewedCommit = old);
        applyAndLose(variable);
        InfrastructureChange change = world.change(Phase.Pending);

        shop.signStack(stack -> withSecret(stack).reviewedCommit = old);
        assertThat(objections(change).getFirst().remedy()).contains("sign a version without it first");

        shop.signStack(OnBaseBranch::withSecret);
        shop.signStack(stack -> withSecret(stack).reviewedCommit = old);
        assertThat(objections(change)).isEmpty();
    }

    @Test
    void a_lost_apply_revives_no_capability() {
        signBaseline(shop.push(
                "ada",
                MAIN_TF,
                "resource \"terraform_data\" \"run\" {\n provisioner \"local-exec\" { command = \"true\" }\n}\n"));
        applyAndLose(locals(1));
        String head = shop.push("ada", "other/README", "restored\n");
        InfrastructureChange change = world.change(Phase.Pending);
        String commit = world.branch(change);
        assertThat(world.branches().needsPermission(world.context(change), commit))
                .isTrue();

        signBaseline(head);
        assertThat(world.branches().needsPermission(world.context(change), commit))
                .isFalse();
    }

    private void signBaseline(String commit) {
        shop.signStack(stack -> {
            stack.capabilities = new CapabilitiesSpec();
            stack.capabilities.baseline = commit;
        });
    }

    private void applyAndLose(String text) {
        shop.push("ada", MAIN_TF, text);
        shop.recordApply();
        shop.git("ben", "reset", "-q", "--hard", "HEAD^");
        shop.push();
    }
}
