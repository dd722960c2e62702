package dev.holdpoint.reconcile.round;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Dissent;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.RoundBasis;
import dev.holdpoint.core.approval.Vote;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.KeepRules;
import dev.holdpoint.core.ledger.KeptRound;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.KeptTiers;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.RoundSources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the approvals of a change's earlier rounds that count in the current one, if the stack's policies keep approvals. */
public final class EarlierRounds {
    private static final int REMEMBERED = 8;

    private final RoundDerivation rounds;
    private final StoredPlans plans;
    /** By UID, the latest rounds that this process has verified. The ledger has a round only from its first vote on. */
    private final BoundedCache<List<VoteContext>> verified = new BoundedCache<>();
    /** Both rounds are immutable, and the comparison opens two plan files. */
    private final BoundedCache<Optional<String>> compared = new BoundedCache<>();

    /** Where a role gets the plan of an earlier round. */
    @FunctionalInterface
    public interface StoredPlans {
        /** Empty if it is gone. */
        Optional<Supplier<byte[]>> of(ChangeContext context, ApprovalStatement round);
    }

    public EarlierRounds(RoundDerivation rounds, StoredPlans plans) {
        this.rounds = rounds;
        this.plans = plans;
    }

    /** Remembers a round whose published review equals the caller's own, so that a vote can be recorded after the round's end. */
    public void remember(VoteContext poll) {
        String uid = poll.template().subject().uid();
        Stream<VoteContext> before =
                verified.get(uid).orElse(List.of()).stream().filter(it -> round(it) < round(poll));
        verified.put(
                uid, Stream.concat(Stream.of(poll), before).limit(REMEMBERED).toList());
    }

    /** A round whose review an attestor found to match its plan. The ledger has a basis for no other. */
    Optional<VoteContext> verified(ChangeContext context, int round) {
        return Stream.concat(
                        context.history().polls(context.uid()).stream()
                                .filter(poll -> poll.basis().isPresent()),
                        verified.get(context.uid()).orElse(List.of()).stream())
                .filter(poll -> round(poll) == round)
                .findFirst();
    }

    /** The basis of a round; empty if the policies keep no approvals, or if the round is no plain apply of its own edits. */
    static Optional<RoundBasis> basis(
            ChangeContext context, ChangeBranch.Standing standing, RoundSources sources, Preview preview) {
        if (tiers(context).isEmpty()
                || ChangeOperation.of(context.change()).storesState()
                || context.change().getSpec().appliesInPart()
                || context.awaitsOutsideEdits(sources.plan())
                || !standing.unapplied().isEmpty()) {
            return Optional.empty();
        }
        return standing.baseTree()
                .map(baseTree -> new RoundBasis(
                        RoundDerivation.publishedAt(sources),
                        standing.base(),
                        standing.sourceCommit(),
                        baseTree.digest(),
                        standing.tree().digest(),
                        RoundBasis.digestOf(preview.derived().verdict().findings())));
    }

    private static Set<Tier> tiers(ChangeContext context) {
        return KeptTiers.of(context.settings().policySpecs());
    }

    /** Only the ledger entries that earlier rounds lack, for a round that has its order. */
    KeptApprovals unrecorded(ChangeContext context, VoteContext current, RoundReviews reviews, Instant now) {
        List<Fact> unrecorded = count(context, current, reviews, now).stream()
                .flatMap(it -> unrecorded(context, it, false))
                .toList();
        return new KeptApprovals(List.of(), unrecorded, Optional.empty());
    }

    KeptApprovals keep(
            ChangeContext context,
            ChangeBranch.Standing standing,
            RoundSources sources,
            VoteContext current,
            RoundReviews reviews,
            Instant now) {
        ReplanCheck check = new ReplanCheck(rounds, context, standing, sources);
        List<Vote> kept = new ArrayList<>();
        List<String> lost = new ArrayList<>();
        List<Fact> unrecorded = new ArrayList<>();
        for (RoundJudge.Counted earlier : count(context, current, reviews, now)) {
            boolean same = false;
            List<Vote> approvals = earlier.votes().sound().stream()
                    .filter(vote ->
                            vote.decision() == Decision.APPROVE && kept.stream().noneMatch(it -> isSameKind(it, vote)))
                    .toList();
            ApprovalStatement template = earlier.poll().template();
            String notKept = "approvals of round " + template.round() + " are not kept: ";
            if (!now.isBefore(template.expires())
                    && !context.history()
                            .recorded(context.uid(), template.round())
                            .votes()
                            .isEmpty()) {
                lost.add(notKept + "they expired at " + template.expires());
            } else if (!approvals.isEmpty()
                    && kept.stream().map(Vote::keptFrom).distinct().count() < KeptRound.MAX) {
                switch (keep(check, earlier.poll(), current, approvals)) {
                    case Parsed.Ok<List<Vote>>(var votes) -> {
                        same = true;
                        kept.addAll(votes);
                    }
                    case Parsed.Bad<List<Vote>>(var why) -> lost.add(notKept + why);
                }
            }
            unrecorded(context, earlier, same).forEach(unrecorded::add);
        }
        return new KeptApprovals(
                List.copyOf(kept), List.copyOf(unrecorded), lost.stream().findFirst());
    }

