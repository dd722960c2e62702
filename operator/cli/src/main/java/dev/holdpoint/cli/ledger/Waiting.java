package dev.holdpoint.cli.ledger;

import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.approval.VoteFinding;
import dev.holdpoint.core.approval.VoteVerifier;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.Intervention;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.RejectionLifted;
import dev.holdpoint.core.ledger.RejectionRules;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.review.RuleBook;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.audit.DecisionAudit;
import dev.holdpoint.settings.audit.LedgerProof;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Works out what a change is waiting for, from the contents of a clone and, if the cluster answered, from its status. It does no I/O. */
final class Waiting {
    private final LedgerProof.Result.Sound ledger;
    private final Optional<LiveWait> live;
    private final List<Line> lines = new ArrayList<>();
    private String next = "holdpoint";

    Waiting(LedgerProof.Result.Sound ledger, Optional<LiveWait> live) {
        this.ledger = ledger;
        this.live = live;
    }

    /**
     * The preview of the current round.
     *
     * @param commit that the branch points at
     * @param tags of the round
     * @param covered whether its review says that an auto-approval rule covers the plan
     */
    record Round(ApprovalStatement template, byte[] review, String commit, List<SignedTag> tags, boolean covered) {
        boolean isIntact() {
            return Sha256.of(review).equals(template.pins().review());
        }
    }

    /** What a line is about; the words are those that people and programs read. */
    enum Kind {
        SATISFIED("satisfied"),
        UNSATISFIED("unsatisfied"),
        TO_DO("to do");

        private final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    /** One thing that is so, is not so yet, or is to be done. */
    record Line(Kind kind, String text) {
        @Override
        public String toString() {
            return "  %-12s %s".formatted(kind.word, text);
        }
    }

    /** @param next who must act */
    record Answer(List<Line> lines, String next) {
        List<String> of(Kind kind) {
            return lines.stream()
                    .filter(line -> line.kind() == kind)
                    .map(Line::text)
                    .toList();
        }
    }

    /**
     * Everything that a clone tells of a change.
     *
     * @param review on its branch; without a round, it is that of a draft or of a stack that only observes
     */
    Answer of(String change, Optional<Round> round, Optional<byte[]> review, Instant now) {
        Optional<String> uid = uid(change, round);
        Optional<ChangeEnded> end = end(uid);
        Optional<Proven> refusal = refusal(uid, round)
                .filter(any ->
                        live.map(it -> it.progress().phase() == Phase.Refused).orElse(true));
        if (end.isPresent()) {
            satisfied("ended as " + end.get().end().phase() + ": " + end.get().message());
            next = end.get().end() == ChangeEnded.End.FAILED ? "requester" : "nobody";
        } else if (review.filter(Sentences::isOfDraft).isPresent()) {
            unsatisfied("it is a draft, so nothing can be approved until its requester marks it ready");
            refusal.ifPresent(it -> refused(it, round));
            next = "requester";
        } else if (round.isEmpty() && review.isPresent()) {
            satisfied(
                    "reviewed as advice: the stack only observes, so nothing can be approved. Merge and apply as usual");
            refusal.ifPresent(it -> refused(it, round));
            next = refusal.isPresent() ? "requester" : "nobody";
        } else if (refusal.isPresent()) {
            refused(refusal.get(), round);
            next = "requester";
        } else if (round.isEmpty()) {
            unsatisfied("no preview is published on its branch");
        } else {
            published(round.get(), now);
        }
        // A status cannot overrule the ledger's end, or vouch for an edited review.
        if (live.isPresent() && end.isEmpty() && round.map(Round::isIntact).orElse(true)) {
            Answer answer = live.get().answer();
            lines.addAll(answer.lines());
            next = answer.next();
        }
        return new Answer(List.copyOf(lines), next);
    }

    private void satisfied(String text) {
        lines.add(new Line(Kind.SATISFIED, text));
    }

    private void unsatisfied(String text) {
        lines.add(new Line(Kind.UNSATISFIED, text));
    }

    /** A name may be taken again once its change has ended; without a preview the last one in the ledger is meant. */
    private Optional<String> uid(String change, Optional<Round> round) {
        return round.map(it -> it.template().subject().uid())
                .or(() -> live.map(LiveWait::uid))
                .or(() -> ledger.history().proven().stream()
                        .flatMap(proven -> subject(proven.fact()).stream())
                        .filter(subject -> subject.change().equals(change))
                        .map(ChangeEnded.Subject::uid)
                        .reduce((earlier, later) -> later));
    }

