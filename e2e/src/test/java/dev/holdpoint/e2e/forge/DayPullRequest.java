package dev.holdpoint.e2e.forge;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** One author's work in {@link BusyDayTest}, as people see it. An agent that revises during an apply gets a further pull request. */
final class DayPullRequest {
    /** Empty for an ordinary pull request, which Dora writes. */
    final Optional<String> agent;

    final List<DayRevision> revisions = new ArrayList<>();

    /** The pull request of each revision, once the forge has it. */
    final Map<DayRevision, Long> numbers = new HashMap<>();

    /** The head that showed each revision last, for a review from an outdated page. */
    final Map<DayRevision, String> heads = new HashMap<>();

    /** The "Request changes" reviews that nobody has dismissed. */
    final List<DayOracle.Word> requests = new ArrayList<>();

    /** The last revision's newest change of each stack. */
    List<InfrastructureChange> parts = List.of();

    /** Whether an apply of any revision has taken its lock, and does not fail. */
    boolean claimed;

    /** Whether it has the edit of an emergency. Nobody closes or revises it. */
    boolean emergency;

    /** Whether people approve it as soon as it asks, so that the day reaches its events. */
    boolean hurried;

    /** Until this turn, people leave it alone. */
    int restsUntil;

    /** Whether somebody closed it unapplied. */
    boolean abandoned;

    /** Whether the last revision's approval meets the conditions for being kept. */
    boolean keepsApproval;

    /** Whether the roles were restarted or {@link #disturb} was called, after which an approval may be needed again. */
    boolean disturbed;

    /** The turn in which a person or the author last acted on it. */
    int touched;

    DayPullRequest(Optional<String> agent) {
        this.agent = agent;
    }

    /** Something else changes what its plan does, so its approval need not be kept. */
    void disturb() {
        disturbed = true;
        keepsApproval = false;
    }

    DayRevision last() {
        return revisions.getLast();
    }

    String branch() {
        return "feature/" + revisions.getFirst().name();
    }

    boolean hasNumber() {
        return numbers.containsKey(last());
    }

    long number() {
        return numbers.get(last());
    }

    boolean any(Predicate<ChangeStatus> test) {
        return parts.stream().map(InfrastructureChange::getStatus).anyMatch(test);
    }

    boolean has(Phase phase) {
        return any(it -> it.phase == phase);
    }

    /** The changes that people can decide on, with the attestor's count in the comment; none while another stack is not ready. */
    List<InfrastructureChange> counted() {
        List<InfrastructureChange> left = parts.stream()
                .filter(it -> it.getStatus().phase != Phase.Applied)
                .toList();
        return hasNumber() && left.stream().map(InfrastructureChange::getStatus).allMatch(DayPullRequest::isCounted)
                ? left
                : List.of();
    }

    boolean isCounted() {
        return !counted().isEmpty();
    }

    private static boolean isCounted(ChangeStatus status) {
        return (status.phase == Phase.AwaitingApproval || status.phase == Phase.Rejected)
                && status.round.equals(status.countedRound);
    }

    boolean asksForApproval() {
        return any(it -> it.phase == Phase.AwaitingApproval
                && isCounted(it)
                && it.outdatedSince == null
                && it.line == null
                && "approvers".equals(it.nextActor));
    }

    @Override
    public String toString() {
        return last().name() + (hasNumber() ? " #" + number() : "");
    }
}
