package dev.holdpoint.core.ledger;

import static dev.holdpoint.core.ledger.Book.digest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.ApprovalStatement.State;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.RoundBasis;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ada approved round 1, and then another change was applied. Every reader of the ledger checks an order that keeps her approval. */
class KeptRoundsTest {
    private static final State AFTER = new State.At("lineage", 1);

    private final Book book = new Book().add(Book.settings(1));
    private final VoteContext first =
            round(Book.UID, 1, Tier.NORMAL, new State.None(), basis("before", "mine", "none"));

    private static Optional<RoundBasis> basis(String baseTree, String tree, String findings) {
        return Optional.of(new RoundBasis(
                Book.NOON,
                "2".repeat(40),
                Optional.of("3".repeat(40)),
                digest(baseTree),
                digest(tree),
                digest(findings)));
    }

    /** A round that is planned at the ledger's current head. */
    private VoteContext round(String uid, int round, Tier tier, State state, Optional<RoundBasis> basis) {
        ApprovalStatement usual = Book.template(round);
        ApprovalStatement.Subject subject = usual.subject();
        ApprovalStatement.Pins pins = usual.pins();
        return new VoteContext(
                new ApprovalStatement(
                        new ApprovalStatement.Subject(
                                subject.namespace(),
                                subject.name(),
                                uid,
                                subject.repository(),
                                subject.target(),
                                subject.changeCommit()),
                        round,
                        tier,
                        new ApprovalStatement.Pins(
                                pins.plan(),
                                pins.review(),
                                pins.inputs(),
                                pins.settings(),
                                book.history().head()),
                        state,
                        usual.actions(),
                        usual.expires(),
                        0),
                "1".repeat(40),
                Book.STACK,
                new Origin("claude", Set.of()),
                basis);
    }

    private VoteContext replanned(int round) {
        return round(Book.UID, round, Tier.NORMAL, AFTER, basis("theirs", "both", "none"));
    }

    private void vote(VoteContext poll, String person, Decision decision) {
        book.add(new VoteRecorded(
                poll,
                person,
                decision,
                "SHA256:key",
                new SignedTag(
                        poll.template().tagPrefix() + person,
                        Book.bytes(person + decision + poll.template().digest()))));
    }

    private static PlanApproved order(VoteContext poll, long order, List<String> approvers, List<KeptRound> kept) {
        return new PlanApproved(
                poll.template(),
                poll.previewCommit(),
                Book.place(order),
                new PlanApproved.Tally(new Quorum(approvers.size(), 0, false), approvers, Optional.empty(), kept),
                Enclosed.of(Book.REVIEW),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                poll.basis(),
                Optional.empty());
    }

    private void another(ChangeEnded.End end, Optional<RoundBasis> basis) {
        vote(first, "ada", Decision.APPROVE);
        VoteContext other = round("another", 1, Tier.NORMAL, new State.None(), basis);
        book.add(order(other, 1, List.of(), List.of()))
                .add(new PodIntended(Book.place(1), "pod"))
                .add(new ChangeEnded(
                        end,
                        new ChangeEnded.Subject("agents/another", "another", 1),
                        Optional.of(new ChangeEnded.Order(Book.place(1), digest("plan 1"))),
                        Optional.of(new ChangeEnded.StateMove("lineage", 0, 1)),
                        Optional.empty(),
                        ""));
    }

    private void anotherIsApplied() {
        another(ChangeEnded.End.APPLIED, basis("before", "theirs", "none"));
    }

    private String keeping(VoteContext current, String person) {
        return book.add(order(
                        current, 2, List.of(person), List.of(new KeptRound(1, digest("plan 1"), List.of(person)))))
                .verdict();
    }

    @Test
    void the_entry_names_both_plans_and_is_read_back() {
        anotherIsApplied();
        VoteContext second = replanned(2);

        assertThat(keeping(second, "ada")).isEqualTo("sound");
        assertThat(book.history().entries().getLast().fields())
                .containsEntry("Plan-SHA256", digest("plan 2").hex())
                .containsEntry("Kept-Rounds", "1")
                .containsEntry("Kept-1-Plan-SHA256", digest("plan 1").hex())
                .containsEntry("Kept-1-Approvers", "ada");
        assertThat(book.history().approval(Book.place(2)).orElseThrow().basis()).isEqualTo(second.basis());
    }

