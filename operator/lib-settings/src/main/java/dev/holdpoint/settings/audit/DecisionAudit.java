package dev.holdpoint.settings.audit;

import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.approval.Carryover;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.ReviewVerifier;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.RoundFacts;
import dev.holdpoint.core.approval.Vote;
import dev.holdpoint.core.approval.VoteCheck;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.approval.VoteVerifier;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.Decided;
import dev.holdpoint.core.ledger.DecisionLog;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Intervention;
import dev.holdpoint.core.ledger.KeptRound;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.RejectionAudit;
import dev.holdpoint.core.ledger.RejectionLifted;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.review.derive.KeptTiers;
import dev.holdpoint.review.derive.Quorums;
import dev.holdpoint.settings.StackDocuments;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Verifies every recorded decision again, from its attachments and the roster of its time: each vote through all steps,
 * and each approval against its settings and the quorum that they require.
 *
 * <p>Some facts cannot be checked without the cluster and rest on the attestor's signature: that the plan's verdict has
 * this tier, that plan, inputs and state were current, and that a plan with kept approvals has the effects of the earlier one. The same applies to the existence of a forge review; who may
 * give one, and for which commit, is checked.
 */
public final class DecisionAudit {
    private final RecordedSettings settings;
    private final Map<Round, List<VoteRecorded>> heard = new HashMap<>();
    private final Map<Round, List<ReviewWitnessed>> witnessed = new HashMap<>();
    private final Map<Round, VoteContext> polls = new HashMap<>();
    private final Map<String, List<Fact>> decisions = new HashMap<>();
    private List<Proven> before = List.of();
    private boolean hasRejection;

    private record Round(String changeUid, int round) {
        static Round of(ApprovalStatement template) {
            return new Round(template.subject().uid(), template.round());
        }
    }

    /**
     * An entry that should not be there.
     *
     * @param entry its number
     */
    public record Objection(long entry, String why) {}

    private DecisionAudit(RecordedSettings settings) {
        this.settings = settings;
    }

    /** All objections, in the order of the entries; none means that every decision verifies. */
    public static List<Objection> of(History history, RecordedSettings settings) {
        DecisionAudit audit = new DecisionAudit(settings);
        List<Objection> objections = new ArrayList<>();
        List<Proven> entries = history.proven();
        for (int i = 0; i < entries.size(); i++) {
            Proven proven = entries.get(i);
            audit.before = entries.subList(0, i);
            long number = proven.entry().number();
            audit.objection(proven, number).ifPresent(why -> objections.add(new Objection(number, why)));
        }
        return objections;
    }

    /** Whether the approvals that the ledger has for a round meet its stack's quorum. Approvals kept from earlier rounds are not counted. */
    public static boolean hasQuorum(LedgerProof.Result.Sound ledger, ApprovalStatement template, Instant now) {
        History history = ledger.history();
        Round round = Round.of(template);
        Optional<Roster> roster = ledger.settings().rosterAt(Long.MAX_VALUE);
        Optional<StackDocuments> documents = history.polls(round.changeUid()).stream()
                .filter(poll -> poll.template().equals(template))
                .findFirst()
                .flatMap(poll -> StackDocuments.recorded(history.proven(), poll.stack()));
        Optional<List<PolicySpec>> policies =
                documents.flatMap(it -> it.policySpecs().ok());
        if (roster.isEmpty() || policies.isEmpty()) {
            return false;
        }
        DecisionAudit audit = new DecisionAudit(ledger.settings());
        audit.witnessed.put(round, history.reviews(round.changeUid(), round.round()));
        audit.heard.put(
                round,
                history.proven().stream()
                        .flatMap(it -> it.fact() instanceof VoteRecorded vote ? Stream.of(vote) : Stream.empty())
                        .filter(vote -> vote.poll().template().equals(template))
                        .toList());
        return Ballot.judge(
                        template,
                        audit.sound(round, UnaryOperator.identity(), documents.orElseThrow(), roster.get(), now),
                        history.recorded(round.changeUid(), round.round()),
                        roster.get().effective(Quorums.toApply(template.tier(), policies.get())))
                .granted()
                .isPresent();
    }

