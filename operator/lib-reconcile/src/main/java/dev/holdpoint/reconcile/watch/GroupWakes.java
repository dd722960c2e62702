package dev.holdpoint.reconcile.watch;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Role;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Wakes the other changes of a {@link ChangeGroup} when one of them makes progress. They get no event of their own for that. */
public final class GroupWakes implements Role {

    private final Role role;
    private final Changes changes;
    private final Consumer<InfrastructureChange> wake;

    /** By UID, the progress of which the others were told. */
    private final BoundedCache<GroupMember.Progress> told = new BoundedCache<>();

    /** By UID, the part of the status of which the parent was told. */
    private final BoundedCache<List<Object>> toldParent = new BoundedCache<>();

    public GroupWakes(Role role, Changes changes, Consumer<InfrastructureChange> wake) {
        this.role = role;
        this.changes = changes;
        this.wake = wake;
    }

    @Override
    public String name() {
        return role.name();
    }

    @Override
    public Duration reconcile(InfrastructureChange change) {
        String uid = change.getMetadata().getUid();
        if (ChangeGroup.isMember(change) && !told.get(uid).equals(Optional.of(ChangeGroup.progress(change)))) {
            ChangeGroup.of(change, changes).changes().stream()
                    .filter(other -> !other.getMetadata().getUid().equals(uid))
                    .filter(other -> ChangeGroup.phase(other) == Phase.AwaitingApproval
                            || ChangeGroup.phase(other) == Phase.Applied
                            || (ChangeGroup.phase(other) == Phase.Planning
                                    && ParentChanges.of(other).isPresent()))
                    .forEach(wake);
            told.put(uid, ChangeGroup.progress(change));
        }
        wakeParent(change);
        return role.reconcile(change);
    }

    /** A split change repeats its members' messages, so every update of theirs concerns it. */
    private void wakeParent(InfrastructureChange member) {
        ParentChanges.of(member).ifPresent(parent -> {
            ChangeStatus status = Objects.requireNonNullElseGet(member.getStatus(), ChangeStatus::new);
            List<Object> now = Arrays.asList(
                    status.phase,
                    status.message,
                    status.nextActor,
                    status.outcome == null ? null : status.outcome.merged,
                    status.pullRequest == null ? null : status.pullRequest.state);
            if (!toldParent.get(member.getMetadata().getUid()).equals(Optional.of(now))) {
                changes.find(parent.namespace, parent.name).ifPresent(wake);
                toldParent.put(member.getMetadata().getUid(), now);
            }
        });
    }

    @Override
    public void trouble(InfrastructureChange change, String why, boolean administrator) {
        role.trouble(change, why, administrator);
    }
}
