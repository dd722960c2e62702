package dev.holdpoint.core.flow.simulation;

import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A change with its runs and its part of the ledger. All of it survives a restart. */
final class Change {
    enum Pod {
        NONE,
        STARTED,
        LOCKED,
        FINISHED,
        GONE
    }

    /** A plan, made against this serial of the stack's state. */
    record Plan(int id, int serial) {}

    /** What belongs to one round. */
    static final class Round {
        Plan plan;
        boolean planning;
        boolean rendered;
        boolean reported;
        boolean previewed;
        boolean verified;
        boolean approvalRecorded;
        long order;
        boolean named;
        boolean claimed;
        Pod pod = Pod.NONE;
    }

    final int id;
    final String stack;
    final List<MemoryForge.Edit> edits;

    /** The commit of an author's pull request; 0 for a proposed change. */
    int source;

    int commands;
    boolean partial;
    FlowPhase phase = FlowPhase.NEW;
    int number = 1;
    Round round = new Round();
    Optional<WithdrawalReason> withdrawal = Optional.empty();
    Change predecessor;
    Change successor;
    boolean queued;
    boolean built;
    boolean granted;
    boolean awaitsUpdate;
    Instant appliedAt;
    boolean mergedByOperator;
    MemoryForge.Commit refusedHead;

    /** The extra pull request. Its activity counts as that of the change's own. */
    MemoryForge.Pull extra;

    boolean endRecorded;
    boolean cleaned;
    MemoryForge.Pull pull;
    boolean numberRecorded;
    Optional<PullRequestStep.Release> release = Optional.empty();
    Hold status = new Hold("new", Actor.HOLDPOINT, WaitReason.PROGRESS);

    Change(int id, String stack, List<MemoryForge.Edit> edits) {
        this.id = id;
        this.stack = stack;
        this.edits = edits;
    }

    void withdraw(WithdrawalReason reason) {
        withdrawal = withdrawal.or(() -> Optional.of(reason));
    }

    boolean isBeforeApply() {
        return !phase.isEnd() && phase != FlowPhase.APPLYING;
    }

    boolean updatesPull() {
        return numberRecorded && release.isEmpty();
    }

    /** Whether it has ended, and has nothing more to say on a pull request. */
    boolean isShown() {
        return phase.isEnd() && (release.isPresent() || (source == 0 && !numberRecorded));
    }

    boolean isOver() {
        return cleaned && isShown();
    }

    boolean isIn(MemoryForge.Commit commit) {
        return source == 0 ? commit.edits().equals(edits) : commit.source() == source;
    }

    @Override
    public String toString() {
        return "change " + id + " (" + phase + (pull == null ? "" : ", pull " + pull.number) + ")";
    }
}
