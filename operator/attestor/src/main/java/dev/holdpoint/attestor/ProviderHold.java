package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.attestor.AttestorObservation.OnBranch;
import dev.holdpoint.attestor.AttestorObservation.Rendered;
import dev.holdpoint.attestor.AttestorObservation.Unrendered;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.PlanAllowance;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.ProviderPermission;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.branch.KeptPermissions;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import dev.holdpoint.reconcile.round.RoundJudge;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Verifies the permission for a change's new providers in Git or on the forge, and records it in the ledger. */
record ProviderHold(Forges forges, Clock clock) implements ApplyHold {
    private static final Duration RECHECK = Duration.ofSeconds(30);

    @Override
    public Optional<Outcome> beforeRender(Unrendered seen) {
        return RoundJudge.lockProblem(seen.context(), seen.standing(), seen.plan())
                .map(problem -> Outcome.alarm(problem + "; do not approve it, and withdraw the change"))
                .or(() -> missingPermission(seen));
    }

    @Override
    public Optional<Outcome> check(Rendered seen) {
        return missingPermission(seen);
    }

    private Optional<Outcome> missingPermission(OnBranch seen) {
        List<String> sources = sources(seen);
        if (sources.isEmpty() || permission(seen).isPresent()) {
            return Optional.empty();
        }
        String name = ChangeIds.of(seen.change()).toString();
        String command = CommandText.allow(name, seen.standing().changeCommit());
        return Optional.of(Outcome.awaits(
                new Hold(
                        "the attestor finds no valid permission for the provider " + String.join(", ", sources)
                                + ". Its tag or comment may have been deleted or edited. To allow it, run `" + command
                                + "`",
                        Actor.APPROVERS,
                        WaitReason.PERMISSION.cause().endedBy(command)),
                clock.instant().plus(RECHECK)));
    }

    @Override
    public PlanApproved withEvidence(Rendered seen, PlanApproved approved) {
        return sources(seen).isEmpty()
                ? approved
                : approved.with(permission(seen)
                        .orElseThrow(() ->
                                new Unavailable("the permission was removed while the order was being numbered")));
    }

    private static List<String> sources(OnBranch seen) {
        return seen.standing().newProviders(seen.context());
    }

    private Optional<ProviderPermission> permission(OnBranch seen) {
        ChangeContext context = seen.context();
        ChangeBranch.Standing standing = seen.standing();
        return KeptPermissions.allowances(context, standing, clock.instant()).stream()
                .flatMap(one -> byTag(context, one, sources(seen))
                        .or(() -> byComment(context, one, sources(seen)))
                        .map(given ->
                                one.commit().equals(standing.changeCommit()) ? given : given.givenFor(one.commit()))
                        .stream())
                .findFirst();
    }

    private Optional<ProviderPermission> byTag(ChangeContext context, PlanAllowance allowance, List<String> sources) {
        // Anyone can push a copy of a signed tag, so the ledger does not take the name of the ref.
        return context.repository().tags(context.refs(), allowance.ref()).stream()
                .flatMap(tag -> allowance
                        .verify(tag, clock.instant())
                        .ok()
                        .map(person -> new ProviderPermission(
                                sources,
                                person,
                                allowance.origin(),
                                new ProviderPermission.ByTag(new SignedTag(allowance.ref() + person, tag.raw()))))
                        .stream())
                .findFirst();
    }

    /** The comment names the commit in full, so the controller gains nothing by naming another pull request. */
    private Optional<ProviderPermission> byComment(
            ChangeContext context, PlanAllowance allowance, List<String> sources) {
        if (!context.settings().countsReviews() || !allowance.admitsForge()) {
            return Optional.empty();
        }
        Forge forge = forges.of(context.settings().repository());
        return pullRequests(context.change())
                .flatMap(number -> forge.comments(number).stream())
                .flatMap(comment -> CommentCommand.of(comment).stream())
                .filter(comment -> comment.request() instanceof CommentCommand.Allow(var commits)
                        && commits.contains(allowance.commit()))
                .map(comment -> new ProviderPermission.ByComment(
                        new ForgeAccount(forge.address(), comment.author()), comment.id()))
                .flatMap(proof -> allowance
                        .roster()
                        .holderOf(proof.account())
                        .map(Person::name)
                        .filter(allowance.eligible()::contains)
                        .map(person -> new ProviderPermission(sources, person, allowance.origin(), proof))
                        .stream())
                .findFirst();
    }

    private static Stream<Long> pullRequests(InfrastructureChange change) {
        return Stream.concat(
                        ChangeOrigin.pullRequest(change).map(it -> it.number()).stream(),
                        Optional.ofNullable(change.getStatus().pullRequest).map(it -> it.number).stream())
                .distinct();
    }
}
