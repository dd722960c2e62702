package dev.holdpoint.controller.unapplied;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.intake.Requester;
import dev.holdpoint.testing.Shop;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How a plan that includes unapplied commits is scanned, reviewed and approved. */
@Tag("release")
final class UnappliedReviewTest extends OnBaseBranch {
    @Test
    void the_author_cannot_approve_and_the_apply_leaves_nothing_unapplied() {
        String applied = shop.recordApply();
        String pushed = shop.push("ben", MAIN_TF, locals(1));
        shop.opened();
        roles.publishRound();

        assertThat(shop.review())
                .contains("1 unapplied commit of the base branch: `" + pushed.substring(0, 10)
                        + "` by `ben@shop.example`")
                .contains("git diff " + applied.substring(0, 10) + " " + pushed.substring(0, 10));
        roles.vote("ben", 1, "approve");
        roles.attest();
        assertThat(shop.phase()).isEqualTo(Phase.AwaitingApproval);
        assertThat(status().votes.getFirst().finding).startsWith("voter-in-chain");

        roles.vote("ada", 1, "approve");
        roles.attest();
        shop.applyAndMerge();
        assertThat(shop.watch()).as("merged, not yet recorded").isEmpty();
        roles.attest();

        assertThat(shop.phase()).isEqualTo(Phase.Applied);
        assertThat(shop.watch()).isEmpty();
        assertThat(roles.change().getSpec().withdrawal).isNull();
        shop.push("ben", MAIN_TF, locals(2));
        assertThat(shop.opened().getSpec().title).contains("1 unapplied commit ");
    }

    @Test
    void the_merge_of_an_agents_change_opens_nothing() {
        shop.recordApply();
        roles.approve();
        assertThat(shop.review()).doesNotContain("unapplied");
        shop.applyAndMerge();

        assertThat(shop.watch()).as("merged, not yet recorded").isEmpty();
        roles.attest();
        assertThat(roles.state().unmerged()).isEmpty();
        assertThat(shop.watch()).isEmpty();
    }

    @Test
    void an_agents_change_names_the_commits_bars_their_author_and_its_apply_withdraws_their_change() {
        shop.recordApply();
        String pushed = shop.push("ada", MAIN_TF, locals(1));
        shop.opened();
        shop.follow(world.change(Phase.Pending));
        roles.publishRound();
        assertThat(shop.review()).contains("This plan includes 1 unapplied commit", pushed.substring(0, 10));
        assertThat(status().plan.barred).containsExactly("ada", "ben");

        // Ben owns the agent, so with his commit instead only he is barred.
        shop.git("ben", "commit", "-q", "--amend", "--reset-author", "--no-edit");
        shop.push();
        InfrastructureChange unapplied = shop.opened();
        shop.follow(world.changes().find("agents", "more-memory").orElseThrow());
        roles.publishRound();
        roles.vote("ada", 1, "approve");
        roles.attest();
        shop.applyAndMerge();
        roles.attest();

        assertThat(shop.watch()).isEmpty();
        shop.follow(unapplied);
        assertThat(roles.change().getSpec().withdrawal.reason).contains("another change applied them");
    }

    @Test
    void an_agents_change_starts_a_new_round_when_the_commits_are_applied_first() {
        shop.recordApply();
        shop.push("ben", MAIN_TF, locals(1));
        roles.publish();
        InfrastructureChange agents = roles.change();
        roles = shop.restart();
        shop.opened();
        roles.publishRound();
        roles.vote("ada", 1, "approve");
        roles.attest();
        shop.applyAndMerge();
        roles.attest();

        shop.follow(agents);
        roles.publishRound();

        assertThat(status().round).isEqualTo(2);
        assertThat(shop.review()).doesNotContain("unapplied");
    }

    @Test
    void an_author_who_is_not_on_the_roster_makes_it_two_approvals() {
        shop.recordApply();
        shop.push("ben+`@all`@home.example", MAIN_TF, locals(1));
        shop.opened();
        roles.publishRound();

        assertThat(status().tier).isEqualTo(TierName.High);
        assertThat(shop.review()).contains("nobody on the roster has the address `ben+'@all'@home.example`");
        roles.vote("ben", 1, "approve");
        roles.attest();
        assertThat(shop.phase()).isEqualTo(Phase.AwaitingApproval);
        roles.vote("ada", 1, "approve");
        roles.attest();
        shop.applyAndMerge();
        assertThat(shop.phase()).isEqualTo(Phase.Applied);
    }

