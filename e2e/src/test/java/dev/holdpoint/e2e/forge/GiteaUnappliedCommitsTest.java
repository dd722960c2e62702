package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.reconcile.BaseBranchShop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A pull request that people merged by hand gets a pull request of Holdpoint's, on a real Gitea. */
@ExtendWith(GiteaExtension.class)
final class GiteaUnappliedCommitsTest extends OnForge {
    GiteaUnappliedCommitsTest(HostedRepository.Factory factory) {
        super(factory);
    }

    @Test
    void a_merge_by_hand_is_approved_applied_and_recorded() throws IOException {
        shop(BaseBranchShop::withTrigger);
        BaseBranchShop base = new BaseBranchShop(shop.world, shop.roles);
        base.recordApply();
        WorkingCopy carl = cloneAs("carl").commit("shop/main.tf", "locals { size = 2 }\n");
        carl.git("commit", "-q", "--amend", "-m", "Larger ``` @ben <b>now</b>");
        String edit = carl.push("larger");
        hosted.merge("dora", hosted.open("carl", "larger", "Larger", ""));

        base.opened();
        shop.roles.publishRound();
        shop.roles.syncPullRequest();

        assertThat(shop.page().body())
                .contains("````")
                .contains(edit.substring(0, 10) + " carl@shop.example Larger ``` @ben <b>now</b>");
        assertThat(shop.comment()).contains("This plan includes 1 unapplied commit");
        assertThat(shop.page().reviewers()).contains(hosted.id("dora")).doesNotContain(hosted.id("carl"));

        shop.approve("carl");
        shop.approve("dora");
        shop.roles.attest();
        assertThat(shop.votes()).isEqualTo(Map.of("carl", "voter-in-chain", "dora", "approve"));
        base.applyAndMerge();
        shop.roles.attest();
        shop.roles.syncPullRequest();

        assertThat(base.phase()).isEqualTo(Phase.Applied);
        assertThat(shop.page().state()).isEqualTo(PullRequestState.Merged);
        assertThat(base.watch()).isEmpty();
        Cli verified = Cli.run(
                new VerifyCommand(),
                "--repo",
                shop.world.git.clone("audit").toString(),
                "--root",
                shop.world.shop.root().hex());
        assertThat(verified.exit()).as(verified.output()).isZero();
        assertThat(verified.output()).contains(shop.roles.change().getMetadata().getName());
    }

    @Test
    void a_squashed_change_is_neither_lost_nor_unapplied() throws IOException {
        shop(ForgeShop::asTeam);
        hosted.protect(new HostedRepository.Protection(List.of(), 0, false, true, false));
        BaseBranchShop base = new BaseBranchShop(shop.world, shop.roles);
        shop.published().approve("dora");
        shop.roles.attest();
        base.applyAndMerge();
        Wait.until("the merge is recorded", Duration.ofSeconds(60), () -> {
            shop.roles.control();
            shop.roles.attest();
            return shop.status().outcome.merged != null;
        });
        assertThat(shop.world.git.atServer("rev-list", "main")).doesNotContain(shop.status().branch.changeCommit);

        InfrastructureChange next = new InfrastructureChange();
        next.getMetadata().setNamespace("agents");
        next.getMetadata().setName("next");
        next.setSpec(shop.roles.change().getSpec());
        next.getSpec().source.files.getFirst().path = "shop/next.tf";
        next.getSpec().source.files.getFirst().content = "locals { next = 1 }\n";
        shop.restartRoles();
        base = new BaseBranchShop(shop.world, shop.roles);
        base.follow(shop.world.kube.client().resource(next).create());
        shop.roles.planRound();

        assertThat(base.review()).doesNotContain("commit-lost", "commit-unapplied");
    }
}
