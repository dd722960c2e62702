package dev.holdpoint.app.reconcile.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.app.derive.RoundDerivation;
import dev.holdpoint.app.port.Forge;
import dev.holdpoint.app.port.Forges;
import dev.holdpoint.app.port.Stalled;
import dev.holdpoint.app.port.Unavailable;
import dev.holdpoint.app.reconcile.Remembered;
import dev.holdpoint.app.reconcile.scene.RoundReviews;
import dev.holdpoint.app.reconcile.scene.Scene;
import dev.holdpoint.app.reconcile.watch.ForgePoller;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the reviews of a change's pull request with the attestor's own token. */
final class ReviewReader {
    private static final Logger LOG = LoggerFactory.getLogger(ReviewReader.class);

    private final Forges forges;
    private final ForgePoller poller;

    /** By UID, the changes whose pull request was updated since their reviews were read. */
    private final Remembered<Boolean> updated = new Remembered<>();

    ReviewReader(Forges forges, Consumer<InfrastructureChange> wake, Clock clock) {
        this.forges = forges;
        this.poller = new ForgePoller(
                change -> {
                    updated.put(change.getMetadata().getUid(), true);
                    wake.accept(change);
                },
                clock);
    }

    /** Wakes the changes whose pull requests were updated. */
    void poll() {
        poller.run();
    }

    /** Stops polling for a change whose reviews no longer matter. */
    void forget(InfrastructureChange change) {
        poller.forget(change);
    }

    /**
     * The reviews as they are now. The number in the status is the controller's word, so the pull request must prove to be the open
     * one of this change's branch.
     *
     * @throws Unavailable if the forge does not answer: an unread review may be a rejection
     */
    RoundReviews now(Scene scene, InfrastructurePlan plan) {
        PullRequestStatus status = scene.change().getStatus().pullRequest;
        if (!scene.settings().countsReviews() || status == null || status.number == null) {
            return RoundReviews.live(List.of(), plan);
        }
        Forge forge = forges.of(scene.settings().repository());
        poller.watch(scene.change(), forge, status.number);
        updated.forget(scene.uid());
        Optional<Forge.PullRequest> open =
                forge.get(status.number).filter(found -> found.state() == PullRequestState.Open);
        if (open.isEmpty()) {
            return RoundReviews.live(List.of(), plan);
        }
        String head = RoundDerivation.branch(scene.change());
        String base = scene.settings().repository().getSpec().baseBranch;
        if (!open.get().head().equals(head) || !open.get().base().equals(base)) {
            throw new Stalled("pull request " + status.number + " does not merge " + head + " into " + base
                    + ", so its reviews are not counted; change its target branch back, or withdraw the change");
        }
        return RoundReviews.live(forge.reviews(status.number), plan);
    }

    /** For an approved change that waits: the forge is asked only after an update, and its outage stops nothing yet. */
    RoundReviews ifUpdated(Scene scene, InfrastructurePlan plan) {
        if (updated.get(scene.uid()).isPresent()) {
            try {
                return now(scene, plan);
            } catch (Unavailable | Stalled e) {
                LOG.warn(
                        "change={} reviews not read: {}",
                        scene.change().getMetadata().getName(),
                        e.getMessage());
            }
        }
        return RoundReviews.recorded(scene, plan);
    }
}
