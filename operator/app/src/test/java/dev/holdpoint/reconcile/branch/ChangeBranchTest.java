package dev.holdpoint.reconcile.branch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ModuleAccess;
import dev.holdpoint.testing.Processes;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever wrote what was pushed may not approve it; so whoever nobody knows may not write. */
@Tag("slow")
@Tag("release")
class ChangeBranchTest {
    private static final String REF = "refs/heads/agents/more-memory";
    private static final String BRANCH = "refs/heads/holdpoint/agents/more-memory";
    private static final String FOREIGN = "echo '# x' >>shop/main.tf && git commit -qam 'Something else'";

    @TempDir
    private Path folder;

    private ShopWorld world;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** The agent pushes, the operator makes the branch of the change; how it stands then. */
    private ChangeBranch.Found pushedBy(String... authors) {
        for (String author : authors) {
            Processes.must(world.clone, "sh", "-c", "echo '# " + author + "' >>shop/main.tf");
            world.commit(author, "More");
        }
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:" + REF);
        return taken();
    }

    private ChangeBranch.Found taken() {
        InfrastructureChange change = world.pushed(REF, Phase.Open);
        world.branch(change);
        return world.branches().of(world.context(change));
    }

    @Test
    void commits_of_the_agent_and_of_people_on_the_roster_stand_and_their_authors_are_known() {
        ChangeBranch.Found found = pushedBy("claude@agents.shop.example", "ADA@shop.example");

        assertThat(found.standing().orElseThrow().emails())
                .containsExactlyInAnyOrder("claude@agents.shop.example", "ada@shop.example");
    }

    /** The change has its branch, the base branch has commits for another stack, and the agent pushes again. */
    private SourceStatus pushedAgain(String script) {
        String git = "git config user.name x; git config user.email claude@agents.shop.example\n";
        String elsewhere = "echo more >>other/README; git commit -qam Elsewhere; git push -q origin HEAD:main\n";
        Processes.must(world.clone, "sh", "-ec", git + elsewhere + "git checkout -qb work");
        pushedBy("claude@agents.shop.example");
        InfrastructureChange change =
                world.changes().find("agents", "more-memory").orElseThrow();
        Processes.must(
                world.clone,
                "sh",
                "-ec",
                "git checkout -q --detach origin/main\n" + elsewhere + "git checkout -q work\n" + script
                        + "\ngit push -qf origin HEAD:" + REF);
        return world.branches().of(world.context(change)).source();
    }

    @ParameterizedTest
    @ValueSource(strings = {FOREIGN, "git rebase -q origin/main", "git merge -q --no-edit origin/main"})
    void the_base_branchs_commits_are_not_taken_for_edits_of_a_new_push(String script) {
        assertThat(pushedAgain(script)).isInstanceOf(SourceStatus.Moved.class);
    }

    @Test
    void a_rebased_push_is_refused_only_for_its_own_edits() {
        assertThat(pushedAgain("git rebase -q origin/main; echo hi >other/own; git add -A; git commit -qm Own"))
                .isInstanceOfSatisfying(
                        SourceStatus.Refused.class,
                        refused -> assertThat(refused.findings())
                                .singleElement()
                                .asString()
                                .startsWith("edit-outside-stack: other/own"));
    }

    /** Many changes stand on the same one, and each is looked at again and again. */
    @Test
    void its_own_files_and_those_of_its_base_are_read_once_however_often_it_is_looked_at() {
        InfrastructureChange change = world.change(Phase.Open);
        world.branch(change);
        ChangeContext context = world.context(change);
        AtomicInteger trees = new AtomicInteger();
        Repository counted = ShopAtWork.then(Repository.class, context.repository(), "tree", trees::incrementAndGet);
        ChangeContext watched = new ChangeContext(
                change,
                context.settings(),
                counted,
                context.refs(),
                context.ledger(),
                context.history(),
                context.state(),
                ModuleAccess.NONE,
                context.lookups());
        ChangeBranch branches = world.branches();

        ChangeBranch.Standing first = branches.of(watched).standing().orElseThrow();
        int atFirst = trees.get();
        assertThat(branches.of(watched).standing().orElseThrow().baseTree()).isEqualTo(first.baseTree());
        assertThat(trees.get() - atFirst).as("trees read at the second look").isEqualTo(atFirst - 2);
    }

