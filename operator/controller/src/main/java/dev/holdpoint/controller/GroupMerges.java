package dev.holdpoint.controller;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Merges all applied stacks of a {@link ChangeGroup} in one commit, which has each of their change commits as a parent. */
record GroupMerges(MergeOfChange single, Changes changes) implements MergeOfChange {

    private static final Logger LOG = LoggerFactory.getLogger(GroupMerges.class);

    @Override
    public Merging merge(ChangeContext context) {
        Merging own = single.merge(context);
        if (!ChangeGroup.isMember(context.change()) || !(own instanceof Merging.Draft(var first))) {
            return own;
        }
        ChangeGroup group = ChangeGroup.of(context.change(), changes);
        List<String> parents = new ArrayList<>(first.parents());
        SortedMap<String, CommitDraft.FileWrite> writes = new TreeMap<>(first.writes());
        StringBuilder message = new StringBuilder(first.message().stripTrailing());
        for (InfrastructureChange other : group.applied()) {
            if (!other.getMetadata().getUid().equals(context.uid())) {
                draft(context.with(other)).ifPresent(draft -> {
                    parents.add(draft.parents().getLast());
                    // All changes of a group copy their files from one commit, so equal paths have equal contents.
                    writes.putAll(draft.writes());
                    message.append(trailer(other));
                });
            }
        }
        return new Merging.Draft(new CommitDraft(
                parents,
                first.tree(),
                writes,
                first.author(),
                first.committer(),
                first.when(),
                message.toString(),
                first.signer()));
    }

    /** A change that cannot be merged stays out, and reports the cause in its own status. */
    private Optional<CommitDraft> draft(ChangeContext other) {
        try {
            return single.merge(other) instanceof Merging.Draft(var draft) ? Optional.of(draft) : Optional.empty();
        } catch (Stalled e) {
            LOG.info(
                    "change={} is merged apart from its group: {}",
                    other.change().getMetadata().getName(),
                    e.getMessage());
            return Optional.empty();
        }
    }

    private static String trailer(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return "\nHoldpoint-Merged-With: " + ChangeIds.of(change)
                + ", plan " + status.plan.digest + ", order " + status.approval.order + ", approved by "
                + String.join(", ", status.approval.approvers) + "\n" + ChangeMessage.UID + ": "
                + change.getMetadata().getUid();
    }
}
