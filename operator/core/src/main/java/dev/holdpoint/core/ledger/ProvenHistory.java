package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Answers from entries that {@link Chain} has proven. Immutable. */
final class ProvenHistory implements History {

    /** Two attestors' clocks may differ by so much, while one takes over from the other. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    /** The entries of the last checkpoint, and all since. */
    private final EntryLog current;

    /** Present in a history that forgets nothing at a checkpoint. */
    private final Optional<EntryLog> whole;

    private final Cut cut;
    private final Sha256 head;
    private final Instant latest;

    /** The last checkpoint. */
    private record Cut(long number, Instant horizon, Set<String> open) {}

    private ProvenHistory(EntryLog current, Optional<EntryLog> whole, Cut cut, Sha256 head, Instant latest) {
        this.current = current;
        this.whole = whole;
        this.cut = cut;
        this.head = head;
        this.latest = latest;
    }

    /** @param whole whether entries that a checkpoint leaves out stay in the history */
    static ProvenHistory empty(boolean whole) {
        return new ProvenHistory(
                new EntryLog(),
                whole ? Optional.of(new EntryLog()) : Optional.empty(),
                new Cut(0, Instant.MIN, Set.of()),
                Entry.ROOT,
                Instant.EPOCH);
    }

    ProvenHistory with(Proven next) {
        Entry entry = next.entry();
        Proven remembered = new Proven(entry, next.fact().remembered());
        EntryLog before = current;
        Cut last = cut;
        Instant time = later(latest, entry.time());
        if (next.fact() instanceof Checkpoint checkpoint) {
            Checkpoint.Contents contents = checkpoint.contents().orElseThrow();
            before = EntryLog.of(contents.carried());
            last = new Cut(
                    entry.number(),
                    checkpoint.horizon(),
                    Set.copyOf(contents.needs().open()));
            time = contents.carried().stream().map(it -> it.entry().time()).reduce(time, ProvenHistory::later);
        }
        return new ProvenHistory(
                before.with(remembered), whole.map(log -> log.with(remembered)), last, entry.digest(), time);
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private EntryLog log() {
        return whole.orElse(current);
    }

    @Override
    public ProvenHistory compacted() {
        return new ProvenHistory(current, Optional.empty(), cut, head, latest);
    }

    @Override
    public long checkpoint() {
        return cut.number;
    }

    @Override
    public Instant horizon() {
        return cut.horizon;
    }

    /** Oldest first. */
    private <T extends Fact> List<T> of(String changeUid, Class<T> type) {
        return log().newest(new EntryLog.Key.Change(changeUid), type).toList().reversed();
    }

    @Override
    public List<VoteContext> polls(String changeUid) {
        SortedMap<Integer, VoteContext> byRound = new TreeMap<>();
        for (Fact fact : of(changeUid, Fact.class)) {
            if (fact instanceof VoteRecorded vote) {
                byRound.put(vote.poll().template().round(), vote.poll());
            } else if (fact instanceof ReviewWitnessed seen) {
                byRound.put(seen.poll().template().round(), seen.poll());
            }
        }
        return List.copyOf(byRound.values());
    }

    @Override
    public List<ReviewWitnessed> reviews(String changeUid, int round) {
        List<ReviewWitnessed> standing = new ArrayList<>();
        for (ReviewWitnessed seen : of(changeUid, ReviewWitnessed.class)) {
            if (seen.poll().template().round() == round) {
                standing.removeIf(
                        before -> before.review().digest().equals(seen.review().digest()));
                if (!seen.review().dismissed()) {
                    standing.add(seen);
                }
            }
        }
        return List.copyOf(standing);
    }

    @Override
    public Recorded recorded(String changeUid, int round) {
        return decisions(changeUid).recorded(round);
    }

    DecisionLog decisions(String changeUid) {
        return new DecisionLog(changeUid, of(changeUid, Fact.class));
    }

    @Override
    public Optional<PlanApproved> approval(PlanApproved.Place place) {
        return log().newest(new EntryLog.Key.Order(place), PlanApproved.class).findFirst();
    }

    /** The latest time that any entry bears. */
    Instant latest() {
        return latest;
    }

    @Override
    public Instant timeOfNext(Instant now) {
        return later(now, latest.minus(CLOCK_TOLERANCE));
    }

    @Override
    public List<Proven> proven() {
        return log().all();
    }

    @Override
    public List<Entry> entries() {
        return proven().stream().map(Proven::entry).toList();
    }

    @Override
    public long number() {
        return proven().isEmpty() ? 0 : proven().getLast().entry().number();
    }

    @Override
    public Sha256 head() {
        return head;
    }

    @Override
    public boolean contains(Sha256 other) {
        return other.equals(Entry.ROOT) || log().has(new EntryLog.Key.Digest(other));
    }

    @Override
    public Optional<Long> order(String changeUid, int round, Sha256 plan) {
        return of(changeUid, PlanApproved.class).stream()
                .filter(it -> it.template().round() == round && it.plan().equals(plan))
                .map(it -> it.place().order())
                .findFirst();
    }

    @Override
    public long lastOrder(String stack) {
        long recorded = log().newest(new EntryLog.Key.Orders(stack), PlanApproved.class)
                .map(it -> it.place().order())
                .findFirst()
                .orElse(0L);
        return atGaps(stack).map(LedgerGap.Stack::order).reduce(recorded, Math::max);
    }

    private Stream<LedgerGap.Stack> atGaps(String stack) {
        return gaps().stream().flatMap(gap -> gap.stack(stack).stream());
    }

    @Override
    public List<LedgerGap> gaps() {
        return log().newest(new EntryLog.Key.Gaps(), LedgerGap.class).toList();
    }

    private Optional<Entry> lastGap() {
        return log().newest(new EntryLog.Key.Gaps()).map(Proven::entry).findFirst();
    }

    @Override
    public Instant continuedAt() {
        return lastGap().map(Entry::time).orElse(Instant.MIN);
    }

    @Override
    public Optional<ChangeEnded.StateMove> lastState(String stack) {
        return Stream.concat(
                        log().newest(new EntryLog.Key.Ends(stack), ChangeEnded.class)
                                .map(ChangeEnded::state),
                        atGaps(stack).map(LedgerGap.Stack::state))
                .flatMap(Optional::stream)
                .reduce((later, earlier) -> later.serialAfter() > earlier.serialAfter() ? later : earlier);
    }

    @Override
    public Optional<String> intent(String stack, long order) {
        return order < 1
                ? Optional.empty()
                : log().newest(new EntryLog.Key.Order(new PlanApproved.Place(stack, order)), PodIntended.class)
                        .map(PodIntended::podUid)
                        .findFirst();
    }

    @Override
    public List<Intervention> stops(String changeUid) {
        return of(changeUid, Intervention.class);
    }

    @Override
    public List<Intervention> pauses() {
        return log().newest(new EntryLog.Key.Pauses(), Fact.class)
                .map(it -> it instanceof LedgerGap gap ? gap.pause() : (Intervention) it)
                .toList();
    }

    @Override
    public boolean refused(String changeUid, int round) {
        return of(changeUid, ChangeRefused.class).stream()
                .anyMatch(it -> it.subject().round() == round);
    }

    @Override
    public boolean ended(String changeUid) {
        return !of(changeUid, ChangeEnded.class).isEmpty()
                || lastGap()
                        .filter(gap -> log().newest(new EntryLog.Key.Change(changeUid))
                                .anyMatch(it -> it.entry().number() < gap.number()))
                        .isPresent();
    }

    @Override
    public boolean isArchived(String changeUid, Instant created) {
        return created.isBefore(continuedAt())
                || (created.isBefore(cut.horizon)
                        && !cut.open.contains(changeUid)
                        && !current.has(new EntryLog.Key.Change(changeUid)));
    }

    @Override
    public Optional<SettingsDocument> settings(String kind, String name) {
        return log().newest(new EntryLog.Key.Settings(kind, name), SettingsRecorded.class)
                .map(SettingsRecorded::document)
                .findFirst();
    }
}