    @Test
    void holdpoints_commit_to_a_shared_module_bars_the_owner_of_the_agent_that_requested_it() {
        shop.push("ada", "modules/net/main.tf", locals(1));
        shop.push("ada", MAIN_TF, "module \"net\" { source = \"../modules/net\" }\n");
        shop.recordApply();
        shop.push(new Requester(Shop.AGENT).authorEmail(), "modules/net/main.tf", locals(2));
        shop.opened();
        roles.control();

        var standing =
                world.branches().of(world.context(roles.change())).standing().orElseThrow();
        assertThat(world.context(roles.change())
                        .settings()
                        .roster()
                        .barred(new Origin(Requester.OPERATOR, standing.emails()))
                        .orThrow())
                .containsExactly("ben");
    }

    @Test
    void after_a_force_push_that_drops_the_applied_commit_the_tier_is_high() {
        shop.push("ada", MAIN_TF, locals(1));
        shop.recordApply();
        shop.git("ben", "reset", "-q", "--hard", "HEAD^");
        shop.push();

        assertThat(shop.opened().getSpec().source.unapplied.applied).isNull();
        roles.publishRound();
        assertThat(status().tier).isEqualTo(TierName.High);
        assertThat(shop.review()).contains("The base branch was rewritten");
    }

    @Test
    void no_auto_approval_rule_covers_the_commits() {
        shop.recordApply();
        shop.sign(world.shop.standing(2, "2026-12-01T00:00:00Z", 10));
        shop.push("ben", MAIN_TF, locals(1));
        shop.opened();
        roles.publishRound();

        assertThat(shop.review())
                .contains("Auto-approval rules do not apply, because the plan includes unapplied commits");
        var context = world.context(roles.change());
        var plan = world.ports().plans().find(context.uid(), 1).orElseThrow();
        assertThat(context.standing(plan)).isNotEmpty();
        assertThat(world.branches().of(context).standing().orElseThrow().rules(context, plan))
                .isEmpty();
    }

    @Test
    void a_new_use_of_a_secret_is_refused_for_every_change_until_the_commit_is_signed_as_reviewed() {
        String variable = "variable \"token\" {\n  type = string\n  sensitive = true\n}\n";
        shop.push("ada", MAIN_TF, variable);
        String applied = shop.recordApply();
        shop.signStack(UnappliedReviewTest::withSecret);
        String pushed =
                shop.push("ben", MAIN_TF, variable + "resource \"terraform_data\" \"leak\" { input = var.token }\n");
        InfrastructureChange unapplied = shop.opened();
        InfrastructureChange agents = world.change(Phase.Pending);

        for (InfrastructureChange change : List.of(unapplied, agents)) {
            assertThat(objections(change)).singleElement().satisfies(objection -> {
                assertThat(objection.rule()).isEqualTo("scan-secret-use");
                assertThat(objection.remedy()).contains("reviewedCommit: " + pushed);
            });
        }
        shop.signStack(stack -> withSecret(stack).reviewedCommit = applied);
        assertThat(objections(unapplied)).hasSize(1);
        shop.signStack(stack -> withSecret(stack).reviewedCommit = pushed);
        assertThat(objections(unapplied)).isEmpty();
        assertThat(objections(agents)).isEmpty();

        shop.push("ben", "shop/second.tf", "resource \"terraform_data\" \"second\" { input = var.token }\n");
        assertThat(objections(shop.opened())).singleElement().asString().contains("second");
    }

    @Test
    void the_claim_of_unapplied_commits_is_checked_against_git_the_requester_and_the_trigger() {
        shop.recordApply();
        String pushed = shop.push("ben", MAIN_TF, locals(1));
        InfrastructureChange change = shop.opened();
        assertThat(objections(change)).isEmpty();

        change.getSpec().requester = Shop.AGENT;
        assertThat(objections(change)).extracting(Objection::rule).containsExactly("requester-not-allowed");
        InfrastructureChange inline = world.change(Phase.Pending);
        inline.getSpec().requester = Requester.OPERATOR;
        assertThat(objections(inline)).extracting(Objection::rule).containsExactly("requester-not-allowed");

        shop.git("ben", "revert", "--no-edit", pushed);
        shop.push();
        assertThat(objections(roles.change())).extracting(Objection::rule).containsExactly("source-missing");
        shop.signStack(stack -> stack.triggers = null);
        assertThat(objections(roles.change())).extracting(Objection::rule).containsExactly("requester-not-allowed");
    }

    @Test
    void so_does_a_co_author_who_is_not_on_the_roster() {
        shop.recordApply();
        shop.git("ben", "pull", "-q", "--ff-only", "origin", "main");
        shop.commit("ben", MAIN_TF, locals(1), "Resize\n\nCo-authored-by: Someone <someone@home.example>");
        shop.push();
        shop.opened();
        roles.publishRound();

        assertThat(status().tier).isEqualTo(TierName.High);
        assertThat(shop.review()).contains("`someone@home.example` of a co-author");
    }
}
