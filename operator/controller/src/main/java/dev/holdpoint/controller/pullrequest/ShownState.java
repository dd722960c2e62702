package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.review.text.PullRequestText;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Describes all that a change's pull request depends on, so that an unchanged one need not be read again. */
final class ShownState {
    private static final Set<Phase> AT_REST = EnumSet.of(Phase.AwaitingApproval, Phase.Refused, Phase.Rejected);
    private static final int COMMENT_LIMIT = 65_536;

    private ShownState() {}

    /**
     * Empty unless the change waits for people. The message counts only as far as the comment shows it, because a restarted
     * attestor rewrites the message of every change.
     */
    static Optional<String> of(InfrastructureChange change, KubernetesSerialization json) {
        if (!AT_REST.contains(change.getStatus().phase) || change.getStatus().pullRequest == null) {
            return Optional.empty();
        }
        ChangeStatus status = json.clone(change.getStatus());
        status.message = null;
        status.nextActor = null;
        status.conditions = null;
        status.timings = null;
        return Optional.of(change.getMetadata().getGeneration()
                + json.asJson(status)
                + new PullRequestText(change).comment("", Optional.empty(), "", "", COMMENT_LIMIT));
    }
}
