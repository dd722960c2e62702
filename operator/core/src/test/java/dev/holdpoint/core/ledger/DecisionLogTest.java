package dev.holdpoint.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.RoundContent;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which decisions count. The entries are not signed, because the chain verifies them before. */
class DecisionLogTest {
    private final List<Fact> facts = new ArrayList<>();

    private static VoteContext round(int number, String content, int required) {
        Sha256 digest = Sha256.of(content.getBytes(StandardCharsets.UTF_8));
        return new VoteContext(Book.template(number), "a".repeat(40), "shop", new Origin("agent", Set.of()))
                .with(Optional.of(new RoundContent(digest, digest, required)));
    }

    private void sign(VoteContext round, String person, Decision decision, int number, long time) {
        String name = round.template().tagPrefix() + person + "/" + number;
        String raw = "object " + round.previewCommit() + "\ntype commit\ntag " + name + "\ntagger x <x> " + time
                + " +0000\n\n" + decision + "\n-----BEGIN \n";
        facts.add(new VoteRecorded(
                round, person, decision, "key", new SignedTag(name, raw.getBytes(StandardCharsets.UTF_8))));
    }

    private ReviewWitnessed click(VoteContext round, String person, Decision decision, long id) {
        ReviewWitnessed seen = new ReviewWitnessed(
                round,
                person,
                new ForgeReview(
                        new ForgeAccount("git.example", 1),
                        1,
                        id,
                        decision,
                        round.previewCommit(),
                        Instant.EPOCH,
                        false),
                Instant.EPOCH);
        facts.add(seen);
        return seen;
    }

    private List<String> rejections(VoteContext round) {
        return new DecisionLog(round.template().subject().uid(), facts)
                .rejections(round, round.content().orElseThrow().required()).stream()
                        .map(it -> it.person() + (it.blocks() ? " blocks" : " is shown"))
                        .toList();
    }

    @Test
    void an_approval_from_a_clock_that_is_ahead_ends_no_later_rejection() {
        sign(round(1, "x", 1), "ada", Decision.APPROVE, 1, 500);
        sign(round(1, "x", 1), "ada", Decision.REJECT, 2, 300);
        assertThat(rejections(round(1, "x", 1))).containsExactly("ada blocks");
    }

    @Test
    void deleting_a_request_for_changes_does_not_revive_the_approval_before_it() {
        click(round(1, "x", 1), "ada", Decision.REJECT, 2);
        click(round(1, "x", 1), "ada", Decision.APPROVE, 1);
        assertThat(rejections(round(1, "x", 1))).containsExactly("ada blocks");
    }

    @Test
    void approving_a_correction_does_not_allow_the_rejected_content() {
        click(round(1, "x", 1), "ada", Decision.REJECT, 1);
        assertThat(rejections(round(2, "y", 1))).containsExactly("ada is shown");
        click(round(2, "y", 1), "ada", Decision.APPROVE, 2);
        assertThat(rejections(round(2, "y", 1))).isEmpty();
        assertThat(rejections(round(3, "x", 1))).containsExactly("ada blocks");
    }

    @Test
    void an_overruling_needs_more_than_the_quorum_of_its_own_round_and_then_stays() {
        VoteContext high = round(1, "x", 2);
        sign(high, "ada", Decision.REJECT, 1, 1);
        click(high, "ben", Decision.APPROVE, 1);
        click(high, "carl", Decision.APPROVE, 2);
        assertThat(rejections(round(2, "x", 1))).containsExactly("ada blocks");

        facts.add(click(high, "dora", Decision.APPROVE, 3).dismissal());
        assertThat(rejections(high)).containsExactly("ada blocks");
        assertThat(rejections(round(2, "x", 3))).isEmpty();
    }

    @Test
    void clicks_of_two_people_who_signed_rejections_do_not_overrule_each_other() {
        sign(round(1, "x", 1), "ada", Decision.REJECT, 1, 1);
        sign(round(1, "x", 1), "ben", Decision.REJECT, 1, 1);
        List.of("ada", "ben", "carl")
                .forEach(person -> click(round(2, "x", 1), person, Decision.APPROVE, facts.size()));
        assertThat(rejections(round(3, "x", 1))).containsExactly("ada blocks", "ben blocks");
    }
}
