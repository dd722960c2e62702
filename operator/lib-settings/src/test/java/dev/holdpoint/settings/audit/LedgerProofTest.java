package dev.holdpoint.settings.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ForgeAccountSpec;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Enclosed;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.core.ledger.SignedEntry;
import dev.holdpoint.testing.Shop;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerProofTest {
    @TempDir
    Path folder;

    private Shop shop;
    private final List<SignedEntry> entries = new ArrayList<>();
    private Optional<Entry> last = Optional.empty();
    private Instant time = Shop.NOW;

    @BeforeEach
    void found() {
        shop = new Shop(folder);
    }

    private void add(String key, Fact... facts) {
        SshPrivateKey signer = shop.key(key);
        for (Fact fact : facts) {
            Map<String, Sha256> digests = new TreeMap<>();
            fact.attachments().forEach((name, bytes) -> digests.put(name, Sha256.of(bytes)));
            last = Optional.of(Entry.after(last, time, fact.kind(), fact.fields(), digests));
            byte[] bytes = last.get().bytes();
            entries.add(LedgerFolder.entry(last.get(), signer.sign(bytes, SignedEntry.NAMESPACE), fact.attachments()));
        }
    }

    private void whole() {
        add("attestor", shop.founding().toArray(Fact[]::new));
        add(
                "attestor",
                shop.vote("ada", "approve", 1),
                shop.approved(1, 1, "ada"),
                new PodIntended(new PlanApproved.Place(Shop.STACK, 1), "pod-1"));
    }

    /** Proven at once, and entry by entry as the roles do it: never with another result. */
    private String verdict(List<SignedEntry> these) {
        String whole = verdict(new LedgerProof(Optional.of(shop.root())), these);
        LedgerProof proof = new LedgerProof(Optional.of(shop.root()));
        LedgerProof.Result result = LedgerProof.nothing();
        for (SignedEntry next : these) {
            if (result instanceof LedgerProof.Result.Sound before) {
                result = proof.further(before, List.of(next));
            }
        }
        assertThat(verdict(result)).as("entry by entry").isEqualTo(whole);
        return whole;
    }

    private static String verdict(LedgerProof proof, List<SignedEntry> these) {
        return verdict(proof.prove(these, Optional.empty()));
    }

    private static String verdict(LedgerProof.Result result) {
        return switch (result) {
            case LedgerProof.Result.Broken(var file, var why) -> file + ": " + why;
            case LedgerProof.Result.Sound sound ->
                DecisionAudit.of(sound.history(), sound.settings()).stream()
                        .map(objection -> objection.entry() + ": " + objection.why())
                        .findFirst()
                        .orElse("sound");
        };
    }

    private static String verdict(LedgerProof proof, SortedMap<String, byte[]> files) {
        return switch (LedgerFolder.read(files)) {
            case LedgerFolder.Reading.Broken(var file, var why) -> file + ": " + why;
            case LedgerFolder.Reading.Entries(var these) -> verdict(proof, these);
        };
    }

    @Test
    void one_flipped_bit_in_any_region_breaks_it() {
        whole();
        SortedMap<String, byte[]> files = new TreeMap<>();
        entries.forEach(entry -> files.putAll(LedgerFolder.files(entry)));
        LedgerProof proof = new LedgerProof(Optional.of(shop.root()));
        assertThat(verdict(proof, files)).isEqualTo("sound");
        int tried = 0;
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            byte[] bytes = file.getValue();
            // A byte of every line, the first and the last.
            for (int i = 0; i < bytes.length; i = i == bytes.length - 1 ? i + 1 : Math.min(i + 29, bytes.length - 1)) {
                bytes[i] ^= 1;
                assertThat(verdict(proof, files))
                        .as("%s byte %d", file.getKey(), i)
                        .isNotEqualTo("sound");
                bytes[i] ^= 1;
                tried++;
            }
        }
        assertThat(tried).isGreaterThan(400);
        assertThat(verdict(proof, files)).isEqualTo("sound");
    }

    @Test
    void entries_before_the_repository_s_settings_bear_the_key_that_these_name() {
        add("mallory", shop.founding().getFirst());
        assertThat(verdict(entries)).isEqualTo("sound");
        add("attestor", shop.founding().get(1));
        assertThat(verdict(entries)).contains("00000001-settings.txt").contains("did not name then");
    }

    @Test
    void a_change_of_the_key_may_be_recorded_by_either_and_then_only_the_new_one_counts() {
        Fact change = shop.settings(shop.repository(2, "attestor2"), "ada", "ben");
        for (String recorder : List.of("attestor", "attestor2")) {
            entries.clear();
            last = Optional.empty();
            whole();
            add(recorder, change);
            assertThat(verdict(entries)).as(recorder).isEqualTo("sound");
            add("attestor", shop.vote("ada", "withdraw", 1));
            assertThat(verdict(entries)).contains("00000009-vote.txt");
            entries.removeLast();
        }
    }

    @Test
    void a_ledger_is_of_one_repository() {
        whole();
        var other = shop.repository(1, "attestor");
        other.getMetadata().setName("other");
        add("attestor", shop.settings(other, "ada", "ben"));
        assertThat(verdict(entries)).contains("this is the ledger of infra");
    }

    @Test
    void a_vote_is_judged_by_the_roster_of_its_time() {
        add("attestor", shop.founding().toArray(Fact[]::new));
        add("attestor", shop.vote("ada", "approve", 1));
        var without = shop.roster(2);
        without.getSpec().people = List.of(without.getSpec().people.get(1));
        without.getSpec().settingsSigners = List.of("ben");
        add("attestor", shop.settings(without, "ada", "ben"));
        assertThat(verdict(entries)).isEqualTo("sound");
        // Approved after she left: her vote counts no more.
        add("attestor", shop.approved(1, 1, "ada"));
        assertThat(verdict(entries)).contains("7: its quorum is not there");
    }

    @Test
    void an_approval_rests_on_the_settings_that_were_recorded_before_it() {
        // A policy that came into force in between: what the votes name is not what is in force any more.
        add("attestor", shop.founding().toArray(Fact[]::new));
        add("attestor", shop.vote("ada", "approve", 1), shop.settings(shop.policy(2), "ada", "ben"));
        add("attestor", shop.approved(1, 1, "ada"));
        assertThat(verdict(entries)).contains("7: its Settings-SHA256 is not the digest of the settings");
    }

    @Test
    void nor_on_settings_without_a_guard_that_stands_in_the_ledger_and_not_on_none() {
        add("attestor", shop.founding().toArray(Fact[]::new));
        add("attestor", shop.settings(shop.guard(1, "aws_db_instance.main"), "ada", "ben"));
        add("attestor", shop.vote("ada", "approve", 1), shop.approved(1, 1, "ada"));
        assertThat(verdict(entries)).contains("7: its Settings-SHA256");
        entries.clear();
        last = Optional.empty();
        add("attestor", shop.founding().subList(0, 3).toArray(Fact[]::new));
        add("attestor", shop.vote("ada", "approve", 1), shop.approved(1, 1, "ada"));
        assertThat(verdict(entries)).contains("5: the settings of the stack shop-prod are not recorded before it");
    }

    @Test
    void a_vote_recorded_after_its_round_expired_is_objected_to() {
        add("attestor", shop.founding().toArray(Fact[]::new));
        time = Shop.NOW.plus(Duration.ofDays(3));
        add("attestor", shop.vote("ada", "approve", 1));
        assertThat(verdict(entries)).contains("5: the vote does not verify: the round expired");
    }

    @Test
    void the_signature_of_another_entry_is_none() {
        whole();
        LedgerProof proof = new LedgerProof(Optional.of(shop.root()));
        SignedEntry old = entries.getLast();
        entries.set(
                entries.size() - 1,
                new SignedEntry(old.file(), old.bytes(), entries.getFirst().signature(), old.attachments()));
        assertThat(proof.prove(entries, Optional.empty())).isInstanceOf(LedgerProof.Result.Broken.class);
    }

    @Test
    void a_history_that_was_given_out_stays_as_it_was_when_entries_come_on_top() {
        add("attestor", shop.founding().toArray(Fact[]::new));
        add("attestor", shop.vote("ada", "approve", 1));
        LedgerProof proof = new LedgerProof(Optional.of(shop.root()));
        LedgerProof.Result.Sound known = (LedgerProof.Result.Sound) proof.prove(entries, Optional.empty());
        History before = known.history();
        long number = before.number();
        add("attestor", shop.vote("ada", "reject", 1));
        History after = ((LedgerProof.Result.Sound) proof.further(known, List.of(entries.getLast()))).history();

        String uid = shop.template(1).subject().uid();
        assertThat(before.number()).isEqualTo(number);
        assertThat(before.recorded(uid, 1).rejected()).isEmpty();
        assertThat(after.number()).isEqualTo(number + 1);
        assertThat(after.recorded(uid, 1).rejected()).containsExactly("ada");
    }

    /** Ada has the forge account 1 and Ben, who owns the agent, the account 2. */
    private void foundWithReviews(ForgeReviews counting) {
        shop.adjust = settings -> {
            if (settings instanceof ApproverRoster roster) {
                for (PersonSpec person : roster.getSpec().people) {
                    ForgeAccountSpec account = new ForgeAccountSpec();
                    account.forge = "git.shop.example";
                    account.id = roster.getSpec().people.indexOf(person) + 1L;
                    person.forgeAccounts = List.of(account);
                }
            } else if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().forgeReviews = counting;
            }
        };
        add("attestor", shop.founding().toArray(Fact[]::new));
    }

    private ReviewWitnessed review(String person, long account, Decision decision) {
        ForgeReview review = new ForgeReview(
                new ForgeAccount("git.shop.example", account),
                1,
                entries.size(),
                decision,
                Shop.PREVIEW,
                Shop.NOW,
                false);
        return new ReviewWitnessed(shop.poll(1), person, review, Shop.NOW);
    }

    private String verdictAfter(Fact... reviews) {
        add("attestor", reviews);
        add(
                "attestor",
                new PlanApproved(
                        shop.template(1),
                        Shop.PREVIEW,
                        new PlanApproved.Place(Shop.STACK, 1),
                        new PlanApproved.Tally(new Quorum(1, 0, false), List.of("ada")),
                        Enclosed.of(Shop.REVIEW)));
        return verdict(entries);
    }

    @Test
    void a_witnessed_review_is_an_approval_on_a_stack_that_counts_reviews() {
        foundWithReviews(ForgeReviews.Count);
        assertThat(verdictAfter(review("ada", 1, Decision.APPROVE))).isEqualTo("sound");
    }

    @Test
    void a_witnessed_approval_of_data_loss_needs_its_addresses_in_the_ledger() {
        foundWithReviews(ForgeReviews.Count);
        VoteContext plain = shop.poll(1);
        String text = new String(plain.template().render(), StandardCharsets.US_ASCII)
                .replace("Decision:\n", "Destroys: a.db\nDecision:\nConfirm:\n");
        VoteContext poll = new VoteContext(
                ApprovalStatement.parse(text.getBytes(StandardCharsets.US_ASCII))
                        .orThrow(),
                plain.previewCommit(),
                plain.stack(),
                plain.origin());

        ForgeReview typed = review("ada", 1, Decision.APPROVE).review().withTyped(Set.of("a.db", "private.text"));
        add("attestor", new ReviewWitnessed(poll, "ada", typed, Shop.NOW));
        assertThat(verdict(entries)).isEqualTo("sound");
        assertThat(entries.getLast().attachments().get("confirmed.txt"))
                .asString()
                .isEqualTo("a.db\n");

        add(
                "attestor",
                new ReviewWitnessed(
                        poll, "ada", review("ada", 1, Decision.APPROVE).review(), Shop.NOW));
        assertThat(verdict(entries)).contains("the review does not count: this plan destroys data");
    }

    @Test
    void the_attestor_cannot_witness_an_approval_on_a_stack_that_did_not_opt_in() {
        foundWithReviews(null);
        assertThat(verdictAfter(review("ada", 1, Decision.APPROVE))).contains("its quorum is not there");
    }

    @Test
    void the_attestor_cannot_put_a_name_on_the_review_of_another_account() {
        foundWithReviews(ForgeReviews.Count);
        assertThat(verdictAfter(review("ada", 2, Decision.APPROVE))).startsWith("5: the review does not count: ben");
    }

    @Test
    void a_dismissed_review_is_no_approval() {
        foundWithReviews(ForgeReviews.Count);
        ReviewWitnessed approval = review("ada", 1, Decision.APPROVE);
        assertThat(verdictAfter(approval, approval.dismissal())).contains("00000007-approved.txt", "[ada]");
    }

    @Test
    void no_approval_follows_a_rejection_by_review() {
        foundWithReviews(ForgeReviews.Count);
        add("attestor", review("ada", 1, Decision.REJECT));
        assertThat(verdictAfter()).contains("rejected by ada");
    }

    @Test
    void a_reviewer_ends_their_rejection_by_approving() {
        foundWithReviews(ForgeReviews.Count);
        add("attestor", review("ada", 1, Decision.REJECT));
        assertThat(verdictAfter(review("ada", 1, Decision.APPROVE))).isEqualTo("sound");
    }
}
