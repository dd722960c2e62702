package dev.holdpoint.core.flow.simulation;

import dev.holdpoint.core.flow.pullrequest.PlanCommand;
import dev.holdpoint.core.flow.pullrequest.PullState;
import dev.holdpoint.core.flow.pullrequest.WithdrawalReason;
import dev.holdpoint.core.flow.simulation.MemoryForge.Edit;
import dev.holdpoint.core.flow.simulation.MemoryForge.Pull;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Authors, reviewers, agents and CI. Nobody bypasses a rule of the forge unless Holdpoint asks for it. */
final class People {
    private enum Act {
        PUSH,
        PUSH_README,
        FORCE_PUSH,
        PUSH_BACK,
        UPDATE_BRANCH,
        CLOSE,
        RETARGET,
        PLAN,
        PLAN_TARGET,
        CANCEL,
        REVISE,
        FAIL_CHECK,
        OTHER_MERGE
    }

    private static final int OPEN_AT_ONCE = 3;

    private final World world;
    private final MemoryForge forge;
    private final Map<Integer, MemoryForge.Commit> earlierHeads = new HashMap<>();

    People(World world) {
        this.world = world;
        this.forge = world.forge;
    }

    /** Opens a pull request, or does something that disturbs one. */
    void disturb() {
        List<Pull> open = forge.pulls.stream().filter(Pull::isOpen).toList();
        if (open.isEmpty() || (open.size() < OPEN_AT_ONCE && world.random.nextBoolean())) {
            open();
            return;
        }
        Pull pull = world.pick(open);
        Act act = world.pick(List.of(Act.values()));
        MemoryForge.Commit head = pull.head;
        Optional<Change> change = world.changes.reversed().stream()
                .filter(it -> pull.equals(it.pull) && it.isBeforeApply())
                .findFirst();
        world.tell("pull " + pull.number + " at " + head.id(), act);
        switch (act) {
            case PUSH, PUSH_README ->
                forge.push(
                        pull,
                        Stream.concat(head.edits().stream(), Stream.of(act == Act.PUSH ? stackEdit() : edit("")))
                                .toList());
            case FORCE_PUSH -> forge.push(pull, List.of(world.random.nextBoolean() ? stackEdit() : edit("")));
            case PUSH_BACK -> forge.moveTo(pull, earlierHeads.getOrDefault(pull.number, head));
            case UPDATE_BRANCH -> forge.pushNeutral(pull, head, forge.version, List.of());
            case CLOSE -> forge.set(pull, PullState.CLOSED);
            case RETARGET -> forge.set(pull, PullState.RETARGETED);
            case PLAN, PLAN_TARGET -> {
                pull.commands.add(new PlanCommand(false, false, act == Act.PLAN_TARGET, false));
                forge.activity.add(pull.number);
            }
            case CANCEL -> change.ifPresent(it -> it.withdraw(new WithdrawalReason.Stated("cancelled")));
            case REVISE ->
                change.filter(it -> it.source == 0 && it.successor == null).ifPresent(it -> {
                    it.successor = world.create(it.stack, List.of(edit(it.stack)));
                    it.successor.predecessor = it;
                });
            case FAIL_CHECK -> forge.checks.put(head, false);
            case OTHER_MERGE -> forge.addToBase(List.of(edit("")));
        }
        if (!pull.head.equals(head)) {
            earlierHeads.put(pull.number, head);
        }
    }

    private void open() {
        Edit edit = stackEdit();
        switch (world.random.nextInt(5)) {
            case 0 -> world.create(edit.stack(), List.of(edit));
            case 1 -> forge.open(false, List.of(edit, edit("")));
            case 2 ->
                forge.pulls.reversed().stream()
                        .filter(it -> it.state == PullState.CLOSED || it.state == PullState.RETARGETED)
                        .findFirst()
                        .ifPresent(it -> {
                            world.tell("pull " + it.number, "REOPEN");
                            forge.set(it, PullState.OPEN);
                        });
            default -> forge.open(false, List.of(edit));
        }
    }

    /** CI finishes, and the forge records its merge. */
    void runForge(Pull pull) {
        forge.checks.putIfAbsent(pull.head, true);
        if (pull.merging) {
            forge.set(pull, PullState.MERGED);
        }
    }

    /** A reviewer approves what the page shows, runs a failed check again, and presses the merge button if it is on. */
    void review(Pull pull) {
        if (pull.isOpen()) {
            MemoryForge.Approval approval = new MemoryForge.Approval(pull.head, List.copyOf(pull.comments.values()));
            if (!pull.approvals.contains(approval)) {
                pull.approvals.add(approval);
            }
            forge.checks.replace(pull.head, true);
            if (forge.allowsMerge(pull.head)) {
                world.tell("pull " + pull.number + " at " + pull.head.id(), "a person merges");
                forge.merge(pull, pull.head);
            }
        }
    }

    /** Runs the commands that the status of an applied change gives. */
    void followAdvice(Change change) {
        if (change.status.because().contains("have an administrator run") && !world.isMerged(change)) {
            forge.addToBase(change.edits);
        } else if (change.status.because().contains("Merge it now") && change.pull.head.base() < forge.version) {
            forge.pushNeutral(change.pull, change.pull.head, forge.version, List.of());
        }
    }

    private Edit stackEdit() {
        return edit(world.pick(World.STACKS));
    }

    private Edit edit(String stack) {
        return new Edit(forge.nextId(), stack);
    }
}
