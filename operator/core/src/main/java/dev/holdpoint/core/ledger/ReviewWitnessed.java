package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A forge review that the attestor saw. Unlike a {@link VoteRecorded}, it carries no signature by the person: offline, only the
 * attestor's signature on the entry proves it.
 *
 * @param person on the roster of that time
 * @param review if it is dismissed, this entry takes back the approval that an earlier entry recorded: the review was dismissed,
 *     deleted or replaced on the forge
 * @param published when the round's plan was published
 */
public record ReviewWitnessed(VoteContext poll, String person, ForgeReview review, Instant published)
        implements Fact, Decided {

    /** The statement's addresses that the reviewer typed, one a line. No other text of a review is recorded. */
    static final String CONFIRMED = "confirmed.txt";

    /** @throws IllegalArgumentException if it would take back a rejection */
    public ReviewWitnessed {
        FactReader.demand(
                !review.dismissed() || review.decision() == Decision.APPROVE, "a rejection is never taken back");
        review = review.withTyped(poll.template().actions().destroys().stream()
                .filter(review.typed()::contains)
                .collect(Collectors.toSet()));
    }

    @Override
    public Decision decision() {
        return review.decision();
    }

    @Override
    public Sha256 digest() {
        return review.digest();
    }

    @Override
    public ReviewWitnessed with(VoteContext round) {
        return new ReviewWitnessed(round, person, review, published);
    }

    /** The entry that takes this approval back. */
    public ReviewWitnessed dismissal() {
        return new ReviewWitnessed(
                poll, person, review.with(review.commit(), true).withTyped(Set.of()), published);
    }

    static ReviewWitnessed read(FactReader in) {
        ForgeReview review = new ForgeReview(
                new ForgeAccount(in.text("Forge"), in.number("Account")),
                in.number("Pull-Request"),
                in.number("Review"),
                in.decision("Decision"),
                in.text("Preview-Commit"),
                Instant.parse(in.text("Submitted")),
                in.text("Dismissed").equals("yes"),
                in.optionalAttachment(CONFIRMED)
                        .map(bytes -> new String(bytes, StandardCharsets.US_ASCII)
                                .lines()
                                .collect(Collectors.toSet()))
                        .orElse(Set.of()));
        return new ReviewWitnessed(
                VoteContextRecord.read(in), in.text("Person"), review, Instant.parse(in.text("Published")));
    }

    @Override
    public EntryKind kind() {
        return EntryKind.REVIEW;
    }

    @Override
    public Map<String, String> fields() {
        Map<String, String> fields = VoteContextRecord.fields(poll);
        fields.put("Person", person);
        fields.put("Decision", review.decision().word());
        fields.put("Forge", review.account().forge());
        fields.put("Account", Long.toString(review.account().id()));
        fields.put("Pull-Request", Long.toString(review.pullRequest()));
        fields.put("Review", Long.toString(review.id()));
        fields.put("Submitted", review.submitted().toString());
        fields.put("Published", published.toString());
        fields.put("Dismissed", review.dismissed() ? "yes" : "no");
        return fields;
    }

    @Override
    public Map<String, byte[]> attachments() {
        Map<String, byte[]> files = VoteContextRecord.attachments(poll);
        if (!review.typed().isEmpty()) {
            String lines = String.join("\n", new TreeSet<>(review.typed())) + "\n";
            files.put(CONFIRMED, lines.getBytes(StandardCharsets.US_ASCII));
        }
        return files;
    }
}
