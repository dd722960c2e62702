package dev.holdpoint.core.ledger;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Selects the entries that a checkpoint carries. Readers recompute the selection, so changing it needs a new format.
 *
 * <p>A change is carried with all its entries or not at all. Every query about the present, about a time since the horizon,
 * or about the head of an open plan must give the same answer from the selection as from the whole ledger.
 */
final class Compaction {

    private final History history;
    private final CheckpointNeeds needs;

    /** No open or future plan is older. */
    private final Instant oldestPlan;

    /** The UIDs of the changes that are carried. */
    private final Set<String> changes = new HashSet<>();

    /** The digests of entries that are carried, with their changes. */
    private final Set<Sha256> heads = new HashSet<>();

    /** The heads at which each stack's baseline is carried. */
    private final Set<Sha256> moments = new HashSet<>();

    /** The stacks whose applies {@link KeepRules} follow, by the head from which they do. */
    private final Map<Sha256, Set<String>> followedFrom = new HashMap<>();

    private final Set<String> followed = new HashSet<>();
    private final Map<String, Baseline> baselines = new HashMap<>();

    /** The changes that later decisions on one stack start from, by UID. */
    private static final class Baseline {
        /** The last successful apply of the configuration, and all later orders. */
        private final NavigableMap<Long, String> orders = new TreeMap<>();

        private final Set<String> providers = new HashSet<>();
        private final Set<String> imported = new HashSet<>();
        private boolean summed;
        private long serial = -1;
        private Optional<String> newestState = Optional.empty();
        private Optional<String> lastLoss = Optional.empty();

        private void addTo(Set<String> changes) {
            changes.addAll(orders.values());
            newestState.ifPresent(changes::add);
            lastLoss.ifPresent(changes::add);
        }
    }

    private Compaction(History history, CheckpointNeeds needs) {
        this.history = history;
        this.needs = needs;
        this.oldestPlan = Stream.concat(
                        Stream.of(needs.horizon()),
                        history.entries().stream()
                                .filter(it -> needs.plans().contains(it.digest()))
                                .map(Entry::time))
                .min(Instant::compareTo)
                .orElseThrow();
    }

    static List<Proven> carried(History history, CheckpointNeeds needs) {
        return new Compaction(history.compacted(), needs).select();
    }

    private List<Proven> select() {
        List<Proven> entries = history.proven();
        int old = (int) entries.stream()
                .takeWhile(it -> it.entry().time().isBefore(needs.horizon()))
                .count();
        changes.addAll(needs.open());
        changes.addAll(needs.changes());
        moments.addAll(needs.plans());
        if (old > 0) {
            moments.add(entries.get(old - 1).entry().digest());
        }
        entries.forEach(this::unfinished);
        heads.addAll(needs.heads());
        heads.addAll(moments);
        BitSet kept = new BitSet();
        // A resume is carried too, or the tag of the pause before it could be pushed again.
        Set<Long> backends = new BackendHistory(entries).decisive();
        List<Intervention> pauses = new Interventions(history).decisive();
        Set<Long> takeIns = new TakeIns(history).decisive();
        for (int i = 0; i < entries.size(); i++) {
            Proven proven = entries.get(i);
            Sha256 digest = proven.entry().digest();
            follow(proven);
            followed.addAll(followedFrom.getOrDefault(digest, Set.of()));
            if (moments.contains(digest)) {
                baselines.values().forEach(baseline -> baseline.addTo(changes));
            }
            if (i >= old
                    || heads.contains(digest)
                    || backends.contains(proven.entry().number())
                    || proven.fact() instanceof SettingsRecorded
                    || proven.fact() instanceof LedgerGap
                    || takeIns.contains(proven.entry().number())
                    || pauses.contains(proven.fact())) {
                kept.set(i);
                changeOf(proven).ifPresent(changes::add);
            }
        }
        return counted(entries, kept);
    }

    /** The votes and orders of a change stay until its end is recorded, whatever the attestor says about the cluster. */
    private void unfinished(Proven proven) {
        Optional<String> uid = proven.changeUid().filter(it -> !history.ended(it));
        if (uid.isEmpty() || proven.fact() instanceof ChangeRefused) {
            return;
        }
        changes.add(uid.get());
        proven.poll()
                .filter(poll ->
                        poll.basis().isPresent() && poll.template().expires().isAfter(needs.horizon()))
                .ifPresent(poll -> {
                    heads.add(poll.template().pins().ledger());
                    followedFrom
                            .computeIfAbsent(poll.template().pins().ledger(), any -> new HashSet<>())
                            .add(poll.stack());
                });
        if (proven.fact() instanceof PlanApproved approved
                && approved.ballot().cover().isPresent()) {
            // Its apply pod counts the uses before this entry, so none may be noted on the entry itself.
            heads.add(proven.entry().previous());
        }
    }