    /** Of the facts that can be told of a change without a preview. */
    private static Optional<ChangeEnded.Subject> subject(Fact fact) {
        return switch (fact) {
            case ChangeEnded ended -> Optional.of(ended.subject());
            case ChangeRefused refused -> Optional.of(refused.subject());
            case VoteRecorded vote -> Optional.empty();
            case ReviewWitnessed review -> Optional.empty();
            case PlanApproved approved -> Optional.empty();
            case PodIntended intended -> Optional.empty();
            case BackendRecorded backend -> Optional.empty();
            case Intervention intervention -> Optional.empty();
            case RejectionLifted lift -> Optional.empty();
            case LedgerGap gap -> Optional.empty();
            case Checkpoint checkpoint -> Optional.empty();
            case SettingsRecorded settings -> Optional.empty();
        };
    }

    private Optional<ChangeEnded> end(Optional<String> uid) {
        return facts(ChangeEnded.class).stream()
                .filter(end -> uid.equals(Optional.of(end.subject().uid())))
                .reduce((earlier, later) -> later);
    }

    /** The last refusal, unless a later round is published. */
    private Optional<Proven> refusal(Optional<String> uid, Optional<Round> round) {
        int published = round.map(it -> it.template().round()).orElse(0);
        return ledger.history().proven().stream()
                .filter(proven -> proven.fact() instanceof ChangeRefused refused
                        && uid.equals(Optional.of(refused.subject().uid()))
                        && refused.subject().round() >= published)
                .reduce((earlier, later) -> later);
    }

    private void refused(Proven entry, Optional<Round> round) {
        ChangeRefused refused = (ChangeRefused) entry.fact();
        unsatisfied("round " + refused.subject().round() + " was refused; nobody can approve it as it is");
        List<String> remedies = new ArrayList<>();
        for (String rule : refused.rules()) {
            Optional<RuleBook.Entry> known = RuleBook.entry(rule);
            unsatisfied(rule + known.map(it -> ": " + it.when()).orElse(""));
            known.flatMap(RuleBook.Entry::remedy).ifPresent(remedies::add);
        }
        if (refused.review().isPresent()) {
            remedies.add(round.filter(
                            it -> it.template().round() == refused.subject().round())
                    .map(it -> "take the steps of its review: git show " + it.commit() + ":"
                            + it.template().subject().id().folder() + "REVIEW.md")
                    .orElse("take the steps of its review, which entry "
                            + entry.entry().number() + " of the ledger holds"));
        }
        remedies.forEach(remedy -> lines.add(new Line(Kind.TO_DO, remedy)));
    }

