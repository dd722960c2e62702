package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.e2e.forge.HostedRepository.Protection;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A rejection that was a click can be withdrawn or overruled on every forge, with the settings that {@code init} writes. */
abstract class WithdrawalContract extends OnTriggeredStack {
    WithdrawalContract(HostedRepository.Factory factory) {
        super(factory);
    }

    /** Leaves the forge so that a request for changes blocks no merge. */
    void allowMergesAgainstRequests() {}

    /** The words for the forge's button that ends a request for changes. */
    abstract String button();

    /** Whether a writer's token can tell that a request for changes blocks the merge. */
    boolean showsTheBlock() {
        return true;
    }

    void carlRequestsChanges() {
        shop.published().requestChanges("carl");
        attestUntil("the rejection", () -> shop.status().phase == Phase.Rejected);
        hosted.advance(Duration.ofMinutes(1));
    }

    /** Gitea dates comments and reviews in whole seconds, by the real clock. */
    String carlWithdraws() {
        Instant rejected = hosted.forge("operator").reviews(shop.number()).stream()
                .map(ForgeReview::submitted)
                .max(Instant::compareTo)
                .orElseGet(Instant::now);
        takeInUntil(
                "the next second",
                () -> hosted.type() != ForgeType.Gitea || Instant.now().isAfter(rejected.plusSeconds(1)));
        return reply("carl", shop.number(), "/holdpoint unreject");
    }

    void applyOnceApproved() {
        attestUntil("the order", () -> shop.status().phase == Phase.Approved);
        apply(new ApplyOutcome.Applied(0, 0));
    }

    void awaitMerge() {
        settleUntil("the merge", () -> shop.page().state() == PullRequestState.Merged);
    }

    @Test
    void unreject_releases_the_apply_and_the_merge_while_the_review_stays() throws IOException {
        install(ForgeShop::asTeam);
        allowMergesAgainstRequests();
        carlRequestsChanges();
        carlWithdraws();
        shop.approve("ada");

        applyOnceApproved();
        awaitMerge();
    }

    @Test
    void overruling_releases_the_apply_while_the_review_stays() throws IOException {
        install(ForgeShop::asTeam);
        allowMergesAgainstRequests();
        carlRequestsChanges();
        shop.approve("ada");
        shop.approve("dora");
        attestUntil("the overruling", () -> shop.status().rejections.getFirst().overruledBy != null);
        publish();
        shop.approve("ada");

        applyOnceApproved();
        awaitMerge();
    }

    @Test
    void where_the_forge_blocks_the_merge_the_reply_names_the_second_step() throws IOException {
        install(ForgeShop::asTeam);
        hosted.protect(new Protection(List.of(), 0, false, false, false));
        hosted.blockOnRequestsForChanges();
        carlRequestsChanges();
        assertThat(carlWithdraws()).contains(button());
        shop.approve("ada");

        if (showsTheBlock()) {
            attestUntil("the wait", () -> shop.status().message.contains("carl requested changes"));
            assertThat(shop.status().message).contains(button());
            assertThat(shop.status().nextActor).isEqualTo("approvers");
            hosted.dismissRejection("carl", shop.number());
            applyOnceApproved();
        } else {
            applyOnceApproved();
            settleUntil("the refusal", () -> shop.status().message.contains("requested changes"));
            hosted.dismissRejection("carl", shop.number());
        }
        awaitMerge();
    }

    @Test
    void unreject_counts_after_the_review_was_removed() throws IOException {
        install(ForgeShop::asTeam);
        carlRequestsChanges();
        hosted.retractRejection("carl", shop.number());
        shop.approve("ada");
        settle();
        assertThat(shop.status().phase).isEqualTo(Phase.Rejected);

        carlWithdraws();
        attestUntil("the order", () -> shop.status().phase == Phase.Approved);
    }

    /** The agent's next version, planned and counted. */
    void revise(String name, String content) {
        takeOver(shop.roles.change(), shop.revise(name, content));
        publish();
        attestUntil("the count", () -> shop.status().phase == Phase.Rejected);
        sync();
    }
}
