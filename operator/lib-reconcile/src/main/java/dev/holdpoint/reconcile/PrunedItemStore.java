package dev.holdpoint.reconcile;

import dev.holdpoint.api.BranchStatus;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.ParentChange;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.ports.change.ChangeObservation;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.processing.event.source.informer.TransformingItemStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The informer's cache of changes, pruned to each change's identity, stack and progress. An agent may open hundreds of changes of
 * hundreds of kilobytes each; caching them whole would crash the process, and again after each restart. Code that needs
 * more reads the change from the API server.
 */
public final class PrunedItemStore extends TransformingItemStore<InfrastructureChange> {

    /** The only label that is kept. */
    public static final String GROUP_LABEL = "holdpoint.dev/pull-request";

    /** All that {@link #of} reads. An informer's list drops the rest before it is parsed. */
    public static final List<String> FIELDS = List.of(
            "metadata.labels." + GROUP_LABEL,
            "apiVersion",
            "kind",
            "metadata.namespace",
            "metadata.name",
            "metadata.uid",
            "metadata.resourceVersion",
            "metadata.generation",
            "metadata.creationTimestamp",
            "metadata.deletionTimestamp",
            "spec.stacks",
            "spec.requester",
            "spec.source.pullRequest.parent.requester",
            "spec.source.pullRequest.number",
            "spec.source.pullRequest.sequence",
            "status.branch.changeCommit",
            "status.phase",
            "status.nextActor",
            "status.obstacle",
            "status.queue",
            "status.line",
            "status.outdatedSince",
            "status.pullRequest.state",
            "status.conditions.type",
            "status.conditions.status",
            "status.conditions.lastTransitionTime");

    public PrunedItemStore() {
        super(PrunedItemStore::of);
    }

    /** Also offers each change that a watch delivers to the role's {@link ChangeCopies}. A pruned list's changes have no title. */
    public PrunedItemStore(Changes changes) {
        super(change -> {
            if (change.getSpec().title != null) {
                changes.keep(change);
            }
            return of(change);
        });
    }

    /** Other labels and annotations go as well: an agent may fill them as it may fill its edits. */
    public static InfrastructureChange of(InfrastructureChange change) {
        ObjectMeta whole = change.getMetadata();
        InfrastructureChange outline = new InfrastructureChange();
        outline.setMetadata(new ObjectMetaBuilder()
                .withNamespace(whole.getNamespace())
                .withName(whole.getName())
                .withUid(whole.getUid())
                .withResourceVersion(whole.getResourceVersion())
                .withGeneration(whole.getGeneration())
                .withCreationTimestamp(whole.getCreationTimestamp())
                .withDeletionTimestamp(whole.getDeletionTimestamp())
                .build());
        Optional.ofNullable(whole.getLabels().get(GROUP_LABEL))
                .ifPresent(it -> outline.getMetadata().setLabels(Map.of(GROUP_LABEL, it)));
        outline.setSpec(of(change.getSpec()));
        if (change.getStatus() != null) {
            outline.setStatus(of(change.getStatus()));
        }
        return outline;
    }

    private static ChangeSpec of(ChangeSpec whole) {
        ChangeSpec outline = new ChangeSpec();
        outline.stacks = whole.stacks;
        outline.requester = whole.requester;
        outline.source = new ChangeSource();
        if (whole.source != null && whole.source.pullRequest != null) {
            PullRequestSource pull = new PullRequestSource();
            pull.number = whole.source.pullRequest.number;
            pull.sequence = whole.source.pullRequest.sequence;
            if (whole.source.pullRequest.parent != null) {
                pull.parent = new ParentChange();
                pull.parent.requester = whole.askedBy();
            }
            outline.source.pullRequest = pull;
        }
        return outline;
    }

    private static ChangeStatus of(ChangeStatus whole) {
        ChangeStatus outline = new ChangeStatus();
        outline.phase = whole.phase;
        outline.nextActor = whole.nextActor;
        outline.obstacle = whole.obstacle;
        outline.line = whole.line;
        outline.outdatedSince = whole.outdatedSince;
        // A new leader restores the plan queue from the outlines.
        outline.queue = whole.queue;
        if (whole.branch != null) {
            outline.branch = new BranchStatus();
            outline.branch.changeCommit = whole.branch.changeCommit;
        }
        if (whole.pullRequest != null) {
            outline.pullRequest = new PullRequestStatus();
            outline.pullRequest.state = whole.pullRequest.state;
        }
        outline.conditions = Stream.ofNullable(whole.conditions)
                .flatMap(List::stream)
                .filter(it -> ChangeObservation.RECORDED.equals(it.getType()) && "True".equals(it.getStatus()))
                .map(it -> new ConditionBuilder()
                        .withType(it.getType())
                        .withStatus("True")
                        .withLastTransitionTime(it.getLastTransitionTime())
                        .build())
                .toList();
        return outline;
    }

    /** Every change is here, if little of each, so passes may begin when the first list has come to its end. */
    @Override
    public boolean isFullState() {
        return true;
    }
}
