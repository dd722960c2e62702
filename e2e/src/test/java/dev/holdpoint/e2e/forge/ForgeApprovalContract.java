package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.api.TierRule;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.e2e.forge.HostedRepository.Feature;
import dev.holdpoint.e2e.forge.HostedRepository.ReviewAction;
import dev.holdpoint.ports.forge.Forge.CommitStatus.State;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Which reviews on a forge count, and which do not. */
abstract class ForgeApprovalContract extends OnForge {
    private static final ApplyGate.Opening GO = new ApplyGate.Opening.Go(1, 1);
    private static final ApplyGate.Opening NO_APPROVAL =
            new ApplyGate.Opening.Stop("the change no longer has the required approvals");

    ForgeApprovalContract(HostedRepository.Factory factory) {
        super(factory);
    }

    private static Consumer<HasMetadata> quorum(int approvals, int signedTags) {
        return settings -> {
            if (settings instanceof ChangePolicy policy) {
                policy.getSpec().tiers = Stream.of(TierName.Low, TierName.Normal)
                        .map(tier -> {
                            TierRule rule = new TierRule();
                            rule.tier = tier;
                            rule.approvals = approvals;
                            rule.signedTags = signedTags;
                            return rule;
                        })
                        .toList();
            }
        };
    }

    private Phase afterCounting() {
        shop.roles.attest();
        return shop.status().phase;
    }

    private void dismiss(String person) {
        hosted.dismiss(person, shop.number());
    }

    private String unknown(String account) {
        return "unknown-" + hosted.id(account);
    }

    private String verify(String... more) {
        StringWriter out = new StringWriter();
        List<String> words = new ArrayList<>(List.of(
                "--repo",
                shop.world.git.clone("audit" + more.length).toString(),
                "--root",
                shop.world.shop.root().hex()));
        words.addAll(List.of(more));
        int exit = new CommandLine(new VerifyCommand())
                .setOut(new PrintWriter(out))
                .execute(words.toArray(String[]::new));
        assertThat(exit).as(out.toString()).isZero();
        return out.toString();
    }

    @Test
    void an_approval_stays_in_the_status_when_the_attestor_is_the_first_to_see_a_newer_state() throws IOException {
        shop(settings -> {
                    if (settings instanceof ChangePolicy policy) {
                        TierRule two = new TierRule();
                        two.tier = TierName.Normal;
                        two.approvals = 2;
                        policy.getSpec().tiers = List.of(two);
                    }
                })
                .published();
        shop.approve("carl");
        shop.roles.attest();
        assertThat(shop.status().approvals).isEqualTo("1/2");

        shop.world.stored("{\"version\": 4, \"serial\": 7, \"lineage\": \"a-lineage\", \"resources\": []}");
        shop.roles.attest();

        assertThat(shop.votes()).isEqualTo(Map.of("carl", "approve"));
        assertThat(shop.status().message).contains("since it was planned").doesNotContain("missing");
    }

    @Test
    void one_click_by_a_person_without_a_key_is_enough_by_default_and_the_ledger_says_who_witnessed_it()
            throws IOException {
        shop().published();
        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);

        shop.approve("carl");