    private void follow(Proven proven) {
        if (proven.fact() instanceof PlanApproved approved) {
            ordered(approved);
            if (approved.effects().isPresent()) {
                summed(approved, proven.entry().time());
            }
        } else if (proven.fact() instanceof ChangeEnded end) {
            end.order().ifPresent(order -> ended(end, order.place()));
        } else if (proven.fact() instanceof LedgerGap) {
            // OrderHistory starts again after a lost apply.
            baselines.values().forEach(baseline -> {
                baseline.summed = false;
                baseline.imported.clear();
            });
        }
    }

    private void ordered(PlanApproved approved) {
        String uid = approved.template().subject().uid();
        Baseline baseline = baselines.computeIfAbsent(approved.place().stack(), any -> new Baseline());
        baseline.orders.put(approved.place().order(), uid);
        if (baseline.providers.addAll(
                approved.providers().map(ProviderPermission::sources).orElse(List.of()))) {
            changes.add(uid);
        }
        // An unfinished change is carried anyway, and its own order is no earlier loss for it.
        if (approved.template().tier() == Tier.CRITICAL
                && approved.template().actions().takesAway()
                && history.ended(uid)) {
            baseline.lastLoss = Optional.of(uid);
        }
    }

    /** Carries the summaries that {@link OrderHistory} reads. Checkpoints of earlier releases follow no entry that has one. */
    private void summed(PlanApproved approved, Instant time) {
        Baseline baseline = baselines.get(approved.place().stack());
        boolean newTypes = baseline.imported.addAll(approved.summed(OrderEffects.Kind.IMPORT));
        boolean recentLift = !approved.summed(OrderEffects.Kind.LIFT).isEmpty()
                && time.plus(OrderHistory.LONGEST_LIFT).isAfter(oldestPlan);
        if (!baseline.summed || newTypes || recentLift) {
            changes.add(approved.template().subject().uid());
        }
        baseline.summed = true;
    }

    private void ended(ChangeEnded end, PlanApproved.Place place) {
        String uid = end.subject().uid();
        Baseline baseline = baselines.computeIfAbsent(place.stack(), any -> new Baseline());
        baseline.orders.put(place.order(), uid);
        boolean stateOnly = end.restoredFrom().isPresent()
                || history.approval(place)
                        .flatMap(PlanApproved::staging)
                        .filter(StagingRecord::stateOnly)
                        .isPresent();
        if (history.isFullApply(end) && !stateOnly) {
            baseline.orders.headMap(place.order()).clear();
        }
        end.state().filter(move -> move.serialAfter() > baseline.serial).ifPresent(move -> {
            baseline.serial = move.serialAfter();
            baseline.newestState = Optional.of(uid);
        });
        if (followed.contains(place.stack())) {
            changes.add(uid);
        }
    }

    private Optional<String> changeOf(Proven proven) {
        return proven.fact() instanceof PodIntended intent
                ? history.approval(intent.place())
                        .map(approved -> approved.template().subject().uid())
                : proven.changeUid();
    }

    /** The carried entries, each with the uses of auto-approval rules that are left out before it. */
    private List<Proven> counted(List<Proven> entries, BitSet kept) {
        List<Proven> carried = new ArrayList<>();
        Map<Proven.Rule, Integer> uses = new HashMap<>();
        for (int i = 0; i < entries.size(); i++) {
            Proven proven = entries.get(i);
            proven.omittedUses().forEach((rule, count) -> uses.merge(rule, count, Integer::sum));
            if (kept.get(i) || changeOf(proven).filter(changes::contains).isPresent()) {
                carried.add(new Proven(proven.entry(), proven.fact(), uses));
                uses.clear();
            } else if (proven.fact() instanceof PlanApproved approved) {
                approved.ballot()
                        .cover()
                        .ifPresent(cover -> uses.merge(new Proven.Rule(cover.policy(), cover.rule()), 1, Integer::sum));
            }
        }
        return List.copyOf(carried);
    }
}
