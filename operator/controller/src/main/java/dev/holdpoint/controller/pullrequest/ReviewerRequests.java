package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.round.RoundScopes;
import dev.holdpoint.review.derive.KeptTiers;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Requests reviews from the people who may approve a round, once in each round. */
final class ReviewerRequests {
    /** GitHub's limit. A larger roster would only get noise. */
    private static final int MAX_REVIEWERS = 15;

    /** The requests that were sent for a group, whose stacks mostly have the same approvers. */
    private final BoundedCache<Boolean> sent = new BoundedCache<>();

    /**
     * Returns the round if reviews were requested for it now.
     *
     * @param shown the commit that people review
     */
    Optional<Integer> request(
            ChangeContext context, Forge forge, long number, String shown, List<InfrastructureChange> group) {
        ChangeStatus status = context.change().getStatus();
        if (status.phase != Phase.AwaitingApproval || status.round.equals(status.pullRequest.reviewersRound)) {
            return Optional.empty();
        }
        // On Gitea, a request voids that person's review, and only the attestor knows which reviews still count.
        boolean inherits = status.rejections != null
                || status.plan.required == 0
                || (status.round > 1
                        && KeptTiers.of(context.settings().policySpecs()).contains(tier(status)));
        if (status.outdatedSince != null
                || (inherits && (!status.round.equals(status.countedRound) || status.line != null))) {
            return Optional.empty();
        }
        Set<String> kept = Stream.ofNullable(status.votes)
                .flatMap(List::stream)
                .filter(vote -> inherits && Decision.APPROVE.word().equals(vote.decision))
                .map(vote -> vote.person)
                .collect(Collectors.toSet());
        // A new request would turn the approval of somebody who was quicker than we are back into "review requested".
        Set<ForgeAccount> done = forge.reviews(number).stream()
                .filter(review -> review.commit().equals(shown)
                        && !review.submitted().isBefore(Instant.parse(status.plan.publishedAt)))
                .map(ForgeReview::account)
                .collect(Collectors.toSet());
        List<Long> accounts =
                accounts(eligible(context).stream().filter(person -> !kept.contains(person.name())), forge, done);
        Forge.Renewal renewal = group.stream()
                .map(InfrastructureChange::getStatus)
                .filter(it -> it.plan != null && it.plan.round.equals(status.round))
                .map(it -> Instant.parse(it.plan.publishedAt))
                .max(Comparator.naturalOrder())
                .map(published -> new Forge.Renewal(published, kept.isEmpty()))
                .orElse(Forge.Renewal.NONE);
        String request = List.of(group.getFirst().getMetadata().getUid(), status.round, shown, accounts, renewal)
                .toString();
        if (!accounts.isEmpty() && (group.size() == 1 || sent.get(request).isEmpty())) {
            forge.requestReviews(number, accounts, renewal);
            sent.put(request, true);
        }
        return Optional.of(status.round);
    }

    /**
     * Asks the people who rejected an earlier revision, or a separate change of the same resources, to look at this plan. Such a person
     * may be barred from approving it, and the change may not wait for approval.
     */
    void requestFromRejecters(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        ChangeStatus status = context.change().getStatus();
        List<String> people = Stream.ofNullable(status.rejections)
                .flatMap(List::stream)
                .filter(it -> Boolean.TRUE.equals(it.revised) && it.overruledBy == null)
                .map(it -> it.person)
                .distinct()
                .sorted()
                .toList();
        String request = List.of(pull.url(), RoundScopes.revision(context.change()), people)
                .toString();
        if (people.isEmpty()
                || !status.round.equals(status.countedRound)
                || sent.get(request).isPresent()) {
            return;
        }
        Instant opened = Instant.parse(status.plan.publishedAt);
        Set<ForgeAccount> done = forge.reviews(pull.number()).stream()
                .filter(review ->
                        !review.submitted().isBefore(opened) && review.commit().equals(pull.headCommit()))
                .map(ForgeReview::account)
                .collect(Collectors.toCollection(HashSet::new));
        done.add(new ForgeAccount(forge.address(), pull.author()));
        List<Long> accounts = accounts(
                people.stream().flatMap(name -> context.settings().roster().person(name).stream()), forge, done);
        if (!accounts.isEmpty()) {
            forge.requestReviewsAgain(
                    pull.number(),
                    accounts,
                    new Forge.Renewal(opened, true),
                    RoundScopes.revision(context.change()).shortName(16));
        }
        sent.put(request, true);
    }

    /** The people's accounts on this forge that have not reviewed yet. */
    static List<Long> accounts(Stream<Person> people, Forge forge, Set<ForgeAccount> done) {
        return people.map(Person::forgeAccounts)
                .flatMap(Set::stream)
                .filter(account -> account.forge().equals(forge.address()) && !done.contains(account))
                .map(ForgeAccount::id)
                .limit(MAX_REVIEWERS)
                .toList();
    }

    private static Tier tier(ChangeStatus status) {
        return Tier.valueOf(status.plan.tier.name().toUpperCase(Locale.ROOT));
    }

    /** The people who may approve the current round; none unless it waits for approval. */
    static List<Person> eligible(ChangeContext context) {
        ChangeStatus status = context.change().getStatus();
        if (status.phase != Phase.AwaitingApproval || (status.plan.required == 0 && status.rejections == null)) {
            return List.of();
        }
        Tier tier = tier(status);
        String stack = context.change().getSpec().stacks.getFirst();
        return context.settings().roster().content().people().stream()
                .filter(person -> !status.plan.barred.contains(person.name()))
                .filter(person -> person.mayVoteOn(stack) && tier.compareTo(person.maxTier()) <= 0)
                .toList();
    }

    /** Asks the settings signers once for each head. A request can void an approval, so nobody with a standing review gets one. */
    void requestFromSigners(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        String request = pull.url() + " " + pull.headCommit();
        if (sent.get(request).isPresent()) {
            return;
        }
        Set<ForgeAccount> done = ForgeReview.latest(forge.reviews(pull.number())).stream()
                .filter(review -> !review.dismissed())
                .map(ForgeReview::account)
                .collect(Collectors.toSet());
        Roster roster = context.settings().roster();
        forge.requestReviews(
                pull.number(),
                roster.content().settingsSigners().stream()
                        .sorted()
                        .flatMap(name -> roster.person(name).stream())
                        .flatMap(person -> person.forgeAccounts().stream())
                        .filter(it ->
                                it.forge().equals(forge.address()) && it.id() != pull.author() && !done.contains(it))
                        .map(ForgeAccount::id)
                        .limit(MAX_REVIEWERS)
                        .toList(),
                Forge.Renewal.NONE);
        sent.put(request, true);
    }
}
