package dev.holdpoint.core.ledger;

import static dev.holdpoint.core.approval.Decision.APPROVE;
import static dev.holdpoint.core.approval.Decision.REJECT;
import static dev.holdpoint.core.approval.Decision.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.NamedRosters;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.RejectedEdit;
import dev.holdpoint.core.approval.RoundContent;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.flow.BallotView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which rejections block the rounds of their own pull request, and which are named on others. */
class RejectionsTest extends OnDecisions {
    @Test
    void a_rejection_blocks_every_stack_round_and_revision_of_its_pull_request() {
        sign(round("v1", "app", 1, 1), "ben", REJECT);
        assertThat(List.of(round("v1", "app", 2, 1), round("v1", "dns", 1, 1), round("v2", "net", 1, 1)))
                .allSatisfy(round -> assertThat(of(round)).containsExactly("ben BLOCKS"));
    }

    @Test
    void an_approval_lifts_the_rejection_for_that_revision_only_and_a_withdrawal_for_all() {
        click(round("v1", "app", 1, 1), "ben", REJECT);
        click(round("v2", "app", 1, 1), "ben", APPROVE);
        assertThat(of(round("v2", "app", 2, 1))).isEmpty();
        assertThat(of(round("v3", "app", 1, 1))).containsExactly("ben BLOCKS");

        sign(round("v3", "app", 1, 1), "ben", WITHDRAW);
        assertThat(of(round("v4", "app", 1, 1))).isEmpty();
    }

    @Test
    void taking_back_the_approval_of_a_correction_leaves_the_rejection() {
        sign(round("v1", "app", 1, 1), "ben", REJECT);
        sign(round("v2", "app", 1, 1), "ben", APPROVE);
        sign(round("v2", "app", 1, 1), "ben", WITHDRAW);
        assertThat(of(round("v3", "app", 1, 1))).containsExactly("ben BLOCKS");
    }

    @Test
    void a_withdrawn_approval_lifts_nothing_until_it_is_given_again() {
        VoteContext round = round("v1", "app", 1, 1);
        sign(round, "ben", REJECT);
        sign(round, "ben", APPROVE);
        assertThat(of(round)).isEmpty();

        sign(round, "ben", WITHDRAW);
        assertThat(of(round)).containsExactly("ben BLOCKS");
        assertThat(RejectionRules.blockersByLedger(rejections(), round.template(), roster))
                .containsExactly("ben");

        sign(round, "ben", APPROVE);
        assertThat(of(round)).isEmpty();
        assertThat(book.history().proven())
                .filteredOn(it -> it.fact() instanceof RejectionLifted)
                .hasSize(1);
    }

    @Test
    void a_click_lifts_nothing_once_it_is_dismissed_or_withdrawn() {
        VoteContext round = round("v1", "app", 1, 1);
        click(round, "ben", REJECT);
        ReviewWitnessed first = click(round, "ben", APPROVE);
        assertThat(of(round, first.review())).isEmpty();

        book.add(first.dismissal(), now);
        assertThat(of(round)).containsExactly("ben BLOCKS");

        ReviewWitnessed second = click(round, "ben", APPROVE);
        assertThat(of(round, second.review())).isEmpty();
        sign(round, "ben", WITHDRAW);
        assertThat(of(round, second.review())).containsExactly("ben BLOCKS");
    }

    @Test
    void an_overruling_outlasts_the_forges_dismissal_but_not_a_withdrawal() {
        VoteContext round = round("v1", "app", 1, 1);
        VoteContext next = round("v1", "app", 2, 1);
        sign(round, "ben", REJECT);
        ReviewWitnessed ada = click(round, "ada", APPROVE);
        sign(round, "carl", APPROVE);
        of(round);

        book.add(ada.dismissal(), now);
        assertThat(of(next)).containsExactly("ben OVERRULED [ada, carl]");
        sign(next, "carl", WITHDRAW);
        assertThat(of(next)).containsExactly("ben BLOCKS");
    }

