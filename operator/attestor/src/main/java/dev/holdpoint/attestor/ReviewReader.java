package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.round.EarlierRevisions;
import dev.holdpoint.reconcile.round.RoundReviews;
import dev.holdpoint.reconcile.watch.ForgeCheckpoints;
import dev.holdpoint.reconcile.watch.ForgePoller;
import dev.holdpoint.reconcile.watch.ObservedForge;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the reviews of a change's pull request with the attestor's own token. */
final class ReviewReader {
    private final Forges forges;
    private final Changes changes;
    private final EarlierRevisions revisions;
    private final ForgePoller poller;

    /** By UID, the changes whose pull request was updated since their reviews were read. */
    private final BoundedCache<Boolean> updated = new BoundedCache<>();

    /** By UID, the last complete reading of a round. */
    private final BoundedCache<Remembered> readings = new BoundedCache<>();

    private record Remembered(int round, Sha256 settings, Reading reading) {}

    ReviewReader(
            Forges forges,
            Changes changes,
            Consumer<InfrastructureChange> wake,
            Clock clock,
            ForgeCheckpoints checkpoints) {
        this.forges = forges;
        this.changes = changes;
        this.revisions = new EarlierRevisions(changes);
        this.poller = new ForgePoller(
                change -> {
                    updated.put(change.getMetadata().getUid(), true);
                    wake.accept(change);
                },
                clock,
                Optional.of(checkpoints));
    }

    /** The observation that all stacks of the repository share. */
    ObservedForge observed(ChangeRepository repository) {
        return poller.observed(forges.of(repository));
    }

    void observeAnew() {
        poller.observeAnew();
    }

    /** Wakes the changes whose pull requests were updated. */
    void poll() {
        poller.run();
    }

    /** Polls in the background, after a webhook. */
    void pollSoon() {
        poller.pollSoon();
    }

    /** Starts polling while the plan is rendered, because readings are shared only once polls report their updates. */
    void expect(ChangeContext context) {
        if (context.dependsOnForge()
                && context.change().getStatus().countedRound == null
                && !poller.renew(context.change())) {
            watch(context);
        }
    }

    /** Stops polling for a change whose reviews no longer matter. */
    void forget(InfrastructureChange change) {
        poller.forget(change);
    }

    /**
     * The reviews to count.
     *
     * @param obstacle why nothing may be approved or released on them: an unread review may be a rejection. Votes can still be
     *     recorded, so that a rejection by signed tag is kept during an outage.
     */
    record Reading(RoundReviews reviews, Optional<RuntimeException> obstacle) {
        void demandComplete() {
            obstacle.ifPresent(why -> {
                throw why;
            });
        }
    }

    /** The reviews of the shared observation or, if the forge cannot tell, as the ledger has them. */
    Reading now(ChangeContext context, InfrastructurePlan plan) {
        if (!context.dependsOnForge()) {
            return new Reading(RoundReviews.live(List.of(), plan), Optional.empty());
        }
        updated.forget(context.uid());
        readings.forget(context.uid());
        try {
            Reading reading = read(context, plan);
            // Once such a rejection is recorded, the approval that follows it must be read.
            if (reading.reviews().latest().stream().anyMatch(review -> isRecordedNext(context, review))) {
                updated.put(context.uid(), true);
            } else if (reading.obstacle().isEmpty()) {
                readings.put(
                        context.uid(),
                        new Remembered(plan.getSpec().round, context.settings().digest(), reading));
                if (reading.reviews().latest().isEmpty()) {
                    poller.settle(context.change(), state(context, plan));
                }
            }
            return reading;
        } catch (Unavailable | Stalled e) {
            updated.put(context.uid(), true);
            return new Reading(RoundReviews.recorded(context, plan), Optional.of(e));
        }
    }

    private static boolean isRecordedNext(ChangeContext context, ForgeReview review) {
        return review.decision() == Decision.REJECT
                && context.settings()
                        .roster()
                        .holderOf(review.account())
                        .filter(person -> person.mayVoteOn(context.stack()))
                        .isPresent()
                && RoundReviews.isUnseen(context, review);
    }

    /** The last reading, if polling has shown no update since. It spares the rate limit, and nothing may be decided on it. */
    Optional<Reading> remembered(ChangeContext context, InfrastructurePlan plan) {
        return readings.get(context.uid())
                .filter(last -> last.round() == plan.getSpec().round
                        && last.settings().equals(context.settings().digest()))
                .filter(last -> poller.isQuiet(context.change()))
                .map(Remembered::reading)
                .or(() -> unreviewed(context, plan));
    }