        assertThat(afterCounting()).isEqualTo(Phase.Approved);
        assertThat(shop.status().approval.approvers).containsExactly("carl");
        assertThat(shop.release()).isEqualTo(GO);
        assertThat(verify())
                .containsPattern("review +carl: approve .*review of pull request 1, witnessed by the attestor")
                .contains("0 signed by the person, 1 given on the forge");
    }

    @Test
    void a_stack_that_does_not_opt_in_ignores_reviews() throws IOException {
        shop(ForgeShop::tagsOnly).published();
        shop.approve("carl");
        shop.requestChanges("dora");

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes()).isEmpty();

        shop.roles.vote("ada", 1, "approve");
        assertThat(afterCounting()).isEqualTo(Phase.Approved);
    }

    @Test
    void the_agents_owner_an_author_and_an_account_that_took_a_roster_name_do_not_count() throws IOException {
        shop();
        hosted.rename("dora", "dora-renamed");
        hosted.rename("mallory", "dora");
        Processes.must(shop.world.clone, "sh", "-c", "echo 'locals { more = 1 }' >shop/more.tf");
        shop.world.commit("carl", "More");
        Processes.must(shop.world.clone, "git", "push", "-q", "origin", "HEAD:refs/heads/agents/more");
        shop.world.pushed("refs/heads/agents/more", Phase.Pending);
        shop.roles.publishRound();
        shop.roles.syncPullRequest();
        assertThat(shop.page().reviewers()).containsExactlyInAnyOrder(hosted.id("ada"), hosted.id("dora"));

        List.of("ben", "carl", "mallory").forEach(shop::approve);

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes())
                .isEqualTo(
                        Map.of("ben", "voter-in-chain", "carl", "voter-in-chain", unknown("mallory"), "voter-unknown"));
        shop.roles.syncPullRequest();
        shop.roles.syncPullRequest();
        assertThat(hosted.comments(shop.number()))
                .satisfiesExactly(
                        plan -> assertThat(plan).contains("Not counted:", "`ben`: `voter-in-chain: "),
                        reply -> assertThat(reply).contains("The review by `ben` does not count", "owns the agent"),
                        reply -> assertThat(reply).contains("The review by `carl` does not count"));

        shop.approve("dora");
        assertThat(afterCounting())
                .as("the roster follows the account, not its name")
                .isEqualTo(Phase.Approved);
        assertThat(shop.status().approval.approvers).containsExactly("dora");
    }

    @Test
    void bots_and_holdpoints_own_accounts_do_not_count() throws IOException {
        boolean marked = hosted.features().contains(Feature.MARKS_BOTS);
        shop(settings -> {
                    // A bot that the forge marks does not count even when the roster lists it by mistake.
                    if (marked && settings instanceof ApproverRoster roster) {
                        roster.getSpec().people.getLast().forgeAccounts.getFirst().id = hosted.id(HostedRepository.BOT);
                    }
                })
                .published();

        shop.approve(HostedRepository.BOT);
        shop.approve("attestor");

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        if (marked) {
            assertThat(shop.votes().entrySet()).isSubsetOf(Set.of(Map.entry(unknown("attestor"), "voter-unknown")));
        } else {
            assertThat(shop.votes())
                    .isEqualTo(Map.of(
                            unknown(HostedRepository.BOT), "voter-unknown", unknown("attestor"), "voter-unknown"));
        }
    }

    @Test
    void a_review_that_a_force_push_moves_to_the_preview_does_not_count() throws IOException {
        shop().published();
        String preview = shop.page().headCommit();
        WorkingCopy ben = cloneAs("ben").checkout(ForgeShop.BRANCH);
        ben.reword().forcePush(ForgeShop.BRANCH);
        shop.approve("carl");

        ben.git("checkout", "-q", preview);
        ben.forcePush(ForgeShop.BRANCH);

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes()).isEqualTo(Map.of("carl", "vote-elsewhere"));

        shop.approve("dora");
        assertThat(afterCounting()).isEqualTo(Phase.Approved);
        assertThat(shop.status().approval.approvers).containsExactly("dora");
    }

    @Test
    void an_approval_counts_although_its_commit_was_pushed_after_the_attestor_fetched() throws IOException {
        Queue<Runnable> meanwhile = shop().beforeTheAttestorReadsReviews();
        shop.published();
        WorkingCopy ben = cloneAs("ben").checkout(ForgeShop.BRANCH);
        meanwhile.add(() -> {
            ben.git("commit", "-q", "--allow-empty", "-m", "Run the checks again");
            ben.push(ForgeShop.BRANCH);
            shop.approve("carl");
        });

        shop.roles.attest();

        assertThat(shop.votes()).as(shop.status().message).isEqualTo(Map.of("carl", "approve"));
    }

    @Test
    void only_the_latest_undismissed_verdict_for_the_current_preview_counts() throws IOException {
        shop(quorum(2, 0)).published();
        String firstPreview = shop.page().headCommit();
        boolean namesCommits = hosted.features().contains(Feature.REVIEWS_NAME_COMMITS);
        Map<String, String> expected = new HashMap<>(Map.of("ada", "vote-dismissed", "carl", "approve"));
        shop.approve("ada");
        dismiss("ada");
        shop.approve("carl");
        hosted.review("carl", shop.number(), ReviewAction.COMMENT);
        if (namesCommits) {
            shop.approve("dora");
            hosted.review("dora", shop.number(), ReviewAction.APPROVE, shop.status().branch.changeCommit);
            expected.put("dora", "vote-elsewhere");
        }

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes()).isEqualTo(expected);

        shop.moveTheBase();
        shop.roles.planThreshold(6);
        shop.roles.publishRound();
        shop.roles.syncPullRequest();
        assertThat(shop.status().round).isEqualTo(2);
        assertThat(shop.status().pullRequest.number).isEqualTo(1);
        assertThat(shop.comment()).contains("round 2");
        if (namesCommits) {
            hosted.review("dora", shop.number(), ReviewAction.APPROVE, firstPreview);
        }
        shop.approve("ada");

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        expected.putAll(Map.of("ada", "approve", "carl", "vote-elsewhere"));
        assertThat(shop.votes()).isEqualTo(expected);
    }

    @Test
    void a_review_from_before_the_plan_was_published_does_not_count() throws IOException {
        shop();
        shop.datePlans(Instant.now().plus(Duration.ofHours(1)));
        shop.published().approve("carl");

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes()).isEqualTo(Map.of("carl", "vote-too-early"));

        shop.requestChanges("dora");
        assertThat(afterCounting()).as("a rejection counts whatever its time").isEqualTo(Phase.Rejected);
    }

    @Test
    void the_policy_says_how_many_must_sign_and_a_review_and_a_tag_by_one_person_count_once() throws IOException {
        shop(quorum(2, 1)).published();
        shop.approve("carl");
        shop.approve("ada");
        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().message).contains("1 more by signed tag");
        shop.roles.syncPullRequest();
        assertThat(shop.comment()).contains("Still needed: 1 approval by signed tag.");

        dismiss("carl");
        shop.roles.vote("ada", 1, "approve");
        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().approvals).isEqualTo("1/2");

        shop.approve("dora");
        assertThat(afterCounting()).isEqualTo(Phase.Approved);
        assertThat(shop.release()).isEqualTo(GO);
        assertThat(new ObjectMapper()
                        .readTree(verify("-o", "json"))
                        .path("approvals")
                        .valueStream()
                        .map(it -> it.path("person").asText() + " "
                                + it.path("proof").asText()))
                .containsExactly("ada signed", "dora witnessed");
        assertThat(verify()).contains("carl: approval dismissed", "(signed by ada)");
    }

    @Test
    void request_changes_is_a_rejection_until_that_person_approves_even_if_it_is_dismissed() throws IOException {
        shop().published();
        shop.requestChanges("carl");
        assertThat(afterCounting()).isEqualTo(Phase.Rejected);

        hosted.retractRejection("carl", shop.number());
        shop.approve("dora");

        assertThat(afterCounting()).isEqualTo(Phase.Rejected);
        assertThat(shop.status().message).contains("rejected by carl");
        shop.roles.syncPullRequest();
        assertThat(hosted.status(shop.page().headCommit())).contains(State.FAILURE);

        shop.approve("carl");
        assertThat(afterCounting()).isEqualTo(Phase.Approved);
    }

    @Test
    void an_approval_that_is_dismissed_before_the_release_stops_the_apply() throws IOException {
        shop().published().approve("carl");
        assertThat(afterCounting()).isEqualTo(Phase.Approved);

        dismiss("carl");

        assertThat(shop.release()).isEqualTo(NO_APPROVAL);
        assertThat(shop.roles.state().lock()).isEmpty();
    }

    @Test
    void changes_that_are_requested_before_the_release_stop_the_apply() throws IOException {
        shop().published().approve("carl");
        assertThat(afterCounting()).isEqualTo(Phase.Approved);

        shop.requestChanges("dora");

        assertThat(shop.release()).isEqualTo(new ApplyGate.Opening.Stop("rejected by dora"));
    }

    @Test
    void an_outage_or_a_rate_limit_neither_loses_nor_invents_an_approval() throws IOException {
        shop().published().approve("carl");

        hosted.failWith(503);
        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().message).contains("HTTP 503; Holdpoint retries");
        assertThat(shop.status().nextActor).isEqualTo("holdpoint");

        hosted.failWith(401);
        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().message).contains("HTTP 401", "token is valid");
        assertThat(shop.status().nextActor).isEqualTo("platform");

        hosted.failWith(0);
        assertThat(afterCounting()).isEqualTo(Phase.Approved);

        hosted.failWith(429);
        shop.roles.name(ShopAtWork.POD);
        assertThat(shop.status().message).contains("limits Holdpoint's request rate");
        assertThat(intent()).isEmpty();

        hosted.failWith(0);
        int requests = hosted.requests().size();
        shop.roles.attest();
        assertThat(hosted.requests())
                .as("no request before Retry-After has passed")
                .hasSize(requests);

        hosted.advance(HostedRepository.RETRY_AFTER.plusSeconds(1));
        assertThat(shop.release()).isEqualTo(GO);
    }

    @Test
    void the_attestor_releases_no_apply_without_an_open_pull_request_whatever_the_operator_says() throws IOException {
        shop().roles.publish();
        shop.roles.vote("ada", 1, "approve");
        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        shop.roles.syncPullRequest();
        assertThat(afterCounting()).isEqualTo(Phase.Approved);

        shop.requestChanges("dora");
        hosted.closePullRequest("dora", shop.number());
        shop.roles.name(ShopAtWork.POD);

        assertThat(intent()).isEmpty();
        assertThat(shop.world
                        .context(shop.roles.change())
                        .history()
                        .recorded(ShopWorld.UID, 1)
                        .rejected())
                .containsExactly("dora");
    }

    @Test
    void a_click_after_a_signed_withdrawal_gets_a_reply_with_the_command_that_counts() throws IOException {
        shop().published().roles.vote("ada", 1, "withdraw");
        afterCounting();
        shop.approve("ada");

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        shop.roles.syncPullRequest();
        assertThat(hosted.comments(shop.number()).getLast())
                .contains("The review by `ada` does not count", "holdpoint approve");
    }

    @Test
    void a_signed_rejection_is_recorded_while_the_forge_is_down() throws IOException {
        shop().published().hosted.failWith(503);
        shop.roles.vote("ada", 1, "reject");

        assertThat(afterCounting()).isEqualTo(Phase.Rejected);
    }

    private Optional<String> intent() {
        return shop.world.context(shop.roles.change()).history().intent(Shop.STACK, 1);
    }
}
