package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A verified ledger and the queries on it. Having one means that its links, numbers, signatures and attachments were
 * verified; the answers are pure functions of the entries.
 *
 * <p>A role's history has only the entries that the last {@link Checkpoint} carries, and all since. Code that reads the
 * entries of finished changes needs a rule in {@link Compaction} or an item in {@link CheckpointNeeds}.
 */
public interface History {
    /** The entries with what they say, oldest first. Before a checkpoint, their numbers may have gaps. */
    List<Proven> proven();

    /** The same without the entries that the last checkpoint left out. */
    History compacted();

    /** The number of the last checkpoint; 0 when there is none. */
    long checkpoint();

    /** The horizon of the last checkpoint; {@link Instant#MIN} when there is none. */
    Instant horizon();

    /** The entries, oldest first. */
    List<Entry> entries();

    /** Number of the newest entry; 0 when there is none. */
    long number();

    /** Digest of the newest entry; {@link Entry#ROOT} when there is none. */
    Sha256 head();

    /** Whether one of its entries has this digest; {@link Entry#ROOT} always counts. */
    boolean contains(Sha256 head);

    /**
     * The time of an entry that is written now. When the clock lies so far behind the latest entry that nothing could follow it,
     * that is the earliest time that may: whoever wrote with a clock that was ahead keeps nobody from writing.
     */
    Instant timeOfNext(Instant now);

    /** The entry that would follow, with {@link #timeOfNext}. */
    default Entry next(Instant now, EntryKind kind, Map<String, String> fields, Map<String, byte[]> attachments) {
        SortedMap<String, Sha256> digests = new TreeMap<>();
        attachments.forEach((name, bytes) -> digests.put(name, Sha256.of(bytes)));
        return new Entry(
                LedgerGap.numberAfter(number(), kind, fields),
                head(),
                timeOfNext(now),
                kind,
                new TreeMap<>(fields),
                digests);
    }

    /** The takeovers after lost entries, newest first. */
    List<LedgerGap> gaps();

    /** The time of the newest gap; {@link Instant#MIN} when there is none. */
    Instant continuedAt();

    /** What is recorded about the votes of one round. */
    Recorded recorded(String changeUid, int round);

    /** The forge reviews of one round that were recorded and not dismissed since, oldest first. */
    List<ReviewWitnessed> reviews(String changeUid, int round);

    /** The rounds of a change that have a recorded vote or review, oldest first, each as its latest entry describes it. */
    List<VoteContext> polls(String changeUid);

    /** The order number that this approval got: this change, round and plan. */
    Optional<Long> order(String changeUid, int round, Sha256 plan);

    /** The highest order number that was ever given for this stack; 0 when none. */
    long lastOrder(String stack);

    /** The plan that this order of this stack was given to. */
    Optional<PlanApproved> approval(PlanApproved.Place place);

    /** Whether a change ended with the apply of its whole configuration, an import or a restore. */
    default boolean isFullApply(ChangeEnded end) {
        return end.end() == ChangeEnded.End.APPLIED
                && end.order()
                        .flatMap(order -> approval(order.place()))
                        .filter(PlanApproved::isPartial)
                        .isEmpty();
    }

    /** The summary of a change's order. It is empty without an order, and for an order of an early release. */
    default OrderEffects effects(ChangeEnded end) {
        return end.order()
                .flatMap(order -> approval(order.place()))
                .flatMap(PlanApproved::effects)
                .orElse(OrderEffects.NONE);
    }

    /** The newest state of this stack that any end of a change shows; empty when none does. */
    Optional<ChangeEnded.StateMove> lastState(String stack);

    /** The pod that may claim this order of this stack. */
    Optional<String> intent(String stack, long order);

    /** The entries that stop an apply of this change, oldest first. See {@link Interventions}. */
    List<Intervention> stops(String changeUid);

    /** The entries that pause or resume applies, newest first. See {@link Interventions}. */
    List<Intervention> pauses();

    /** Whether it is recorded that this round was refused. */
    boolean refused(String changeUid, int round);

    /** Whether the change has an end, or an entry before a gap. Enough for a change that has an entry; else see {@link #isArchived}. */
    boolean ended(String changeUid);

    /**
     * Whether the last checkpoint says that this change has ended, and has left out its entries; or a gap has ended it.
     *
     * @param created by the API server's clock
     */
    boolean isArchived(String changeUid, Instant created);

    /** The settings of this kind and name that came into force last. */
    Optional<SettingsDocument> settings(String kind, String name);
}