    @Test
    void approving_another_stack_lifts_a_rejection_only_once_the_rejected_stack_is_gone() {
        sign(round("v1", "app", 1, 1), "ben", REJECT);
        sign(round("v1", "dns", 1, 1), "ben", APPROVE);
        assertThat(of(round("v1", "dns", 1, 1))).containsExactly("ben BLOCKS");

        sign(round("v2", "dns", 1, 1), "ben", APPROVE);
        assertThat(of(round("v2", "dns", 1, 1))).isEmpty();
    }

    @Test
    void an_approval_from_a_clock_that_is_ahead_lifts_no_later_rejection() {
        VoteContext round = round("v1", "app", 1, 1);
        book.add(tag(round, "ada", APPROVE, 1, now.plusSeconds(500))).add(tag(round, "ada", REJECT, 2, now));
        assertThat(of(round)).containsExactly("ada BLOCKS");
    }

    @Test
    void deleting_a_request_for_changes_does_not_revive_the_approval_before_it() {
        VoteContext round = round("v1", "app", 1, 1);
        ForgeReview earlier = review("ada", APPROVE);
        click(round, "ada", REJECT);
        record(round, "ada", earlier);
        assertThat(of(round, earlier)).containsExactly("ada BLOCKS");
    }

    @Test
    void a_click_that_does_not_count_takes_back_a_click_but_no_tag() {
        VoteContext round = round("v1", "app", 1, 1);
        click(round, "dora", REJECT);
        sign(round, "ben", REJECT);
        assertThat(of(round, review("dora", APPROVE), review("ben", APPROVE))).containsExactly("ben BLOCKS");
        assertThat(book.history().recorded(round.template().subject().uid(), 1).rejected())
                .containsExactly("ben");
    }

    @Test
    void approvals_from_before_a_rejection_do_not_overrule_it_even_if_they_are_read_later() {
        VoteContext round = round("v1", "app", 1, 1);
        click(round, "ada", APPROVE);
        ForgeReview unread = review("carl", APPROVE);
        sign(round, "ben", REJECT);
        record(round, "carl", unread);
        click(round, "dora", APPROVE);
        assertThat(of(round)).containsExactly("ben BLOCKS");

        click(round, "ada", APPROVE);
        assertThat(of(round)).containsExactly("ben BLOCKS [ada, dora]");
        assertThat(of(round("v1", "app", 2, 1))).containsExactly("ben OVERRULED [ada, dora]");
        assertThat(of(round("v2", "app", 1, 1))).containsExactly("ben BLOCKS");
    }

    @Test
    void an_overruling_needs_more_than_the_quorum_of_the_rejected_stack() {
        sign(round("v1", "prod", 1, 2), "ben", REJECT);
        VoteContext staging = round("v2", "staging", 1, 1);
        click(staging, "ada", APPROVE);
        click(staging, "carl", APPROVE);
        book.add(click(staging, "dora", APPROVE).dismissal(), now);
        assertThat(of(staging)).containsExactly("ben BLOCKS");

        click(staging, "erin", APPROVE);
        assertThat(of(staging)).containsExactly("ben BLOCKS [ada, carl, erin]");
    }

    @Test
    void clicks_of_two_people_who_signed_rejections_do_not_overrule_each_other() {
        sign(round("v1", "app", 1, 1), "ada", REJECT);
        sign(round("v1", "app", 1, 1), "ben", REJECT);
        List.of("ada", "ben", "carl").forEach(person -> click(round("v1", "app", 2, 1), person, APPROVE));
        assertThat(of(round("v1", "app", 3, 1))).containsExactly("ada BLOCKS", "ben BLOCKS");
    }

