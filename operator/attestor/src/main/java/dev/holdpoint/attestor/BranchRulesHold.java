package dev.holdpoint.attestor;

import dev.holdpoint.api.BranchRules;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.ports.Forge.UnmetRule;
import dev.holdpoint.ports.Forge.UnmetRule.Kind;
import dev.holdpoint.ports.Forges;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.UntrustedRef;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Outcome;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds an approved plan until the forge would let its pull request be merged. By default only red and pending required checks
 * count, and only if the token can read them. With {@code branchRules: All} every rule counts, and an unknown one is unmet.
 */
record BranchRulesHold(Forges forges, Changes changes, Clock clock) implements ApplyHold {
    private static final String HELD = "approved, and waiting for the branch rules: ";
    private static final int MAX_MESSAGE = 1500;

    /** A finished check is no activity on the pull request, so nothing else wakes the change. */
    private static final Duration WHILE_RUNNING = Duration.ofSeconds(10);

    private static final Duration OTHERWISE = Duration.ofSeconds(30);

    @Override
    public Optional<Outcome> check(AttestorObservation seen) {
        return held(unmet(seen.context().orElseThrow(), false));
    }

    /** The order has its number, so waiting would block the stack's later orders. It gives way to them instead. */
    @Override
    public Optional<Outcome> beforeRelease(AttestorObservation seen) {
        ChangeContext context = seen.context().orElseThrow();
        List<UnmetRule> unmet = unmet(context, true);
        boolean blocking = context.history().lastOrder(context.stack())
                > seen.snapshot().order().orElseThrow();
        return blocking && unmet.stream().anyMatch(rule -> rule.kind() != Kind.UNKNOWN)
                ? Optional.of(Outcome.status(status -> giveWay(status, unmet)))
                : held(unmet);
    }

    private static void giveWay(ChangeStatus status, List<UnmetRule> unmet) {
        status.phase = Phase.Failed;
        status.outcome = new OutcomeStatus();
        status.outcome.result = OutcomeResult.NothingDone;
        status.outcome.message = "nothing was applied, because another change is waiting and " + causes(unmet);
    }

    private Optional<Outcome> held(List<UnmetRule> unmet) {
        return unmet.stream()
                .map(rule -> actor(rule.kind()))
                .min(Comparator.comparingInt(
                        List.of(Actor.REQUESTER, Actor.PLATFORM, Actor.APPROVERS, Actor.HOLDPOINT)::indexOf))
                .map(actor -> Outcome.awaits(
                        actor,
                        HELD + causes(unmet),
                        clock.instant().plus(actor == Actor.HOLDPOINT ? WHILE_RUNNING : OTHERWISE)));
    }

    private static String causes(List<UnmetRule> unmet) {
        return Excerpt.marked(
                unmet.stream().map(rule -> rule.text().replace(';', ',')).collect(Collectors.joining("; ")),
                MAX_MESSAGE);
    }

    private static Actor actor(Kind kind) {
        return switch (kind) {
            case CHECK_PENDING, CHECK_MISSING -> Actor.HOLDPOINT;
            case CHECK_FAILED, CHANGES_REQUESTED, DRAFT, MERGE_REFUSED -> Actor.REQUESTER;
            case REVIEWS -> Actor.APPROVERS;
            case UNKNOWN -> Actor.PLATFORM;
        };
    }

    /** @param last whether the apply starts next, so that an outage must not pass for green checks */
    private List<UnmetRule> unmet(ChangeContext context, boolean last) {
        if (!context.settings().hasForge()) {
            return List.of();
        }
        boolean all = context.settings().repository().getSpec().forge.branchRules == BranchRules.All;
        try {
            return read(context, all).stream()
                    .filter(rule -> all || rule.kind() == Kind.CHECK_FAILED || rule.kind() == Kind.CHECK_PENDING)
                    .toList();
        } catch (Unavailable | Stalled e) {
            return all || (last && e instanceof Unavailable)
                    ? List.of(new UnmetRule(Kind.UNKNOWN, "they cannot be read: " + e.getMessage()))
                    : List.of();
        }
    }

    private List<UnmetRule> read(ChangeContext context, boolean all) {
        Forge forge = forges.of(context.settings().repository());
        Optional<Forge.PullRequest> open = Optional.ofNullable(context.change().getStatus().pullRequest)
                .map(pull -> pull.number)
                .flatMap(forge::get)
                .filter(pull -> pull.state() == PullRequestState.Open);
        if (open.isEmpty()) {
            return List.of(new UnmetRule(Kind.CHECK_MISSING, "the pull request is not open"));
        }
        Forge.PullRequest pull = open.get();
        // The rules of an earlier head say nothing about the commit that will be merged.
        if (all && !isFinal(context, forge, pull)) {
            return List.of(new UnmetRule(
                    Kind.CHECK_MISSING, "the pull request's branch does not have this plan's commit yet"));
        }
        List<UnmetRule> unmet = forge.unmetRules(pull);
        return all
                ? Stream.concat(unmet.stream(), refusals(context)).toList()
                : withEarlierChecks(context, forge, pull, unmet);
    }

    /** CI may skip a plan commit or be slow to start on it. A missing check then has the result that it had for the same edits. */
    private static List<UnmetRule> withEarlierChecks(
            ChangeContext context, Forge forge, Forge.PullRequest pull, List<UnmetRule> unmet) {
        if (!lacksCheck(unmet) || !isFetched(context, forge, pull)) {
            return unmet;
        }
        Set<UnmetRule> all = new LinkedHashSet<>(unmet);
        for (String commit : context.pullRequestCommits().downToSource(pull.headCommit()).stream()
                .skip(1)
                .toList()) {
            List<UnmetRule> earlier = forge.unmetRules(pull.at(commit));
            all.addAll(earlier);
            if (!lacksCheck(earlier)) {
                break;
            }
        }
        return List.copyOf(all);
    }

    private static boolean lacksCheck(List<UnmetRule> unmet) {
        return unmet.stream().anyMatch(rule -> rule.kind() == Kind.CHECK_MISSING);
    }

    private static boolean isFetched(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        String head = pull.headCommit();
        return context.repository().contains(head, head)
                || context.repository().holding(context.refs(), forge.headRef(pull.number()), head)
                        instanceof UntrustedRef.Here;
    }

    private boolean isFinal(ChangeContext context, Forge forge, Forge.PullRequest pull) {
        PlanHeads heads = new PlanHeads(context, changes);
        String head = pull.headCommit();
        return isFetched(context, forge, pull) && heads.hasEdits(head) && !heads.lacksPlanCommit(head);
    }

    /** Only the operator's own audit knows its rights. Its word can delay an apply, but never allow one. */
    private static Stream<UnmetRule> refusals(ChangeContext context) {
        ChangeRepository repository = context.settings().repository();
        return Stream.ofNullable(repository.getStatus())
                .flatMap(status -> Stream.ofNullable(status.forgeAudits).flatMap(List::stream))
                .filter(audit -> Objects.equals(
                        audit.observedGeneration, repository.getMetadata().getGeneration()))
                .flatMap(audit -> Stream.ofNullable(audit.problems).flatMap(List::stream))
                .filter(problem -> Objects.equals(problem.blocksMerge, true))
                .map(problem -> new UnmetRule(
                        Kind.UNKNOWN, "the merge would be refused: " + problem.message + " (" + problem.remedy + ")"));
    }
}
