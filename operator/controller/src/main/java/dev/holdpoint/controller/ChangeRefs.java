package dev.holdpoint.controller;

import dev.holdpoint.controller.pullrequest.PullRequestBranch;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.branch.KeptPermissions;
import dev.holdpoint.reconcile.context.AllowedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.review.redaction.CredentialFormats;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Moves and deletes the refs of a change. */
final class ChangeRefs {
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(10);

    private ChangeRefs() {}

    /**
     * The moves that leave the commit on exactly one of the change's two refs, or on neither.
     *
     * @param held whether it must stay off the branch
     */
    static List<RefMove> moveTo(ChangeContext context, Optional<String> commit, boolean held) {
        Stream<RefMove> own = Stream.of(
                new RefMove(context.branchRef(), context.refs().at(context.branchRef()), commit.filter(any -> !held)),
                new RefMove(context.heldRef(), context.refs().at(context.heldRef()), commit.filter(any -> held)));
        return Stream.concat(own, KeptPermissions.keepCommented(context).stream())
                .filter(move -> !move.seen().equals(move.to()))
                .toList();
    }

    /** The refs, apart from tags, that are deleted once the change has ended. */
    static List<String> branches(ChangeContext context, SshSigner operator) {
        return Stream.concat(
                        Stream.of(
                                context.branchRef(),
                                context.heldRef(),
                                RefNames.allowed(context.id()),
                                RefNames.HEADS + RefNames.extraBranch(context.id())),
                        PullRequestBranch.leftOver(context, operator).stream())
                .filter(ref -> context.refs().at(ref).isPresent())
                .toList();
    }

    /** Branches and tags are deleted apart, because a forge may protect all tags. */
    static Outcome delete(ChangeContext context, SshSigner operator, Instant now) {
        List<String> branches = branches(context, operator);
        Stream<RefMove> deletions = (branches.isEmpty() ? context.refs().below(context.tagPrefix()) : branches)
                .stream().map(ref -> new RefMove(ref, context.refs().at(ref), Optional.empty()));
        // One push does both, so a change advances the baseline exactly once.
        Outcome outcome = push(
                context,
                Stream.concat(deletions, baseline(context, operator, now).stream())
                        .toList(),
                ChangeRefs::lacksRight);
        return outcome.trouble()
                .map(why -> Outcome.awaits(WaitReason.ADMINISTRATOR, Actor.PLATFORM, why, now.plus(AFTER_REFUSAL)))
                .orElse(outcome);
    }

    private static Optional<RefMove> baseline(ChangeContext context, SshSigner operator, Instant now) {
        return Optional.of(context)
                .filter(AllowedCommit::isDue)
                .map(it -> AllowedCommit.advance(
                        context,
                        OnBase.since(context, context.change().getStatus().branch.changeCommit)
                                .orElseGet(context::baseHead),
                        operator,
                        now));
    }

    static Outcome push(ChangeContext context, List<RefMove> moves, Function<PushResult.Denied, Outcome> ifDenied) {
        if (moves.isEmpty()) {
            return Outcome.DONE;
        }
        return switch (context.repository().push(moves)) {
            case PushResult.Done done -> Outcome.DONE;
            // Another push won; the next reconcile sees its result.
            case PushResult.LeaseLost lost -> Outcome.DONE;
            case PushResult.Denied denied -> ifDenied.apply(denied);
        };
    }

    static Outcome lacksRight(PushResult.Denied denied) {
        return Outcome.stalled(
                "the Git server does not let the operator move " + denied.ref() + ": "
                        + CredentialFormats.masked(denied.why())
                        + "; give its account that right. If the server objects to the content, the requester must correct that instead");
    }
}
