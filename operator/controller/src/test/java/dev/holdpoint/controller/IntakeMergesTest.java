package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.ApprovalStatus;
import dev.holdpoint.api.BranchStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ModuleAccess;
import dev.holdpoint.reconcile.edits.IntakeEdits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody deletes the branch of a change while its plan is applied, and the operator is started again without its copy. */
class IntakeMergesTest {
    @TempDir
    Path folder;

    private ShopWorld world;
    private InfrastructureChange change;
    private String commit;

    @BeforeEach
    void apply() {
        world = new ShopWorld(folder);
        change = world.change(Phase.Applied);
        commit = world.branch(change);
        change.getStatus().branch = new BranchStatus();
        change.getStatus().branch.changeCommit = commit;
        change.getStatus().branch.base =
                world.git.atServer("rev-parse", "refs/heads/main").strip();
        change.getStatus().plan = new PlanStatus();
        change.getStatus().plan.digest = "0".repeat(64);
        change.getStatus().approval = new ApprovalStatus();
        change.getStatus().approval.order = 1L;
        change.getStatus().approval.approvers = List.of("ada");
        world.git.atServer("branch", "-D", "holdpoint/agents/more-memory");
        world.git.atServer("gc", "-q", "--prune=now");
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** What a controller does that has just been started. */
    private MergeOfChange.Merging merged() {
        ChangeContext there = world.context(change);
        try (JGitRepository fresh = world.git.repository()) {
            ChangeContext context = new ChangeContext(
                    change,
                    there.settings(),
                    fresh,
                    fresh.fetch(),
                    there.ledger(),
                    there.history(),
                    there.state(),
                    ModuleAccess.NONE,
                    there.lookups());
            return new IntakeMerges(new IntakeEdits(), world.shop.key("ada"), ShopWorld.CLOCK).merge(context);
        }
    }

    @Test
    void its_edits_are_made_again_and_merged() {
        assertThat(merged())
                .isInstanceOfSatisfying(
                        MergeOfChange.Merging.Draft.class,
                        draft -> assertThat(draft.commit().parents()).contains(commit));
    }

    @Test
    void whoever_has_them_is_asked_when_they_cannot_be_made_again() {
        change.getSpec().source.files.getFirst().content = "locals { more = 2 }\n";
        assertThatThrownBy(this::merged)
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("git push origin " + commit + ":refs/heads/holdpoint/agents/more-memory");
    }
}