    @Test
    void a_checkpoint_carries_the_applies_since_an_approval_that_may_be_kept() {
        anotherIsApplied();
        VoteContext third = round("third", 1, Tier.NORMAL, AFTER, basis("theirs", "later", "none"));
        book.add(order(third, 2, List.of(), List.of()))
                .add(new PodIntended(Book.place(2), "pod"))
                .add(new ChangeEnded(
                        ChangeEnded.End.APPLIED,
                        new ChangeEnded.Subject("agents/third", "third", 1),
                        Optional.of(new ChangeEnded.Order(Book.place(2), digest("plan 1"))),
                        Optional.of(new ChangeEnded.StateMove("lineage", 1, 2)),
                        Optional.empty(),
                        ""));
        Instant later = Book.NOON.plusSeconds(1);
        book.add(Checkpoint.after(book.history(), "a".repeat(40), CheckpointNeeds.since(later)), later);
        VoteContext second = round(Book.UID, 2, Tier.NORMAL, new State.At("lineage", 2), basis("later", "all", "none"));

        assertThat(new KeepRules(book.history().compacted(), first, second)
                        .carryover()
                        .ok())
                .isPresent();
    }

    @Test
    void somebody_who_never_approved_has_no_approval_to_keep() {
        anotherIsApplied();
        assertThat(keeping(replanned(2), "ben")).contains("is not recorded");
    }

    @ParameterizedTest
    @CsvSource({"ada, WITHDRAW, was withdrawn", "ben, REJECT, ben rejected the change", "ben, WITHDRAW, sound"})
    void votes_in_a_round_between_count(String person, Decision decision, String verdict) {
        anotherIsApplied();
        vote(replanned(2), person, decision);
        assertThat(keeping(replanned(3), "ada")).contains(verdict);
    }

    @Test
    void a_failed_apply_that_moved_the_state_keeps_nothing() {
        another(ChangeEnded.End.FAILED, basis("before", "theirs", "none"));
        assertThat(keeping(round(Book.UID, 2, Tier.NORMAL, AFTER, first.basis()), "ada"))
                .contains("changed its state");
    }

    @Test
    void an_import_or_a_restore_keeps_nothing() {
        another(ChangeEnded.End.APPLIED, Optional.empty());
        assertThat(keeping(replanned(2), "ada")).contains("something other than an applied change");
    }

    @ParameterizedTest
    @CsvSource({"pushed by hand, theirs", "before, pushed by hand"})
    void a_push_to_the_base_branch_before_or_after_the_apply_keeps_nothing(String theirBase, String myBase) {
        another(ChangeEnded.End.APPLIED, basis(theirBase, "theirs", "none"));
        assertThat(keeping(round(Book.UID, 2, Tier.NORMAL, AFTER, basis(myBase, "both", "none")), "ada"))
                .contains("changed its inputs");
    }

    @ParameterizedTest
    @CsvSource({"LOW, none, the tier changed", "NORMAL, a new one, the findings differ"})
    void another_verdict_keeps_nothing(Tier tier, String findings, String verdict) {
        anotherIsApplied();
        assertThat(keeping(round(Book.UID, 2, tier, AFTER, basis("theirs", "both", findings)), "ada"))
                .contains(verdict);
    }

    @Test
    void tier_high_keeps_nothing() {
        vote(round(Book.UID, 1, Tier.HIGH, AFTER, first.basis()), "ada", Decision.APPROVE);
        assertThat(keeping(round(Book.UID, 2, Tier.HIGH, AFTER, first.basis()), "ada"))
                .contains("only tiers low and normal");
    }

    @Test
    void a_finding_that_moved_to_another_line_is_the_same_finding() {
        assertThat(findings("shop/main.tf:3:1"))
                .isEqualTo(findings("shop/main.tf:9:1"))
                .isNotEqualTo(findings("shop/more.tf:3:1"));
    }

    private static Sha256 findings(String place) {
        return RoundBasis.digestOf(List.of(
                new Finding("a-rule", Severity.NOTE, Tier.NONE, place, "", "", "saw", "why", List.of(), "approvers")));
    }
}
