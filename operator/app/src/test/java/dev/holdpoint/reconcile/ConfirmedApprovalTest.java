package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.api.TierRule;
import dev.holdpoint.api.TouchNeed;
import dev.holdpoint.review.text.PullRequestText;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.Processes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the real operator, attestor and apply gate ask of an approver, and tell them about a new round. */
@Tag("slow")
class ConfirmedApprovalTest {
    @TempDir
    Path folder;

    private static String comment(ShopAtWork shop) {
        return new PullRequestText(shop.change()).comment("", Optional.empty(), "", "", 60_000);
    }

    @Test
    void a_blind_approval_is_explained_and_can_be_repeated() {
        try (ShopWorld world = new ShopWorld(folder, DestroyedDatabase.derivation())) {
            ShopAtWork shop = new ShopAtWork(world);
            shop.publish();
            shop.vote("ada", 1, "approve", List.of(DestroyedDatabase.ADDRESS + "2"));
            shop.attest();

            ChangeStatus status = shop.change().getStatus();
            assertThat(status.phase).isEqualTo(Phase.AwaitingApproval);
            assertThat(status.plan.confirm).containsExactly(DestroyedDatabase.ADDRESS);
            assertThat(comment(shop))
                    .contains("only if you type this address:** `aws_db_instance.main`")
                    .contains("`ada`: `vote-unconfirmed: ", "Missing: aws_db_instance.main`");

            shop.vote("ada", 2, "approve", List.of(DestroyedDatabase.ADDRESS));
            shop.attest();
            shop.name(ShopAtWork.POD);

            assertThat(shop.open(shop.assignment())).isEqualTo(new ApplyGate.Opening.Go(1, 1));
        }
    }

    @Test
    void a_full_count_without_the_hardware_key_says_what_is_missing() {
        try (ShopWorld world = new ShopWorld(folder)) {
            TierRule rule = new TierRule();
            rule.tier = TierName.Normal;
            rule.approvals = 1;
            rule.touch = TouchNeed.Required;
            ChangePolicy policy = world.shop.policy(2);
            policy.getSpec().tiers = List.of(rule);
            world.git.append(world.shop.settings(policy, "ada", "ben"));
            world.kube.client().resource(policy).delete();
            world.install(world.shop.signed(policy, "ada", "ben"));
            ShopAtWork shop = new ShopAtWork(world);
            shop.publish();

            shop.vote("ada", 1, "approve", List.of());
            shop.attest();

            assertThat(shop.change().getStatus().message).contains("1 of 1; missing: one with touch and PIN");
        }
    }

    @Test
    void a_new_round_and_a_superseding_change_say_why_and_what_differs() {
        try (ShopWorld world = new ShopWorld(folder)) {
            ShopAtWork shop = new ShopAtWork(world);
            shop.publish();
            assertThat(shop.change().getStatus().previousRound).isNull();

            Processes.must(world.clone, "sh", "-c", "git pull -q origin main && echo '# more' >>shop/main.tf");
            world.commit("ada", "Another edit");
            Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
            shop.control();
            shop.publishRound();

            assertThat(comment(shop))
                    .contains("**Since round 1** · planned again: ", "- The planned changes are the same");

            InfrastructureChange revised = new InfrastructureChange();
            revised.getMetadata().setNamespace("agents");
            revised.getMetadata().setName("revised");
            revised.setSpec(shop.change().getSpec());
            revised.getSpec().supersedes = "more-memory";
            // Scripted runs of two changes have the same names, which one set of roles would confuse.
            ShopAtWork next = new ShopAtWork(world).planning("one-thing");
            next.follow(world.kube.client().resource(revised).create());
            next.publishRound();

            assertThat(comment(next))
                    .contains(
                            "**Since round 2 of `more-memory`**",
                            "`terraform_data.uploads` is no longer in the plan (was create).");
        }
    }
}