    private <T> List<T> facts(Class<T> kind) {
        return ledger.history().proven().stream()
                .map(Proven::fact)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    private void published(Round round, Instant now) {
        ApprovalStatement template = round.template();
        satisfied("round " + template.round() + " (tier "
                + template.tier().name().toLowerCase(Locale.ROOT) + ") is published as commit " + round.commit());
        if (!round.isIntact()) {
            unsatisfied("REVIEW.md is not the text that APPROVE.txt names: do not vote on it");
            next = "platform";
            return;
        }
        Optional<PlanApproved> approved = facts(PlanApproved.class).stream()
                .filter(it -> it.template().equals(template))
                .findFirst();
        votes(round, now);
        Set<String> rejecters = ledger.settings()
                .rosterAt(Long.MAX_VALUE)
                .map(roster -> RejectionRules.blockersByLedger(
                        new Rejections(ledger.history().proven()), template, roster))
                .orElse(Set.of());
        if (approved.isPresent()) {
            ordered(approved.get());
        } else if (!rejecters.isEmpty()) {
            unsatisfied("the round was rejected by " + String.join(", ", rejecters)
                    + ": they must approve it or withdraw, or more people must overrule them");
            next = "requester";
        } else if (!now.isBefore(template.expires())) {
            unsatisfied("the round expired at " + template.expires());
            next = "requester";
        } else if (live.isEmpty()) {
            unordered(round, now);
        }
    }

    /** A hold delays the order's entry, so the approvals are counted here. */
    private void unordered(Round round, Instant now) {
        ApprovalStatement template = round.template();
        List<VoteContext> polls = ledger.history().polls(template.subject().uid());
        Optional<Intervention> pause = polls.stream().findFirst().flatMap(poll -> pause(poll.stack()));
        Line status =
                new Line(Kind.TO_DO, "holdpoint status " + template.subject().id());
        if (round.covered() || DecisionAudit.hasQuorum(ledger, template, now)) {
            satisfied(round.covered() ? need(round.review()) : "the round has the approvals that its stack requires");
            pause.ifPresentOrElse(this::paused, () -> {
                unsatisfied("approved, and held before its apply; only its status says by what");
                lines.add(status);
            });
        } else {
            unsatisfied(need(round.review()) + "; until " + template.expires());
            pause.ifPresent(it -> unsatisfied(it.words()));
            if (polls.stream().anyMatch(poll -> poll.template().round() < template.round())) {
                unsatisfied("approvals of an earlier round may have been kept; only its status says so");
                lines.add(status);
            }
            lines.add(new Line(
                    Kind.TO_DO,
                    CommandText.approve(
                            template.subject().id().toString(),
                            template.pins().plan().hex())));
            next = "approvers";
        }
    }

    private Optional<Intervention> pause(String stack) {
        return new Interventions(ledger.history()).pause(stack);
    }

    private void paused(Intervention pause) {
        unsatisfied(pause.words());
        lines.add(new Line(Kind.TO_DO, CommandText.resume(pause.stack())));
        next = "platform";
    }

    /** The review's own first line: how many must approve. */
    private static String need(byte[] review) {
        return new String(review, StandardCharsets.UTF_8)
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("^#+ *", "")
                .replaceAll("\\p{Cntrl}", " ");
    }

    private void votes(Round round, Instant now) {
        Set<Sha256> recorded = new HashSet<>();

        for (Proven proven : ledger.history().proven()) {
            if (proven.fact() instanceof VoteRecorded vote
                    && vote.poll().template().equals(round.template())) {
                recorded.add(vote.digest());

                satisfied(vote.person() + ": " + vote.decision().word() + ", recorded as entry "
                        + proven.entry().number());
            }
        }
        for (ReviewWitnessed seen : ledger.history()
                .reviews(round.template().subject().uid(), round.template().round())) {

            satisfied(seen.person() + ": " + seen.review().decision().word() + ", by review of pull request "
                    + seen.review().pullRequest());
        }
        Optional<Roster> roster = ledger.settings().rosterAt(Long.MAX_VALUE);
        for (SignedTag tag : round.tags()) {
            if (!recorded.contains(Sha256.of(tag.raw()))) {
                unrecorded(tag, round, roster, now);
            }
        }
    }

    private void unrecorded(SignedTag tag, Round round, Optional<Roster> roster, Instant now) {
        String name = RefNames.shortName(tag.ref());
        if (roster.isEmpty()) {
            unsatisfied(name + " is not judged: the ledger has no roster");
            return;
        }
        VoteVerifier.Known known = new VoteVerifier.Known(
                round.template(),
                roster,
                Optional.of(round.commit()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        Optional<VoteFinding> finding = VoteVerifier.inspect(known, tag, now).finding();
        unsatisfied(name
                + finding.map(why -> " does not count: " + why.message())
                        .orElse(" is not recorded yet; the attestor judges and records it"));
    }

    private void ordered(PlanApproved approved) {
        PlanApproved.Place place = approved.place();
        satisfied("approved by " + String.join(", ", approved.ballot().approvers()) + " as order " + place.order()
                + " of " + place.stack());
        inFront(place)
                .forEach(it -> unsatisfied("order " + it.place().order() + " ("
                        + it.template().subject().id() + ") is in front"));
        ledger.history()
                .intent(place.stack(), place.order())
                .ifPresentOrElse(
                        pod -> satisfied("the pod " + pod + " may apply it"),
                        () -> unsatisfied("no pod was named to apply it yet"));
        new Interventions(ledger.history())
                .stops(approved.template().subject().uid(), approved.template().round())
                .forEach(stop -> unsatisfied(stop.words()));
        unsatisfied("its end is not recorded yet");
        if (live.isEmpty()
                && ledger.history().intent(place.stack(), place.order()).isEmpty()) {
            pause(place.stack()).ifPresent(this::paused);
        }
    }

    /** Approvals that may still be applied before this one. Whoever was approved beside a state that moved is with people again. */
    private List<PlanApproved> inFront(PlanApproved.Place place) {
        NavigableMap<Long, PlanApproved> waiting = new TreeMap<>();
        for (Proven proven : ledger.history().proven()) {
            if (proven.fact() instanceof PlanApproved approved
                    && approved.place().stack().equals(place.stack())) {
                waiting.put(approved.place().order(), approved);
            } else if (proven.fact() instanceof ChangeEnded end) {
                waiting.values()
                        .removeIf(it -> movedState(end, place.stack())
                                || it.template()
                                        .subject()
                                        .uid()
                                        .equals(end.subject().uid()));
            }
        }
        return List.copyOf(waiting.headMap(place.order()).values());
    }

    private static boolean movedState(ChangeEnded end, String stack) {
        return end.order().filter(it -> it.place().stack().equals(stack)).isPresent()
                && end.state()
                        .filter(it -> it.serialAfter() > it.serialBefore())
                        .isPresent();
    }
}
