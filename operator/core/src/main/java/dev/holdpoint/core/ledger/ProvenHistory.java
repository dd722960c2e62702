package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Answers from entries that {@link Chain} has proven. Nobody adds to it after that. */
final class ProvenHistory implements History {
    /** Two attestors' clocks may differ by so much, while one takes over from the other. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    private final List<Proven> proven = new ArrayList<>();
    private final Map<Round, Notes> rounds = new HashMap<>();
    private final Map<Round, List<ReviewWitnessed>> reviews = new HashMap<>();
    private final Map<String, List<VoteContext>> polls = new HashMap<>();
    private final Map<OrderKey, Long> orders = new HashMap<>();
    private final Map<PlanApproved.Place, PlanApproved> approvals = new HashMap<>();
    private final Map<PlanApproved.Place, String> intents = new HashMap<>();
    private final Map<String, Long> lastOrders = new HashMap<>();
    private final Set<String> ended = new HashSet<>();
    private final Set<Round> refused = new HashSet<>();
    private final Map<String, ChangeEnded.StateMove> lastStates = new HashMap<>();
    private final Map<String, SettingsDocument> settings = new HashMap<>();
    private Sha256 head = Entry.ROOT;
    private Instant latest = Instant.EPOCH;

    ProvenHistory() {}

    /** One that may be added to without touching this one: what is in the collections never changes. */
    ProvenHistory(ProvenHistory before) {
        proven.addAll(before.proven);
        rounds.putAll(before.rounds);
        reviews.putAll(before.reviews);
        polls.putAll(before.polls);
        orders.putAll(before.orders);
        approvals.putAll(before.approvals);
        intents.putAll(before.intents);
        lastOrders.putAll(before.lastOrders);
        ended.addAll(before.ended);
        refused.addAll(before.refused);
        lastStates.putAll(before.lastStates);
        settings.putAll(before.settings);
        head = before.head;
        latest = before.latest;
    }

    private record Round(String changeUid, int round) {}

    private record OrderKey(String changeUid, int round, Sha256 plan) {}

    /** What is recorded about the votes of one round. */
    private record Notes(Set<Sha256> votes, Set<String> approved, Set<String> rejected, Set<String> withdrawn) {
        static final Notes NONE = new Notes(Set.of(), Set.of(), Set.of(), Set.of());

        Notes with(VoteRecorded vote) {
            Set<Sha256> now = and(votes, vote.digest());
            return switch (vote.decision()) {
                case APPROVE -> new Notes(now, and(approved, vote.person()), rejected, withdrawn);
                case REJECT -> new Notes(now, approved, and(rejected, vote.person()), withdrawn);
                case WITHDRAW -> new Notes(now, approved, rejected, and(withdrawn, vote.person()));
            };
        }

        private static <T> Set<T> and(Set<T> some, T one) {
            Set<T> more = new HashSet<>(some);
            more.add(one);
            return Set.copyOf(more);
        }
    }

    void add(Proven next) {
        Fact fact = next.fact().remembered();
        proven.add(new Proven(next.entry(), fact));
        head = next.entry().digest();
        latest = latest.isAfter(next.entry().time()) ? latest : next.entry().time();
        switch (fact) {
            case SettingsRecorded it -> {
                SettingsDocument.Id id = it.document().id();
                settings.put(settingsKey(id.kind(), id.name()), it.document());
            }
            case VoteRecorded it -> {
                Round round = new Round(
                        it.poll().template().subject().uid(),
                        it.poll().template().round());
                rounds.put(round, rounds.getOrDefault(round, Notes.NONE).with(it));
                add(it.poll());
            }
            case ReviewWitnessed it -> add(it);
            case PlanApproved it -> {
                orders.put(
                        new OrderKey(
                                it.template().subject().uid(), it.template().round(), it.plan()),
                        it.place().order());
                approvals.put(it.place(), it);
                lastOrders.put(it.place().stack(), it.place().order());
            }
            case PodIntended it -> intents.put(it.place(), it.podUid());
            case ChangeRefused it ->
                refused.add(new Round(it.subject().uid(), it.subject().round()));
            case ChangeEnded it -> add(it);
        }
    }

    private void add(VoteContext poll) {
        String uid = poll.template().subject().uid();
        SortedMap<Integer, VoteContext> byRound = new TreeMap<>();
        polls(uid).forEach(it -> byRound.put(it.template().round(), it));
        byRound.put(poll.template().round(), poll);
        polls.put(uid, List.copyOf(byRound.values()));
    }