    @Test
    void a_branch_with_more_than_is_read_refuses_the_change_that_names_it_and_no_other() {
        Processes.must(world.clone, "sh", "-c", "head -c 68157440 /dev/zero >shop/zeros.bin");
        world.commit("claude@agents.shop.example", "Large");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:refs/heads/agents/large");
        InfrastructureChange large = world.pushed("refs/heads/agents/large", Phase.Open);

        assertThat(world.branches().of(world.context(large)).source())
                .isInstanceOfSatisfying(
                        SourceStatus.Refused.class,
                        refused -> assertThat(refused.findings())
                                .singleElement()
                                .asString()
                                .contains("source-too-large")
                                .contains("67108864 bytes in one object")
                                .contains("push the branch again"));
        world.kube.client().resource(large).delete();
        Processes.must(world.clone, "git", "reset", "-q", "--hard", "HEAD~1");
        assertThat(pushedBy("claude@agents.shop.example").standing()).isPresent();
    }

    @Test
    void a_commit_of_an_author_whom_nobody_knows_refuses_the_change() {
        ChangeBranch.Found found = pushedBy("claude@agents.shop.example", "evil@elsewhere.example");

        assertThat(found.standing()).isEmpty();
        assertThat(found.source())
                .isInstanceOfSatisfying(
                        SourceStatus.Refused.class,
                        refused -> assertThat(refused.findings())
                                .singleElement()
                                .asString()
                                .startsWith("author-unknown")
                                .contains("evil@elsewhere.example")
                                .contains("Commit with an address that the roster lists"));
    }

    /** Nobody could be barred from voting for what they wrote. */
    @Test
    void a_commit_of_an_author_without_an_address_refuses_the_change() {
        Processes.must(
                world.clone,
                "sh",
                "-ec",
                "echo 'locals { b = 1 }' >shop/b.tf; git add -A; tree=$(git write-tree);"
                        + " printf 'tree %s\\nparent %s\\nauthor Ben <> 1700000000 +0000\\n"
                        + "committer claude <claude@agents.shop.example> 1700000000 +0000\\n\\nAuthorship\\n'"
                        + " $tree $(git rev-parse HEAD) | git hash-object -t commit -w --stdin >../id;"
                        + " git push -q origin $(cat ../id):" + REF);

        assertThat(taken().source())
                .isInstanceOfSatisfying(
                        SourceStatus.Refused.class,
                        refused -> assertThat(refused.findings())
                                .singleElement()
                                .asString()
                                .startsWith("author-unknown")
                                .contains("one without an address"));
    }

    /** The change lies before the reviewers; then somebody commits something and pushes it over the operator's branch. */
    private ShopAtWork overwritten(String script) {
        ShopAtWork shop = new ShopAtWork(world);
        shop.publish();
        Processes.must(
                world.clone,
                "sh",
                "-ec",
                "git config user.name x && git config user.email ada@shop.example && git fetch -q\n" + script
                        + "\ngit push -qf origin HEAD:" + BRANCH);
        return shop;
    }

    @Test
    void a_commit_that_somebody_pushed_over_the_operators_branch_is_seen() {
        ShopAtWork shop = overwritten(FOREIGN);

        assertThat(world.branches().of(world.context(shop.change())))
                .isEqualTo(ChangeBranch.Found.only(new SourceStatus.Moved(
                        "somebody moved the branch " + BRANCH + ", or the edits are other ones now")));
    }

    @Test
    void no_vote_on_it_counts() {
        ShopAtWork shop = overwritten(FOREIGN);
        shop.vote("ada", 1, "approve");
        shop.attest();

        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.change().getStatus().votes).isNull();
    }

    /** It shows the very same files, on the very same change commit. */
    @Test
    void nor_does_one_on_a_copy_of_the_review_that_the_operator_did_not_sign() {
        ShopAtWork shop = overwritten(
                "git reset -q --hard origin/holdpoint/agents/more-memory && git commit -q --amend -m 'A copy'");
        shop.vote("ada", 1, "approve");
        shop.attest();

        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.change().getStatus().message)
                .startsWith("alarm: the preview commit is not signed by the operator; do not vote on it");
    }

    @Test
    void a_branch_that_is_deleted_while_people_vote_is_made_again_for_a_new_round() {
        ShopAtWork shop = new ShopAtWork(world);
        shop.publish();
        world.git.atServer("update-ref", "-d", BRANCH);
        shop.control();

        assertThat(shop.change().getStatus().round).isEqualTo(2);
        assertThat(world.branches().of(world.context(shop.change())).standing()).isPresent();
    }
}
