package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.GroupFlow;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.core.text.NameList;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Look;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.review.text.ChangeProgress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Wakes the other changes of a {@link ChangeGroup} when one of them makes progress. They get no event of their own for that. */
public final class GroupWakes implements Role {

    private static final Map<Phase, Phase> BRIEF =
            Map.of(Phase.Open, Phase.Pending, Phase.Approved, Phase.AwaitingApproval);

    private final Role role;
    private final Changes changes;
    private final Consumer<InfrastructureChange> wake;

    /** By UID, the progress of which the others were told. */
    private final BoundedCache<GroupMember.Progress> told = new BoundedCache<>();

    /** By UID, the part of the status of which the parent was told. */
    private final BoundedCache<List<Object>> toldParent = new BoundedCache<>();

    /** By the UID of a group's first change, the overview of which all were told. */
    private final BoundedCache<Map<GroupMember.Progress, List<String>>> toldAll = new BoundedCache<>();

    private final int starts;

    /** @param starts how many applies of a group this role starts at a time */
    public GroupWakes(Role role, Changes changes, Consumer<InfrastructureChange> wake, int starts) {
        this.starts = starts;
        this.role = role;
        this.changes = changes;
        this.wake = wake;
    }

    @Override
    public String name() {
        return role.name();
    }

    @Override
    public Look look(InfrastructureChange change) {
        wakeOthers(change, changes.cached());
        return role.look(change);
    }

    @Override
    public Duration reconcile(InfrastructureChange change) {
        wakeOthers(change, changes);
        return role.reconcile(change);
    }

    private void wakeOthers(InfrastructureChange change, ChangeLookup others) {
        String uid = change.getMetadata().getUid();
        if (ChangeGroup.isMember(change) && !told.get(uid).equals(Optional.of(ChangeGroup.progress(change)))) {
            concerned(ChangeGroup.of(change, others))
                    .filter(other -> !other.getMetadata().getUid().equals(uid))
                    .forEach(wake);
            told.put(uid, ChangeGroup.progress(change));
        }
        wakeParent(change);
    }

    /** In a large group, most progress changes neither the decision nor the message of any other stack. */
    private Stream<InfrastructureChange> concerned(ChangeGroup group) {
        if (group.changes().isEmpty()) {
            return Stream.empty();
        }
        Map<GroupMember.Progress, List<String>> overview = group.changes().stream()
                .collect(Collectors.groupingBy(
                        ChangeGroup::progress,
                        HashMap::new,
                        Collectors.mapping(ChangeGroup::stack, Collectors.toList())));
        overview.replaceAll((progress, stacks) ->
                stacks.size() > GroupFlow.MOST_NAMED + 1 && progress != GroupMember.Progress.DELAYED
                        ? List.of()
                        : stacks);
        String key = group.changes().getFirst().getMetadata().getUid();
        boolean differs = !toldAll.get(key).equals(Optional.of(overview));
        toldAll.put(key, overview);
        // A stack may follow the one that has just ended.
        boolean anyEnded =
                overview.containsKey(GroupMember.Progress.APPLIED) || overview.containsKey(GroupMember.Progress.FAILED);
        boolean mergeStillWaits = GroupFlow.isLarge(group.stacks().size())
                && (overview.containsKey(GroupMember.Progress.STARTING)
                        || overview.containsKey(GroupMember.Progress.APPLYING));
        return Stream.concat(
                group.toStart().stream().limit(starts), group.changes().stream().filter(other -> {
                    Phase phase = ChangeGroup.phase(other);
                    return phase == Phase.AwaitingApproval
                            ? differs || anyEnded
                            : differs
                                    && ((phase == Phase.Applied && !mergeStillWaits)
                                            || (phase == Phase.Planning
                                                    && ParentChanges.of(other).isPresent()));
                }));
    }

    /**
     * The part of a member's status for which its split change is woken. That change repeats only why a member is blocked. Each wake
     * lists all members, so in a large group the brief phases before a plan and before an apply count as one.
     */
    static List<Object> forParent(InfrastructureChange member) {
        ChangeStatus status = Objects.requireNonNullElseGet(member.getStatus(), ChangeStatus::new);
        ChangeProgress progress = ChangeProgress.of(status);
        Phase phase = ChangeGroup.phase(member);
        return Arrays.asList(
                ChangeGroup.stacksOf(member).size() > NameList.FEW ? BRIEF.getOrDefault(phase, phase) : phase,
                progress.isBlocked() ? List.of(progress.message(), progress.actor()) : null,
                status.outcome == null ? null : status.outcome.merged,
                status.pullRequest == null ? null : status.pullRequest.state);
    }

    private void wakeParent(InfrastructureChange member) {
        ParentChanges.of(member).ifPresent(parent -> {
            List<Object> now = forParent(member);
            if (!toldParent.get(member.getMetadata().getUid()).equals(Optional.of(now))) {
                changes.eachOutline(other -> {
                    if (other.getMetadata().getUid().equals(parent.uid)) {
                        wake.accept(other);
                    }
                });
                toldParent.put(member.getMetadata().getUid(), now);
            }
        });
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        role.trouble(change, why, administrator);
    }
}
