package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.edits.ParentChanges;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.PullRequestText;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Describes all that a change's pull request depends on, so that an unchanged one need not be read again. */
final class ShownState {
    private static final Set<Phase> AT_REST =
            EnumSet.of(Phase.AwaitingApproval, Phase.Refused, Phase.Rejected, Phase.Reviewed, Phase.Drafted);
    private static final Set<Phase> RUNNING =
            EnumSet.of(Phase.Planning, Phase.AwaitingApproval, Phase.Approved, Phase.Applying);
    private static final int COMMENT_LIMIT = 65_536;

    private ShownState() {}

    /** Empty unless the change waits for people. */
    static Optional<String> of(InfrastructureChange change, KubernetesSerialization json) {
        return AT_REST.contains(change.getStatus().phase) && change.getStatus().pullRequest != null
                ? Optional.of(describe(change, json))
                : Optional.empty();
    }

    /** Differs whenever the pull request may need an update. Messages about passing steps are not shown, and so do not count. */
    static String version(InfrastructureChange change, KubernetesSerialization json) {
        ChangeStatus status = change.getStatus();
        ChangeProgress progress = ChangeProgress.of(change);
        boolean running = status != null
                && RUNNING.contains(status.phase)
                && status.pullRequest != null
                && !ParentChanges.isSplit(change);
        return running
                ? Sha256.of((describe(change, json)
                                        + (ChangeGroup.isMember(change) ? progress.message() + progress.actor() : ""))
                                .getBytes(StandardCharsets.UTF_8))
                        .hex()
                : change.getMetadata().getResourceVersion();
    }

    /** The message counts only as far as the comment shows it, because a restarted attestor rewrites the message of every change. */
    private static String describe(InfrastructureChange change, KubernetesSerialization json) {
        ChangeStatus status = json.clone(change.getStatus());
        status.message = null;
        status.nextActor = null;
        status.waiting = null;
        status.conditions = null;
        status.timings = null;
        // The results of an update need no further one.
        status.pullRequest.comment = null;
        status.pullRequest.reviewersRound = null;
        status.pullRequest.feedback = null;
        return change.getMetadata().getGeneration()
                + json.asJson(status)
                + new PullRequestText(change).comment("", Optional.empty(), "", "", COMMENT_LIMIT);
    }
}
