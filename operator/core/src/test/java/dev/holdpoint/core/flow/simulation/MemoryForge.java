package dev.holdpoint.core.flow.simulation;

import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.flow.pullrequest.IntakeStep.Status;
import dev.holdpoint.core.flow.pullrequest.PlanCommand;
import dev.holdpoint.core.flow.pullrequest.PullState;
import dev.holdpoint.core.flow.pullrequest.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A repository whose base branch requires Holdpoint's status and one check. A commit is the set of edits that it adds. */
final class MemoryForge {
    /** An edit of a stack, or of another file if the stack is empty. */
    record Edit(int id, String stack) {}

    /**
     * A commit of a pull request.
     *
     * @param source the newest commit at or below it that changed the edits
     * @param base the version of the base branch that it contains
     * @param plans those that plan commits above the source bind
     */
    record Commit(int id, int source, List<Edit> edits, int base, List<Integer> plans) {}

    /** An approval names a commit. Only the simulation knows which plans the page showed. */
    record Approval(Commit commit, List<Integer> saw) {}

    static final class Pull {
        int number;
        boolean own;
        PullState state = PullState.OPEN;
        Commit head;

        /** As on Gitea, the base branch has the squash a moment before the pull request shows it. */
        boolean merging;

        final Map<String, Integer> comments = new TreeMap<>();
        final List<Approval> approvals = new ArrayList<>();
        final List<PlanCommand> commands = new ArrayList<>();

        boolean isOpen() {
            return state == PullState.OPEN && !merging;
        }
    }

    final List<Pull> pulls = new ArrayList<>();
    final Set<Edit> base = new HashSet<>();
    final Set<Commit> inBase = new HashSet<>();
    final Map<Commit, Status> statuses = new HashMap<>();
    final Map<Commit, Boolean> checks = new HashMap<>();

    /** The numbers of the pull requests that the intake has yet to examine. */
    final Set<Integer> activity = new TreeSet<>();

    final boolean requiresUpToDate;
    final boolean hidesRule;
    final boolean operatorMayPush;
    int version;

    private final Consumer<List<Edit>> beforeMerge;
    private int ids;

    MemoryForge(Random random, Consumer<List<Edit>> beforeMerge) {
        this.requiresUpToDate = random.nextBoolean();
        this.hidesRule = random.nextInt(3) == 0;
        this.operatorMayPush = random.nextBoolean();
        this.beforeMerge = beforeMerge;
    }

    int nextId() {
        return ++ids;
    }

    Pull open(boolean own, List<Edit> edits) {
        Pull pull = new Pull();
        pulls.add(pull);
        pull.number = pulls.size();
        pull.own = own;
        push(pull, edits);
        return pull;
    }

    void push(Pull pull, List<Edit> edits) {
        int id = nextId();
        moveTo(pull, new Commit(id, id, edits, version, List.of()));
    }

    void moveTo(Pull pull, Commit commit) {
        pull.head = commit;
        activity.add(pull.number);
    }

    void set(Pull pull, PullState state) {
        pull.state = state;
        pull.merging = false;
        activity.add(pull.number);
    }

    Reply pushNeutral(Pull pull, Commit seen, int contained, List<Integer> plans) {
        if (!pull.head.equals(seen)) {
            return Reply.MOVED;
        }
        moveTo(
                pull,
                new Commit(
                        nextId(),
                        seen.source(),
                        seen.edits(),
                        contained,
                        Stream.concat(seen.plans().stream(), plans.stream()).toList()));
        return Reply.DONE;
    }

    List<Edit> pending(Commit commit) {
        return commit.edits().stream().filter(edit -> !base.contains(edit)).toList();
    }

    boolean isKnownOutdated(Commit head) {
        return requiresUpToDate && !hidesRule && head.base() < version;
    }

    Optional<Hold> unmetCheck(Commit head) {
        return checks.containsKey(head)
                ? Optional.of(new Hold("the check failed", Actor.REQUESTER, WaitReason.BRANCH_RULES))
                        .filter(any -> !checks.get(head))
                : Optional.of(new Hold("the check has not finished", Actor.HOLDPOINT, WaitReason.BRANCH_RULES));
    }

    boolean allowsMerge(Commit head) {
        return statuses.get(head) == Status.SUCCESS
                && unmetCheck(head).isEmpty()
                && !(requiresUpToDate && head.base() < version);
    }

    Reply merge(Pull pull, Commit head) {
        if (pull.merging || pull.state == PullState.MERGED) {
            return Reply.DONE;
        }
        if (!pull.head.equals(head)) {
            return Reply.MOVED;
        }
        if (!pull.isOpen() || !allowsMerge(head)) {
            return new Reply.Denied("a rule is not met");
        }
        addToBase(pending(head));
        pull.merging = true;
        return Reply.DONE;
    }

    void addToBase(List<Edit> edits) {
        beforeMerge.accept(edits);
        base.addAll(edits);
        version++;
    }
}