    @Override
    public List<VoteContext> polls(String changeUid) {
        return polls.getOrDefault(changeUid, List.of());
    }

    private void add(ReviewWitnessed seen) {
        add(seen.poll());
        String uid = seen.poll().template().subject().uid();
        int round = seen.poll().template().round();
        List<ReviewWitnessed> standing = new ArrayList<>(reviews(uid, round));
        standing.removeIf(
                before -> before.review().digest().equals(seen.review().digest()));
        if (!seen.review().dismissed()) {
            standing.add(seen);
        }
        reviews.put(new Round(uid, round), List.copyOf(standing));
    }

    @Override
    public List<ReviewWitnessed> reviews(String changeUid, int round) {
        return reviews.getOrDefault(new Round(changeUid, round), List.of());
    }

    private void add(ChangeEnded end) {
        ended.add(end.subject().uid());
        if (end.order().isPresent() && end.state().isPresent()) {
            lastStates.merge(
                    end.order().get().place().stack(),
                    end.state().get(),
                    (before, now) -> now.serialAfter() > before.serialAfter() ? now : before);
        }
    }

    @Override
    public Optional<PlanApproved> approval(PlanApproved.Place place) {
        return Optional.ofNullable(approvals.get(place));
    }

    /** People whose recorded approve nobody took back. */
    Set<String> standingApprovals(String changeUid, int round) {
        Notes notes = rounds.getOrDefault(new Round(changeUid, round), Notes.NONE);
        Set<String> standing = new HashSet<>(notes.approved);
        reviews(changeUid, round).forEach(seen -> standing.add(seen.person()));
        standing.removeAll(notes.withdrawn);
        standing.removeAll(recorded(changeUid, round).rejected());
        return standing;
    }

    private static String settingsKey(String kind, String name) {
        return kind + " " + name;
    }

    /** The latest time that any entry bears. */
    Instant latest() {
        return latest;
    }

    @Override
    public Instant timeOfNext(Instant now) {
        Instant earliest = latest.minus(CLOCK_TOLERANCE);
        return now.isBefore(earliest) ? earliest : now;
    }

    @Override
    public List<Proven> proven() {
        return Collections.unmodifiableList(proven);
    }

    @Override
    public List<Entry> entries() {
        return proven.stream().map(Proven::entry).toList();
    }

    @Override
    public long number() {
        return proven.size();
    }

    @Override
    public Sha256 head() {
        return head;
    }

    /** Each entry names the one before it. Whoever asks mostly has a head that is not old. */
    @Override
    public boolean contains(Sha256 other) {
        return other.equals(head)
                || proven.reversed().stream()
                        .anyMatch(one -> one.entry().previous().equals(other));
    }

    @Override
    public Recorded recorded(String changeUid, int round) {
        Notes notes = rounds.getOrDefault(new Round(changeUid, round), Notes.NONE);
        Set<Sha256> votes = new HashSet<>(notes.votes);
        Set<String> rejected = new HashSet<>(notes.rejected);
        for (ReviewWitnessed seen : reviews(changeUid, round)) {
            votes.add(seen.review().digest());
            if (seen.review().decision() == Decision.REJECT) {
                rejected.add(seen.person());
            }
        }
        return new Recorded(votes, rejected, notes.withdrawn);
    }

    @Override
    public Optional<Long> order(String changeUid, int round, Sha256 plan) {
        return Optional.ofNullable(orders.get(new OrderKey(changeUid, round, plan)));
    }

    @Override
    public long lastOrder(String stack) {
        return lastOrders.getOrDefault(stack, 0L);
    }

    @Override
    public Optional<ChangeEnded.StateMove> lastState(String stack) {
        return Optional.ofNullable(lastStates.get(stack));
    }

    @Override
    public Optional<String> intent(String stack, long order) {
        return order < 1 ? Optional.empty() : Optional.ofNullable(intents.get(new PlanApproved.Place(stack, order)));
    }

    @Override
    public boolean refused(String changeUid, int round) {
        return refused.contains(new Round(changeUid, round));
    }

    @Override
    public boolean ended(String changeUid) {
        return ended.contains(changeUid);
    }

    @Override
    public Optional<SettingsDocument> settings(String kind, String name) {
        return Optional.ofNullable(settings.get(settingsKey(kind, name)));
    }
}