    /** The reading of a pull request that had no reviews before a restart, and no update since. */
    private Optional<Reading> unreviewed(ChangeContext context, InfrastructurePlan plan) {
        try {
            return context.dependsOnForge()
                            && poller.resume(
                                    context.change(),
                                    forges.of(context.settings().repository()),
                                    state(context, plan))
                    ? Optional.of(new Reading(RoundReviews.live(List.of(), plan), Optional.empty()))
                    : Optional.empty();
        } catch (Unavailable | Stalled e) {
            // The caller reads the forge next, which reports this.
            return Optional.empty();
        }
    }

    private static String state(ChangeContext context, InfrastructurePlan plan) {
        return plan.getSpec().round + " " + context.settings().digest() + " "
                + Optional.ofNullable(context.change().getStatus().pullRequest).map(pull -> pull.number);
    }

    /** The number in the status is the controller's word, so the pull request must prove to be that of this change's branch. */
    private Reading read(ChangeContext context, InfrastructurePlan plan) {
        long number =
                watch(context).orElseThrow(() -> new Lagging("reviews are counted once the pull request is open"));
        ObservedForge forge = observed(context.settings().repository());
        Supplier<List<ForgeReview>> reviews =
                context.settings().countsReviews() ? Concurrently.start(() -> forge.reviews(number)) : List::of;
        if (ChangeOrigin.of(context.change()) instanceof ChangeOrigin.PullRequest source) {
            poller.watch(context.change(), forge.source(), source.number());
            Forge.PullRequest origin = forge.get(source.number()).orElseThrow(() -> ended(source.number()));
            Optional<RuntimeException> obstacle = new SourcePullRequestCheck(context, forge, changes).obstacle(origin);
            // The forge may be lagging, and no activity announces that it has caught up.
            obstacle.ifPresent(any -> forge.forget(source.number()));
            if (obstacle.isPresent() || !context.settings().countsReviews()) {
                return new Reading(RoundReviews.recorded(context, plan), obstacle);
            }
            if (source.number() == number) {
                return new Reading(
                        new ReviewBinding(context, changes, forge, origin)
                                .bind(withEarlier(context, forge, number, reviews.get()), plan),
                        Optional.empty());
            }
        }
        String head = Objects.requireNonNullElse(
                context.change().getStatus().pullRequest.branch, RefNames.branch(context.id()));
        String base = context.settings().repository().getSpec().baseBranch;
        Forge.PullRequest pull = forge.get(number).orElseThrow(() -> ended(number));
        if (!pull.head().equals(head) || !RefNames.isOwn(head) || !pull.base().equals(base)) {
            throw new Stalled("pull request " + number + " does not merge " + head + " into " + base
                    + ", so its reviews are not counted; change its target branch back, or withdraw the change");
        }

        return new Reading(
                new ReviewBinding(context, changes, forge, pull)
                        .bind(withEarlier(context, forge, number, reviews.get()), plan),
                pull.state() == PullRequestState.Open ? Optional.empty() : Optional.of(ended(number)));
    }

    /** Adds the rejections that nobody has read on the chain's other pull requests: an author's own, and those of closed revisions. */
    private List<ForgeReview> withEarlier(ChangeContext context, Forge forge, long number, List<ForgeReview> own) {
        Stream<ForgeReview> earlier = revisions.of(context.change()).pullRequests().stream()
                .filter(other -> other != number && context.settings().countsReviews())
                .flatMap(other -> forge.reviews(other).stream())
                .filter(review -> review.decision() == Decision.REJECT && RoundReviews.isUnseen(context, review));
        return Stream.concat(own.stream(), earlier).toList();
    }

    /** The reviews of a change's pull request, not bound to any round; none unless they count. */
    List<ForgeReview> unbound(ChangeContext context) {
        return Optional.ofNullable(context.change().getStatus().pullRequest)
                .map(pull -> pull.number)
                .filter(any ->
                        context.settings().countsReviews() && context.settings().hasForge())
                .map(number -> observed(context.settings().repository()).reviews(number))
                .orElse(List.of());
    }

    private static Unavailable ended(long number) {
        return new Unavailable("pull request " + number + " is no longer open; the operator withdraws the change");
    }

    private Optional<Long> watch(ChangeContext context) {
        Optional<Long> number =
                Optional.ofNullable(context.change().getStatus().pullRequest).map(pull -> pull.number);
        number.ifPresent(it ->
                poller.watch(context.change(), forges.of(context.settings().repository()), it));
        return number;
    }

    /** For an approved change that is reconciled twice a second: the forge is asked only after an update. */
    Reading ifUpdated(ChangeContext context, InfrastructurePlan plan) {
        boolean unchanged =
                context.dependsOnForge() && updated.get(context.uid()).isEmpty() && poller.renew(context.change());
        return unchanged ? new Reading(RoundReviews.recorded(context, plan), Optional.empty()) : now(context, plan);
    }
}
