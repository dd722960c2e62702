package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An entry of a verified ledger, with its parsed content.
 *
 * @param omittedUses how often each auto-approval rule was used by the entries that a checkpoint left out right before this one
 */
public record Proven(Entry entry, Fact fact, Map<Rule, Integer> omittedUses) {

    /** An auto-approval rule of a policy. */
    public record Rule(String policy, String name) {}

    public Proven {
        omittedUses = Map.copyOf(omittedUses);
    }

    public Proven(Entry entry, Fact fact) {
        this(entry, fact, Map.of());
    }

    /** The entries up to the one with this digest; empty if it is not among them. */
    public static Optional<List<Proven>> upTo(List<Proven> entries, Sha256 head) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            Entry entry = entries.get(i).entry;
            boolean followed =
                    i + 1 < entries.size() && entries.get(i + 1).entry.number() == entry.number() + 1;
            // Reading a digest from the next entry is cheaper than hashing.
            if (head.equals(followed ? entries.get(i + 1).entry.previous() : entry.digest())) {
                return Optional.of(entries.subList(0, i + 1));
            }
        }
        return head.equals(Entry.ROOT) ? Optional.of(List.of()) : Optional.empty();
    }

    /** The round that a vote or a review is about. */
    public Optional<VoteContext> poll() {
        return fact instanceof Decided decided ? Optional.of(decided.poll()) : Optional.empty();
    }

    /** Empty for settings, checkpoints and intents, which name no change. */
    public Optional<String> changeUid() {
        return Optional.ofNullable(entry.fields().get("Change-UID"));
    }
}
