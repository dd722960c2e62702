package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.ports.Forges;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a merge back until the forge has processed the last push to the pull request's branch. GitHub and GitLab do that in the
 * background, and detect a merge only if the head that they have stored by then is among the merged commits.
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

    /** Whether the pull request's branch must be pushed before the base branch, and not together with it. */
    public static boolean isNeeded(ChangeContext context) {
        return context.settings().hasForge()
                && Set.of(ForgeType.GitHub, ForgeType.GitLab)
                        .contains(context.settings().repository().getSpec().forge.type);
    }

    /**
     * Returns when the merge may be pushed: the pull request has this head or is not open, or the forge has had its time.
     *
     * @throws Unavailable until then
     */
    public void await(ChangeContext context, long number, String head) {
        if (!isNeeded(context) || hasHead(context, number, head)) {
            return;
        }
        String key = context.uid() + " " + head;
        Instant deadline = deadlines.get(key).orElseGet(() -> clock.instant().plus(LONGEST));
        deadlines.put(key, deadline);
        if (clock.instant().isBefore(deadline)) {
            throw new Unavailable(
                    "applied; the merge waits until the forge has processed the push to the pull request's branch");
        }
        LOG.warn("pull request {} may show as closed: the forge has not processed the push of {}", number, head);
    }

    private boolean hasHead(ChangeContext context, long number, String head) {
        try {
            return forges.of(context.settings().repository())
                    .get(number)
                    .filter(pull -> pull.state() == PullRequestState.Open)
                    .map(pull -> pull.headCommit().equals(head))
                    .orElse(true);
        } catch (Unavailable | Stalled e) {
            LOG.info("pull request {} cannot be read before its merge: {}", number, e.getMessage());
            return false;
        }
    }
}
