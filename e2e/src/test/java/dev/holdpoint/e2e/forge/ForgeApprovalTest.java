package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.api.TierRule;
import dev.holdpoint.cli.VerifyCommand;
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
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Which reviews on a real Gitea count, and which do not. */
class ForgeApprovalTest extends OnGitea {
    private static final ApplyGate.Opening GO = new ApplyGate.Opening.Go(1, 1);
    private static final ApplyGate.Opening NO_APPROVAL =
            new ApplyGate.Opening.Stop("the change no longer has the required approvals");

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

    private void dismiss(long review) {
        shop.gitea.admin().post(shop.pull() + "/reviews/" + review + "/dismissals", Map.of("message", "Not so."));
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
        shop(GiteaShop::tagsOnly).published();
        shop.approve("carl");
        shop.review("dora", "REQUEST_CHANGES", shop.status().plan.head);

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes()).isEmpty();

        shop.roles.vote("ada", 1, "approve");
        assertThat(afterCounting()).isEqualTo(Phase.Approved);
    }

    @Test
    void the_agents_owner_an_author_and_an_account_that_took_a_roster_name_do_not_count() throws IOException {
        shop(settings -> {
            if (settings instanceof ApproverRoster roster) {
                // On this roster "dora" is another account than the one that has her name on the forge.
                roster.getSpec().people.getLast().forgeAccounts.getFirst().id = 9999L;
            }
        });
        Processes.must(shop.world.clone, "sh", "-c", "echo 'locals { more = 1 }' >shop/more.tf");
        shop.world.commit("carl", "More");
        Processes.must(shop.world.clone, "git", "push", "-q", "origin", "HEAD:refs/heads/agents/more");
        shop.world.pushed("refs/heads/agents/more", Phase.Pending);
        shop.roles.publishRound();
        shop.roles.syncPullRequest();
        assertThat(shop.pullRequest().path("requested_reviewers").findValuesAsText("login"))
                .containsExactly("ada");

        List.of("ben", "carl", "dora", "mallory", "attestor").forEach(shop::approve);

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes())
                .isEqualTo(Map.of(
                        "ben",
                        "voter-in-chain",
                        "carl",
                        "voter-in-chain",
                        "unknown-" + shop.gitea.user("dora").id(),
                        "voter-unknown",
                        "unknown-" + shop.gitea.user("mallory").id(),
                        "voter-unknown",
                        "unknown-" + shop.gitea.user("attestor").id(),
                        "voter-unknown"));
        shop.roles.syncPullRequest();
        assertThat(shop.comment()).contains("Not counted:", "`ben`: `voter-in-chain: ");
    }

    @Test
    void only_the_latest_undismissed_verdict_for_the_current_preview_counts() throws IOException {
        shop(quorum(2, 0)).published();
        String firstPreview = shop.status().plan.head;
        dismiss(shop.approve("ada"));
        shop.approve("carl");
        shop.review("carl", "COMMENT", firstPreview);
        shop.approve("dora");
        shop.review("dora", "APPROVED", shop.status().branch.changeCommit);

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes())
                .isEqualTo(Map.of("ada", "vote-dismissed", "carl", "approve", "dora", "vote-elsewhere"));

        shop.moveTheBase();
        shop.roles.publishRound();
        shop.roles.syncPullRequest();
        assertThat(shop.status().round).isEqualTo(2);
        assertThat(shop.status().pullRequest.number).isEqualTo(1);
        assertThat(shop.comment()).contains("round 2");
        shop.review("dora", "APPROVED", firstPreview);
        shop.approve("ada");

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes())
                .isEqualTo(Map.of("ada", "approve", "carl", "vote-elsewhere", "dora", "vote-elsewhere"));
    }

    @Test
    void a_review_from_before_the_plan_was_published_does_not_count() throws IOException {
        shop();
        String later = Instant.now()
                .plus(Duration.ofHours(1))
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
        shop.world.kube.whenCreated(object -> {
            if (object.path("kind").asText().equals("InfrastructurePlan")) {
                object.withObject("/metadata").put("creationTimestamp", later);
            }
            return object;
        });
        shop.published().approve("carl");

        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.votes()).isEqualTo(Map.of("carl", "vote-too-early"));

        shop.review("dora", "REQUEST_CHANGES", shop.status().plan.head);
        assertThat(afterCounting()).as("a rejection counts whatever its time").isEqualTo(Phase.Rejected);
    }

    @Test
    void the_policy_says_how_many_must_sign_and_a_review_and_a_tag_by_one_person_count_once() throws IOException {
        shop(quorum(2, 1)).published();
        long carls = shop.approve("carl");
        shop.approve("ada");
        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().message).contains("1 more by signed tag");
        shop.roles.syncPullRequest();
        assertThat(shop.comment()).contains("Still needed: 1 approval by signed tag.");

        dismiss(carls);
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
    void request_changes_is_a_rejection_and_stays_one_when_it_is_deleted() throws IOException {
        shop().published();
        long rejection = shop.review("carl", "REQUEST_CHANGES", shop.status().plan.head);
        assertThat(afterCounting()).isEqualTo(Phase.Rejected);

        shop.gitea.user("carl").send("DELETE", shop.pull() + "/reviews/" + rejection, null);
        shop.approve("carl");
        shop.approve("dora");

        assertThat(afterCounting()).isEqualTo(Phase.Rejected);
        assertThat(shop.status().message).contains("rejected by carl");
        shop.roles.syncPullRequest();
        assertThat(shop.commitStatus(shop.status().plan.head)).isEqualTo("failure");
    }

    @Test
    void an_approval_that_is_dismissed_before_the_release_stops_the_apply() throws IOException {
        long review = shop().published().approve("carl");
        assertThat(afterCounting()).isEqualTo(Phase.Approved);

        dismiss(review);

        assertThat(shop.release()).isEqualTo(NO_APPROVAL);
        assertThat(shop.roles.state().lock()).isEmpty();
    }

    @Test
    void changes_that_are_requested_before_the_release_stop_the_apply() throws IOException {
        shop().published().approve("carl");
        assertThat(afterCounting()).isEqualTo(Phase.Approved);

        shop.review("dora", "REQUEST_CHANGES", shop.status().plan.head);

        assertThat(shop.release()).isEqualTo(new ApplyGate.Opening.Stop("rejected by dora"));
    }

    @Test
    void an_outage_or_a_rate_limit_neither_loses_nor_invents_an_approval() throws IOException {
        shop().published().approve("carl");

        shop.proxy.failWith = 503;
        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().message).contains("HTTP 503; Holdpoint retries");
        assertThat(shop.status().nextActor).isEqualTo("holdpoint");

        shop.proxy.failWith = 401;
        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().message).contains("HTTP 401", "token is valid");
        assertThat(shop.status().nextActor).isEqualTo("platform");

        shop.proxy.failWith = 0;
        assertThat(afterCounting()).isEqualTo(Phase.Approved);

        shop.proxy.failWith = 429;
        shop.roles.name(ShopAtWork.POD);
        assertThat(shop.status().message).contains("limits Holdpoint's request rate");
        assertThat(intent()).isEmpty();

        shop.proxy.failWith = 0;
        shop.proxy.requests.clear();
        shop.roles.attest();
        assertThat(shop.proxy.requests)
                .as("requests before Retry-After has passed")
                .isEmpty();

        shop.forgeTime = shop.forgeTime.plusSeconds(121);
        assertThat(shop.release()).isEqualTo(GO);
    }

    @Test
    void the_attestor_releases_no_apply_without_an_open_pull_request_whatever_the_operator_says() throws IOException {
        shop().roles.publish();
        shop.roles.vote("ada", 1, "approve");
        assertThat(afterCounting()).isEqualTo(Phase.AwaitingApproval);
        shop.roles.syncPullRequest();
        assertThat(afterCounting()).isEqualTo(Phase.Approved);

        shop.review("dora", "REQUEST_CHANGES", shop.status().plan.head);
        shop.gitea.user("dora").send("PATCH", shop.pull(), Map.of("state", "closed"));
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
    void a_signed_rejection_is_recorded_while_the_forge_is_down() throws IOException {
        shop().published().proxy.failWith = 503;
        shop.roles.vote("ada", 1, "reject");

        assertThat(afterCounting()).isEqualTo(Phase.Rejected);
    }

    private Optional<String> intent() {
        return shop.world.context(shop.roles.change()).history().intent(Shop.STACK, 1);
    }
}
