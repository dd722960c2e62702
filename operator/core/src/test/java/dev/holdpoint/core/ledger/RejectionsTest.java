package dev.holdpoint.core.ledger;

import static dev.holdpoint.core.approval.Decision.APPROVE;
import static dev.holdpoint.core.approval.Decision.REJECT;
import static dev.holdpoint.core.approval.Decision.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.NamedRosters;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.approval.ReviewAnswers;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.RoundContent;
import dev.holdpoint.core.approval.RoundScope;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.flow.BallotView;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which rejections block, through a real chain of entries. No tag is signed, because the attestor verifies tags before it records them. */
class RejectionsTest {
    private static final List<String> PEOPLE = List.of("ada", "ben", "carl", "dora", "erin");

    private final Book book = new Book();
    private final Map<String, Set<String>> stacks = new HashMap<>();
    private Roster roster = NamedRosters.of(PEOPLE.toArray(String[]::new));
    private Instant now = Book.NOON;
    private int reviews;

    /** A round of pull request 12. Its plan acts on a resource named after its stack. */
    private VoteContext round(String revision, String stack, int number, int required) {
        return round(12, revision, stack, number, required);
    }

    private VoteContext round(long pull, String revision, String stack, int number, int required) {
        ApprovalStatement of = Book.template(number);
        String name = revision + "-" + stack;
        String uid = UUID.nameUUIDFromBytes(Book.bytes(name)).toString();
        stacks.computeIfAbsent(revision, any -> new HashSet<>()).add(stack);
        ApprovalStatement template = ApprovalStatement.parse(
                        Book.bytes(new String(of.render(), StandardCharsets.US_ASCII)
                                .replace(Book.UID, uid)
                                .replace("more-memory", name)))
                .orThrow();
        return new VoteContext(template, "a".repeat(40), stack, new Origin("agent", Set.of()))
                .with(new RoundScope(
                        Book.digest(revision),
                        Optional.of(pull),
                        required,
                        PlannedResources.of(Map.of("a." + stack + "[0]", revision))));
    }

    private Fact tag(VoteContext round, String person, Decision decision, int number, Instant time) {
        String name = round.template().tagPrefix() + person + "/" + number;
        String raw = "object " + round.previewCommit() + "\ntype commit\ntag " + name + "\ntagger x <x> "
                + time.getEpochSecond() + " +0000\n\n" + decision + "\n-----BEGIN \n";
        return new VoteRecorded(round, person, decision, "key", new SignedTag(name, Book.bytes(raw)));
    }

    private void sign(VoteContext round, String person, Decision decision) {
        now = now.plusSeconds(1);
        book.add(tag(round, person, decision, book.entries.size() + 1, now), now);
    }

    private ForgeReview review(String person, Decision decision) {
        now = now.plusSeconds(1);
        return new ForgeReview(
                new ForgeAccount("git.example", PEOPLE.indexOf(person) + 1),
                12,
                ++reviews,
                decision,
                "a".repeat(40),
                now,
                false);
    }

    private ReviewWitnessed record(VoteContext round, String person, ForgeReview review) {
        ReviewWitnessed seen = new ReviewWitnessed(round, person, review, Instant.EPOCH);
        book.add(seen, now);
        return seen;
    }

    private ReviewWitnessed click(VoteContext round, String person, Decision decision) {
        return record(round, person, review(person, decision));
    }

    private Rejections rejections() {
        return new Rejections(book.history().proven());
    }

    /** Records the lifts that are due, as the attestor does, and describes what is left. */
    private List<String> of(VoteContext round, ForgeReview... uncounted) {
        RoundScope scope = round.scope().orElseThrow();
        RevisionChain chain = new RevisionChain(
                round.template().subject().uid(),
                Set.of(),
                Set.of(scope.pullRequest().orElseThrow()),
                stacks.get(round.template().subject().name().split("-")[0]));
        RejectionLifts.due(rejections(), round, chain, roster, new ReviewAnswers(List.of(uncounted), Map.of()))
                .forEach(lift -> book.add(lift, now));
        assertThat(RejectionLifts.due(
                        rejections(), round, chain, roster, new ReviewAnswers(List.of(uncounted), Map.of())))
                .isEmpty();
        return rejections().concerning(round, chain, scope::resources, roster, now).stream()
                .map(it -> it.person() + " " + it.effect() + (it.overruledBy().isEmpty() ? "" : " " + it.overruledBy()))
                .toList();
    }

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
                                rejections()
                                        .concerning(
                                                own,
                                                RevisionChain.of("", Optional.of(12L)),
                                                () -> PlannedResources.NONE,
                                                roster,
                                                now))
                        .lapsed())
                .isTrue();
    }

    @Test
    void a_separate_change_of_a_rejected_resource_names_the_rejection_for_14_days() {
        sign(round("v1", "app", 1, 1), "ben", REJECT);
        VoteContext again = round(13, "w1", "app", 1, 1);
        now = now.plus(Duration.ofDays(13));
        assertThat(of(again)).containsExactly("ben SEPARATE");
        assertThat(of(again.with(again.scope().orElseThrow().with(PlannedResources.of(Map.of("a.other", ""))))))
                .isEmpty();
        assertThat(of(round(14, "x1", "dns", 1, 1))).isEmpty();

        now = now.plus(Duration.ofDays(1));
        assertThat(of(again)).isEmpty();
    }

    @Test
    void a_rejection_that_was_lifted_is_not_named_on_separate_changes() {
        click(round("v1", "app", 1, 1), "ben", REJECT);
        click(round("v2", "app", 1, 1), "ben", APPROVE);
        of(round("v2", "app", 1, 1));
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