    private Optional<String> objection(Proven proven, long number) {
        Optional<Roster> roster = settings.rosterAt(number);
        Instant time = proven.entry().time();
        hasRejection |= proven.fact() instanceof Decided it && it.decision() == Decision.REJECT;
        proven.changeUid()
                .ifPresent(uid ->
                        decisions.computeIfAbsent(uid, any -> new ArrayList<>()).add(proven.fact()));
        return switch (proven.fact()) {
            case VoteRecorded vote -> {
                polls.put(Round.of(vote.poll().template()), vote.poll());
                heard.computeIfAbsent(Round.of(vote.poll().template()), round -> new ArrayList<>())
                        .add(vote);
                yield roster.isEmpty()
                        ? Optional.of("no roster was in force")
                        : problem(judged(vote, vote.poll(), roster.get(), time));
            }
            case ReviewWitnessed seen -> {
                polls.put(Round.of(seen.poll().template()), seen.poll());
                yield roster.isEmpty() ? Optional.of("no roster was in force") : review(seen, roster.get(), time);
            }
            case PlanApproved approved ->
                roster.isEmpty()
                        ? Optional.of("no roster was in force")
                        : approval(approved, roster.get(), time)
                                .or(() -> RecoveryAudit.problem(before, approved, time))
                                .or(() -> ignoredRejections(approved, roster.get()));
            case RejectionLifted lift ->
                roster.isEmpty() ? Optional.of("no roster was in force") : withdrawal(lift, roster.get(), time);
            case BackendRecorded it -> Optional.empty();
            case Intervention it ->
                roster.isEmpty() ? Optional.of("no roster was in force") : it.problem(roster.get(), time);
            case SettingsRecorded it -> Optional.empty();
            case PodIntended it -> Optional.empty();
            case ChangeRefused it -> Optional.empty();
            case ChangeEnded it -> Optional.empty();
            case LedgerGap it -> Optional.empty();
            case Checkpoint it -> Optional.empty();
        };
    }

    private Optional<String> ignoredRejections(PlanApproved order, Roster roster) {
        return Optional.of(hasRejection ? RejectionAudit.ignoredBy(before, order, roster) : Set.<String>of())
                .filter(people -> !people.isEmpty())
                .map(people -> "its pull request was rejected by " + String.join(", ", people));
    }

    /** The chain has checked every lift that rests on other entries. */
    private Optional<String> withdrawal(RejectionLifted lift, Roster roster, Instant time) {
        return lift.request()
                .filter(tag -> new Rejections(before)
                        .withdrawnBy(tag, roster, time).stream()
                                .noneMatch(it -> it.fields().equals(lift.fields())))
                .map(any -> "its tag is no withdrawal of that rejection by " + lift.person());
    }

    private Optional<String> review(ReviewWitnessed seen, Roster roster, Instant time) {
        List<ReviewWitnessed> standing =
                witnessed.computeIfAbsent(Round.of(seen.poll().template()), round -> new ArrayList<>());
        standing.removeIf(
                earlier -> earlier.review().digest().equals(seen.review().digest()));
        if (seen.review().dismissed()) {
            return Optional.empty();
        }
        standing.add(seen);
        return problem(judged(seen, seen.poll(), roster, time));
    }

    private static Parsed<Vote> judged(ReviewWitnessed seen, VoteContext poll, Roster roster, Instant time) {
        return switch (new ReviewVerifier(poll, roster, seen.published())
                .verify(seen.review(), RoundFacts.asNamed(poll.template()), time)) {
            case ReviewVerifier.Result.Ignored ignored ->
                new Parsed.Bad<>(
                        "the review does not count: " + ignored.finding().message());
            case ReviewVerifier.Result.Counts(var review, var vote) ->
                vote.person().equals(seen.person())
                        ? new Parsed.Ok<>(vote)
                        : new Parsed.Bad<>("the entry says " + seen.person() + ", but " + review.account() + " is "
                                + vote.person() + "'s");
        };
    }

    private static Optional<String> problem(Parsed<Vote> vote) {
        return switch (vote) {
            case Parsed.Ok<Vote> ok -> Optional.empty();
            case Parsed.Bad<Vote>(var reason) -> Optional.of(reason);
        };
    }

    private static Parsed<Vote> judged(VoteRecorded recorded, VoteContext poll, Roster roster, Instant time) {

        return switch (new VoteVerifier(poll, roster)
                .verify(recorded.tag(), RoundFacts.asNamed(poll.template()), time)) {
            case VoteCheck.Unsound unsound ->
                new Parsed.Bad<>(
                        "the vote does not verify: " + unsound.finding().message());
            case VoteCheck.Sound(var vote, var steps) ->
                vote.person().equals(recorded.person())
                                && vote.decision() == recorded.decision()
                                && vote.evidence().fingerprint().equals(recorded.key())
                        ? new Parsed.Ok<>(vote)
                        : new Parsed.Bad<>("the entry says " + recorded.person() + " "
                                + recorded.decision().word() + ", the tag says " + vote);
        };
    }

    private Optional<String> approval(PlanApproved approved, Roster roster, Instant time) {
        return switch (quorum(approved, roster, time)) {
            case Parsed.Bad<Quorum>(var reason) -> Optional.of(reason);
            case Parsed.Ok<Quorum>(var quorum) ->
                ballot(approved, quorum, roster, time)
                        .or(() -> new StagingAudit(before, roster, time).problem(approved))
                        .or(() -> new ProviderAudit(roster, time).problem(approved));
        };
    }

