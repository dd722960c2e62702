package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Forges;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a merge back until the forge has processed the last push to the pull request's branch. Forges do that in the background.
 * After an earlier merge, GitHub and GitLab show the pull request as closed, and Gitea shows it without its files.
 */
public final class HeadWait {
    private static final Logger LOG = LoggerFactory.getLogger(HeadWait.class);

    /** The stack's next change waits for the merge, which matters more than how the pull request shows. */
    private static final Duration LONGEST = Duration.ofSeconds(30);

    private final Forges forges;
    private final Clock clock;
    private final BoundedCache<Instant> deadlines = new BoundedCache<>();

    public HeadWait(Forges forges, Clock clock) {
        this.forges = forges;
        this.clock = clock;
    }

    /**
     * Returns when the merge may be pushed: the pull request has this head or is not open, or the forge has had its time.
     *
     * @throws Unavailable until then
     */
    public void await(ChangeContext context, long number, String head) {
        if (!context.settings().hasForge() || hasHead(context, number, head)) {
            return;
        }
        String key = context.uid() + " " + head;
        Instant deadline = deadlines.get(key).orElseGet(() -> clock.instant().plus(LONGEST));
        deadlines.put(key, deadline);
        if (clock.instant().isBefore(deadline)) {
            throw new Unavailable(
                    "applied; the merge waits until the forge has processed the push to the pull request's branch");
        }
        LOG.warn(
                "pull request {} may show as closed or empty: the forge has not processed the push of {}",
                number,
                head);
    }

    private boolean hasHead(ChangeContext context, long number, String head) {
        try {
            Forge forge = forges.of(context.settings().repository());
            return forge.get(number)
                    .filter(pull -> pull.state() == PullRequestState.Open)
                    .map(pull -> forge.hasProcessed(pull, head))
                    .orElse(true);
        } catch (Unavailable | Stalled e) {
            LOG.info("pull request {} cannot be read before its merge: {}", number, e.getMessage());
            return false;
        }
    }
}
