package dev.holdpoint.controller.unapplied;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.scan.ScanFinding;
import org.junit.jupiter.api.Test;

/** Credentials that reach the base branch without a change. */
final class PushedCredentialTest extends OnBaseBranch {
    @Test
    void an_unapplied_commit_is_searched_within_the_stack() {
        shop.push("ada", MAIN_TF, locals(1));
        shop.recordApply();
        String leak = "# ghp" + "_" + "q7Zp2LmX9vB4".repeat(3) + "\n";
        shop.push("ada", "shop/pushed.tf", leak);
        shop.push("ada", "other/pushed.tf", leak);
        InfrastructureChange change = world.change(Phase.Pending);
        world.branch(change);
        assertThat(world.branches()
                        .of(world.context(change))
                        .standing()
                        .orElseThrow()
                        .credentials())
                .extracting(ScanFinding::place)
                .containsExactly("shop/pushed.tf:1");
    }
}
