package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.core.flow.AttestSnapshot;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.round.RenderCache;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.round.RoundReader;
import dev.holdpoint.reconcile.runs.RunReports;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ledger says where the edits of a change reached the base branch, however far that went on before it was recorded. */
@Tag("slow")
@Tag("release")
class MergedAsTest {
    private static final String BRANCH = "origin/holdpoint/agents/more-memory";

    @TempDir
    private Path folder;

    private ShopWorld world;
    private InfrastructureChange change;

    /** An approved change that is applied; people work on the base branch. */
    @BeforeEach
    void applied() {
        world = new ShopWorld(folder);
        change = world.change(Phase.Applied);
        change.getStatus().plan = new PlanStatus();
        world.shop.changeCommit = world.branch(change);
        world.git.append(
                world.shop.vote("ada", "approve", 1),
                world.shop.approved(1, 7, "ada"),
                new PodIntended(new PlanApproved.Place(Shop.STACK, 7), "pod-1"));
        change.getStatus().plan.digest = world.shop.template(1).pins().plan().hex();
        world.plan(change, "plan");
        git("git fetch -q && git config user.name x && git config user.email x@x");
        goesOn();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private String git(String script) {
        return Processes.must(world.clone, "sh", "-ec", script).strip();
    }

    private void goesOn() {
        git("echo x >>other/new && git add -A && git commit -qm other && git push -q origin HEAD:main");
    }

    /** Does it and says which commit came of it. */
    private String merged(String script) {
        git(script + "\ngit push -q origin HEAD:main");
        String commit = git("git rev-parse HEAD");
        goesOn();
        goesOn();
        return commit;
    }

    private ChangeEnded fact() {
        AttestObserver observer = Observers.withoutForge(
                world,
                new AttestorDependencies(
                        world.branches(),
                        new RoundReader(world.ports(), new RenderCache()),
                        new RunReports(),
                        new RoundJudge(OperatorSignatures::good),
                        new StopRequests(Forges.NONE, world.changes(), ShopWorld.CLOCK)));
        return EndEntries.fact(world.context(change), (AttestSnapshot.Ended)
                observer.observe(change, world.ports()).snapshot());
    }

    @Test
    void a_merge_is_named_though_the_base_has_gone_on() {
        String merge = merged("git merge -q --no-edit " + BRANCH);

        assertThat(fact().mergeCommit()).hasValue(merge);
    }

    @Test
    void a_merge_of_a_merge_is_named_by_the_one_on_the_base_branch_itself() {
        String merge = merged("git checkout -q -b side && echo y >other/side && git add -A && git commit -qm side"
                + " && git merge -q --no-edit " + BRANCH
                + " && git checkout -q main && git merge -q --no-ff --no-edit side");

        assertThat(fact().mergeCommit()).hasValue(merge);
    }

    @Test
    void a_squash_is_named_though_the_base_has_gone_on() {
        String squash = merged("git merge -q --squash " + BRANCH + " && git commit -qm squashed");

        assertThat(fact().mergeCommit()).hasValue(squash);
    }

    @Test
    void what_nobody_merged_is_merged_as_nothing() {
        goesOn();

        assertThat(fact().mergeCommit()).isEmpty();
    }

    @Test
    void the_status_says_what_the_ledger_says() {
        String merge = merged("git merge -q --no-edit " + BRANCH);
        assertThat(OnBase.mergedAs(world.context(change))).isEmpty();
        world.git.append(fact());
        goesOn();

        assertThat(OnBase.mergedAs(world.context(change))).hasValue(merge);
    }
}
