package dev.holdpoint.core.approval;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The checks that a signed tag and a forge review have in common: who may vote, and whether the round is current. */
final class Eligibility {
    private Eligibility() {}

    static Optional<VoteFinding> tier(Person person, ApprovalStatement template) {
        return template.tier().compareTo(person.maxTier()) > 0
                ? right(
                        "tier-too-high",
                        person.name() + " may vote up to " + person.maxTier() + ", this is " + template.tier(),
                        VoteFinding.NextActor.APPROVERS)
                : Optional.empty();
    }

    static Optional<VoteFinding> stack(Person person, String stack) {
        return person.mayVoteOn(stack)
                ? Optional.empty()
                : right(
                        "not-this-stack",
                        person.name() + " may not vote on the stack " + stack,
                        VoteFinding.NextActor.APPROVERS);
    }

    /** The requester, the owners of the requesting agent and the authors may not vote. */
    static Optional<VoteFinding> independence(Person person, Roster roster, Origin origin) {
        return switch (roster.barred(origin)) {
            case Parsed.Bad<Set<String>>(var reason) ->
                right("requester-unowned", reason, VoteFinding.NextActor.PLATFORM);
            case Parsed.Ok<Set<String>>(var barred) ->
                barred.contains(person.name())
                        ? right(
                                "voter-in-chain",
                                person.name()
                                        + " asked for this change, wrote part of it or owns the agent that did: somebody else must approve",
                                VoteFinding.NextActor.APPROVERS)
                        : Optional.empty();
        };
    }

    /** Anyone who may approve the stack can reject or withdraw, at any tier, and also if the change is their own. */
    static Optional<VoteFinding> of(Person person, Decision decision, Roster roster, VoteContext poll) {
        return decision != Decision.APPROVE
                ? stack(person, poll.stack())
                : tier(person, poll.template())
                        .or(() -> stack(person, poll.stack()))
                        .or(() -> independence(person, roster, poll.origin()));
    }

    /** Only an approval expires. */
    static Optional<VoteFinding> expiry(ApprovalStatement template, Decision decision, Instant now) {
        return template.expiredAt(now)
                .filter(any -> decision == Decision.APPROVE)
                .map(why -> current("round-expired", why));
    }

    static Optional<VoteFinding> staleness(ApprovalStatement template, RoundFacts facts) {
        ApprovalStatement.Pins pins = template.pins();
        List<String> changed = new ArrayList<>();
        note(changed, facts.round() == template.round(), "the round is over, current is " + facts.round());
        note(changed, facts.plan().equals(pins.plan()), "the plan's bytes have another digest");
        note(changed, facts.inputs().equals(pins.inputs()), "what the plan was made from has changed");
        note(changed, facts.settings().equals(pins.settings()), "the settings in force have changed");
        note(changed, facts.state().equals(template.state()), "the state has moved");
        return changed.isEmpty() ? Optional.empty() : Optional.of(current("round-stale", String.join("; ", changed)));
    }

    private static void note(List<String> changed, boolean same, String otherwise) {
        if (!same) {
            changed.add(otherwise);
        }
    }

    private static Optional<VoteFinding> right(String rule, String message, VoteFinding.NextActor next) {
        return Optional.of(new VoteFinding(VoteStep.RIGHT, rule, message, next));
    }

    private static VoteFinding current(String rule, String message) {
        return new VoteFinding(VoteStep.CURRENT, rule, message, VoteFinding.NextActor.REQUESTER);
    }
}