    /**
     * How many people were needed. The attestor wrote that into the entry, and it is the attestor who is judged here; so
     * it holds only if the signed settings, which every vote names by Settings-SHA256, ask for no more.
     */
    private Parsed<Quorum> quorum(PlanApproved approved, Roster roster, Instant time) {
        String stack = approved.place().stack();
        Optional<StackDocuments> recorded = StackDocuments.recorded(before, stack);
        if (recorded.isEmpty()) {
            return new Parsed.Bad<>("the settings of the stack " + stack + " are not recorded before it");
        }
        Sha256 digest = recorded.get().digest();
        if (!digest.equals(approved.template().pins().settings())) {
            return new Parsed.Bad<>("its Settings-SHA256 is not the digest of the settings that were recorded before"
                    + " it, " + digest.hex());
        }
        Tier tier = approved.template().tier();
        Quorum written = approved.ballot().quorum();
        Optional<AutoApproval> cover = approved.ballot().cover();
        if (cover.isPresent()) {
            return new AutoApprovalAudit(before, recorded.get())
                    .problem(cover.get(), approved.template(), time)
                    .<Parsed<Quorum>>map(Parsed.Bad::new)
                    .orElseGet(() -> new Parsed.Ok<>(written));
        }
        return recorded.get().policySpecs().then(policies -> {
            Quorum needed = roster.effective(Quorums.toApply(tier, policies));
            return written.and(needed).equals(written)
                    ? new Parsed.Ok<>(written)
                    : new Parsed.Bad<>("it says " + words(written) + ", but the settings that were recorded before it"
                            + " ask at tier " + tier.name().toLowerCase(Locale.ROOT) + " for " + words(needed));
        });
    }

    /** As the entry has it. */
    private static String words(Quorum quorum) {
        return "Required " + quorum.required() + ", Signed-Tags " + quorum.signedTags() + ", Touch "
                + (quorum.hardwareTouch() ? "required" : "not required");
    }

    private Optional<String> ballot(PlanApproved approved, Quorum quorum, Roster roster, Instant time) {
        // The recorded settings are those that the approval names: quorum() has compared their digest.
        StackDocuments documents =
                StackDocuments.recorded(before, approved.place().stack()).orElseThrow();
        Round own = Round.of(approved.template());
        List<Vote> sound = sound(own, voted -> approved.poll(voted.origin()), documents, roster, time);
        for (KeptRound kept : approved.ballot().kept()) {
            if (!KeptTiers.of(documents.policySpecs().orThrow())
                    .contains(approved.template().tier())) {
                return Optional.of(
                        "it keeps approvals, and the settings that were recorded before it do not allow that at its tier");
            }
            // The chain has checked the two rounds, and what happened between them.
            VoteContext earlier = polls.get(new Round(own.changeUid(), kept.round()));
            Round round = Round.of(earlier.template());
            sound.addAll(Carryover.between(earlier, approved.poll(earlier.origin()))
                    .orThrow()
                    .keep(
                            sound(round, voted -> earlier.alsoBarring(voted.origin()), documents, roster, time),
                            recorded(round))
                    .stream()
                    .filter(vote -> kept.approvers().contains(vote.person()))
                    .toList());
        }
        Ballot ballot = Ballot.judge(approved.template(), sound, recorded(own), quorum);
        return switch (ballot) {
            case Ballot.Pending pending ->
                Optional.of("its quorum is not there: " + String.join(", ", pending.missing()));
            case Ballot.Denied denied -> Optional.of("it was rejected by " + String.join(", ", denied.by()));
            case Ballot.Granted granted -> {
                Set<String> people = new HashSet<>();
                granted.votes().forEach(vote -> people.add(vote.person()));
                yield people.containsAll(approved.ballot().approvers())
                        ? Optional.empty()
                        : Optional.of("it names approvers whose votes do not verify: "
                                + approved.ballot().approvers());
            }
        };
    }

    /** The recorded votes of a round that verify against the context that {@code poll} makes of their own. */
    private List<Vote> sound(
            Round round, UnaryOperator<VoteContext> poll, StackDocuments documents, Roster roster, Instant time) {
        List<Vote> sound = new ArrayList<>();
        for (VoteRecorded vote : heard.getOrDefault(round, List.of())) {
            judged(vote, poll.apply(vote.poll()), roster, time).ok().ifPresent(sound::add);
        }
        if (documents.countsReviews()) {
            for (ReviewWitnessed seen : witnessed.getOrDefault(round, List.of())) {
                judged(seen, poll.apply(seen.poll()), roster, time).ok().ifPresent(sound::add);
            }
        }
        return sound;
    }

    private Recorded recorded(Round round) {
        return new DecisionLog(round.changeUid(), decisions.getOrDefault(round.changeUid(), List.of()))
                .recorded(round.round());
    }
}