    @Test
    void the_rejection_of_somebody_who_left_the_roster_is_only_named() {
        sign(round("v1", "app", 1, 1), "erin", REJECT);
        roster = NamedRosters.of("ada", "ben");
        assertThat(of(round("v1", "app", 2, 1))).containsExactly("erin LEFT_ROSTER");
        VoteContext own = round("v1", "app", 1, 1);
        assertThat(BallotView.Denied.of(
                                Set.of("erin"),
                                new RejectionRules(
                                                rejections(),
                                                own,
                                                RevisionChain.of("", Optional.of(12L)),
                                                () -> PlannedResources.NONE,
                                                EditSearch.NONE,
                                                roster)
                                        .concerning(now))
                        .lapsed())
                .isTrue();
    }

    @Test
    void a_separate_change_of_a_rejected_resource_names_the_rejection_for_14_days() {
        sign(round("v1", "app", 1, 1), "ben", REJECT);
        VoteContext again = round(13, "w1", "app", 1, 1);
        now = now.plus(Duration.ofDays(13));
        assertThat(of(again)).containsExactly("ben SEPARATE");
        assertThat(of(again.with(again.scope()
                        .orElseThrow()
                        .with(PlannedResources.of(Map.of("a.other", "")), RejectedEdit.NONE))))
                .isEmpty();
        assertThat(of(round(14, "x1", "dns", 1, 1))).isEmpty();

        now = now.plus(Duration.ofDays(1));
        assertThat(of(again)).isEmpty();
    }

    @Test
    void approving_a_correction_does_not_end_the_notice_but_approving_the_rejected_version_does() {
        click(round("v1", "app", 1, 1), "ben", REJECT);
        click(round("v2", "app", 1, 1), "ben", APPROVE);
        assertThat(of(round("v2", "app", 1, 1))).isEmpty();
        assertThat(of(round(13, "w1", "app", 1, 1))).containsExactly("ben SEPARATE");

        click(round("v1", "app", 2, 1), "ben", APPROVE);
        assertThat(of(round("v1", "app", 2, 1))).isEmpty();
        assertThat(of(round(13, "w1", "app", 1, 1))).isEmpty();
    }

    @Test
    void a_rejection_of_the_previous_release_blocks_the_next_push_of_its_pull_request() {
        VoteContext named = round("pr-12-1", "app", 1, 1);
        RoundContent content = new RoundContent(Book.digest("edits"), Book.digest("effects"), 1);
        sign(
                new VoteContext(
                        named.template(),
                        named.previewCommit(),
                        "app",
                        named.origin(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(content)),
                "ben",
                REJECT);
        assertThat(of(round("v2", "app", 1, 1))).containsExactly("ben BLOCKS");
    }

    @Test
    void a_checkpoint_carries_a_rejection_until_it_is_withdrawn() {
        VoteContext round = round("v1", "app", 1, 1);
        sign(round, "ben", REJECT);
        assertThat(rejections().toCarry(now.plus(Duration.ofDays(900))))
                .containsExactly(round.template().subject().uid());

        sign(round, "ben", WITHDRAW);
        of(round);
        assertThat(rejections().toCarry(now)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"approved", "overruled", "withdrawn"})
    void the_chain_refuses_a_lift_that_nobody_gave(String cause) {
        VoteContext round = round("v1", "app", 1, 1);
        List.of("ada", "ben", "carl").forEach(person -> sign(round, person, APPROVE));
        sign(round, "ben", REJECT);
        RecordedDecision rejection =
                RecordedDecision.of(3, book.history().proven().getLast().fact()).orElseThrow();
        book.add(
                RejectionLifts.entry(
                        rejection,
                        switch (cause) {
                            case "approved" -> new RejectionLifted.Cause.Approved(Book.digest("v1"));
                            case "overruled" ->
                                new RejectionLifted.Cause.Overruled(Book.digest("v1"), List.of("ada", "carl"));
                            default -> new RejectionLifted.Cause.Withdrawn(Optional.empty());
                        }),
                now);
        assertThat(book.verdict()).contains("do not lift it");
    }
}