    private static boolean isSameKind(Vote one, Vote other) {
        return one.person().equals(other.person())
                && one.evidence().channel() == other.evidence().channel();
    }

    private Parsed<List<Vote>> keep(ReplanCheck check, VoteContext earlier, VoteContext current, List<Vote> approvals) {
        ChangeContext context = check.context();
        KeepRules rules = new KeepRules(context.history(), earlier, current);
        return rules.carryover().then(carryover -> {
            Tier tier = current.template().tier();
            Optional<String> problem = tiers(context).contains(tier)
                    ? compare(check, earlier, current)
                    : Optional.of("the policies do not keep approvals at tier "
                            + tier.name().toLowerCase(Locale.ROOT));
            if (problem.isPresent()) {
                return new Parsed.Bad<>(problem.get());
            }
            List<Dissent> dissent = dissent(context, earlier, current);
            return new Parsed.Ok<>(carryover.keep(approvals, rules.recorded()).stream()
                    .filter(vote -> dissent.stream().noneMatch(it -> it.voids(vote.person())))
                    .toList());
        });
    }

    private Optional<String> compare(ReplanCheck check, VoteContext earlier, VoteContext current) {
        Optional<Supplier<byte[]>> plan = plans.of(check.context(), earlier.template());
        if (plan.isEmpty()) {
            return Optional.of("its plan is no longer stored");
        }
        String key = earlier.template().digest() + " " + current.template().digest() + " " + current.basis();
        return compared.get(key).orElseGet(() -> {
            byte[] bytes;
            try {
                bytes = plan.get().get();
            } catch (Stalled e) {
                // People can still approve the current plan.
                return Optional.of("its plan cannot be read: " + e.getMessage());
            }
            Optional<String> problem = check.problem(earlier, bytes);
            compared.put(key, problem);
            return problem;
        });
    }

    /** The signed rejections and withdrawals that only Git has, from the earlier round up to the one before the current. */
    private static List<Dissent> dissent(ChangeContext context, VoteContext earlier, VoteContext current) {
        List<Dissent> found = new ArrayList<>();
        for (int round = round(earlier); round < round(current); round++) {
            RoundJudge.demandAllRead(context.refs(), RefNames.voteTags(context.id(), round));
            found.addAll(LateRejections.unrecorded(context, round).values());
        }
        return found;
    }

    /** Verifies the votes of the known earlier rounds under today's roster, newest round first. */
    private List<RoundJudge.Counted> count(
            ChangeContext context, VoteContext current, RoundReviews reviews, Instant now) {
        if (tiers(context).isEmpty()) {
            return List.of();
        }
        NavigableMap<Integer, VoteContext> known = new TreeMap<>();
        Stream.concat(
                        verified.get(context.uid()).orElse(List.of()).stream(),
                        context.history().polls(context.uid()).stream())
                .filter(poll -> poll.basis().isPresent() && round(poll) < round(current))
                .forEach(poll -> known.put(round(poll), poll));
        List<RoundJudge.Counted> counts = new ArrayList<>();
        Optional<Instant> next = Optional.empty();
        for (VoteContext earlier : known.descendingMap().values()) {
            RoundReviews given = reviews.ofEarlier(context, earlier, next, current);
            counts.add(RoundJudge.asNamed(context, earlier.alsoBarring(current.origin()), given, Quorum.nobody(), now));
            next = earlier.basis().map(RoundBasis::planned);
        }
        return counts;
    }

    /**
     * A late review is known to be of the current effects, and only its time assigns it to the earlier round. So a late approval is
     * recorded only if that round has the same effects.
     */
    private static Stream<Fact> unrecorded(ChangeContext context, RoundJudge.Counted earlier, boolean withApprovals) {
        return earlier.unrecorded(context.history().recorded(context.uid(), round(earlier.poll()))).stream()
                .filter(fact -> withApprovals || !isApproval(fact));
    }

    private static boolean isApproval(Fact fact) {
        return (fact instanceof VoteRecorded vote && vote.decision() == Decision.APPROVE)
                || (fact instanceof ReviewWitnessed seen
                        && seen.review().decision() == Decision.APPROVE
                        && !seen.review().dismissed());
    }

    private static int round(VoteContext poll) {
        return poll.template().round();
    }
}
