package dev.holdpoint.attestor;

import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.api.StopStatus;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.approval.InterventionRequest.Action;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.StopView;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Intervention;
import dev.holdpoint.core.ledger.Intervention.Evidence;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.pullrequest.CommentCommand;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.settings.RosterHistory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the signed tags and the comments that ask to stop an apply. Comments are read with the attestor's own token. */
final class StopRequests {
    private static final Logger LOG = LoggerFactory.getLogger(StopRequests.class);

    /** A starting pod wakes its change many times in a second. */
    private static final Duration READ_EVERY = Duration.ofSeconds(4);

    private final Forges forges;
    private final Changes changes;
    private final Clock clock;
    private final BoundedCache<Comments> read = new BoundedCache<>();

    private record Comments(Instant at, List<Request> requests) {}

    private record Request(Evidence evidence, boolean kill) {}

    StopRequests(Forges forges, Changes changes, Clock clock) {
        this.changes = changes;
        this.forges = forges;
        this.clock = clock;
    }

    StopView view(ChangeContext context, int round) {
        Optional<StopView.Stop> recorded = recorded(context, round);
        StopStatus status = context.change().getStatus().stop;
        return new StopView(
                recorded,
                status != null
                        && status.round == round
                        && recorded.equals(Optional.of(new StopView.Stop(status.message, status.kill))),
                new LazyFact<>(() -> next(context, round).isPresent()));
    }

    /** The ledger's newest stop or kill. */
    static Optional<StopView.Stop> recorded(ChangeContext context, int round) {
        return new Interventions(context.history())
                .stops(context.uid(), round).reversed().stream()
                        .findFirst()
                        .map(it -> new StopView.Stop(it.words(), it.action() == Action.KILL));
    }

    /** The next entry for the ledger. The first request always interrupts, and only a further one kills. */
    Optional<Intervention> next(ChangeContext context, int round) {
        List<Intervention> recorded = new Interventions(context.history()).stops(context.uid(), round);
        Optional<PlanApproved> approved = Optional.ofNullable(context.change().getStatus().approval)
                .flatMap(it -> context.history().approval(new PlanApproved.Place(context.stack(), it.order)))
                .filter(it -> it.template().subject().uid().equals(context.uid())
                        && it.template().round() == round);
        if (recorded.size() > 1 || approved.isEmpty() || context.hasEnded()) {
            return Optional.empty();
        }
        ApprovalStatement statement = approved.get().template();
        ChangeEnded.Subject subject =
                new ChangeEnded.Subject(statement.subject().id().toString(), context.uid(), round);
        Action action = recorded.isEmpty() ? Action.STOP : Action.KILL;
        Function<Stream<Request>, Optional<Intervention>> first =
                requests -> requests.filter(request -> action == Action.STOP || request.kill())
                        .flatMap(request -> person(context, request.evidence()).stream()
                                .map(person -> new Intervention(
                                        action, person, context.stack(), Optional.of(subject), request.evidence())))
                        .filter(entry -> !isUsed(context, entry))
                        .findFirst();
        return first.apply(tags(context, statement)).or(() -> first.apply(comments(context).stream()));
    }

    /** A comment stays on its pull request, and must not stop the next apply too. */
    private static boolean isUsed(ChangeContext context, Intervention entry) {
        return context.history().proven().stream()
                .anyMatch(it -> it.fact() instanceof Intervention earlier
                        && earlier.stack().equals(entry.stack())
                        && entry.repeats(earlier));
    }

    /** Judged by the ledger's roster, as {@code verify} will. */
    private Optional<String> person(ChangeContext context, Evidence evidence) {
        Roster roster = RosterHistory.at(
                        context.history(), context.history().head().hex())
                .orElseThrow();
        return evidence.person(roster, context.stack(), clock.instant()).ok();
    }

    private static Stream<Request> tags(ChangeContext context, ApprovalStatement round) {
        return context
                .repository()
                .tags(context.refs(), RefNames.stopTags(round.subject().id()))
                .stream()
                .flatMap(tag -> InterventionRequest.of(tag).ok().stream()
                        .filter(it ->
                                it.equals(InterventionRequest.toStop(round, it.action() == Action.KILL, it.reason())))
                        .map(it -> new Request(new Evidence.Tag(tag), it.action() == Action.KILL)))
                .sorted(Comparator.comparing(Request::kill));
    }

    private List<Request> comments(ChangeContext context) {
        PullRequestStatus pull = context.change().getStatus().pullRequest;
        if (!context.settings().hasForge() || pull == null || pull.number == null) {
            return List.of();
        }
        Instant now = clock.instant();
        // Until the pod is released, a stop keeps it from starting, so it must not be missed.
        boolean unreleased = context.history()
                .intent(context.stack(), context.change().getStatus().approval.order)
                .isEmpty();
        Comments last = read.get(context.uid()).orElseGet(() -> new Comments(now, List.of()));
        if (unreleased || Duration.between(last.at(), now).abs().compareTo(READ_EVERY) >= 0) {
            last = new Comments(now, fromForge(context, pull.number).orElse(last.requests()));
        }
        read.put(context.uid(), last);
        return last.requests();
    }

    /** The number in the status is the operator's word, and a comment on another pull request must stop nothing here. */
    private boolean showsChange(ChangeContext context, Forge forge, long number) {
        return (ChangeOrigin.of(context.change()) instanceof ChangeOrigin.PullRequest source
                        && source.number() == number)
                || forge.get(number)
                        .filter(pull -> RefNames.isOwn(pull.head())
                                && new PlanHeads(context, changes).hasEdits(pull.headCommit()))
                        .isPresent();
    }

    /** Empty if the forge does not answer. The apply's other steps must go on, and a signed tag still works. */
    private Optional<List<Request>> fromForge(ChangeContext context, long pull) {
        try {
            Forge forge = forges.of(context.settings().repository());
            List<Request> requests = forge.comments(pull).stream()
                    .flatMap(comment -> CommentCommand.of(comment).stream())
                    .flatMap(command ->
                            command.request() instanceof CommentCommand.Stop stop && stop.isFor(context.change())
                                    ? Stream.of(new Request(
                                            new Evidence.Comment(
                                                    new ForgeAccount(forge.address(), command.author()), command.id()),
                                            stop.kill()))
                                    : Stream.empty())
                    .toList();
            return Optional.of(requests.isEmpty() || showsChange(context, forge, pull) ? requests : List.of());
        } catch (Unavailable | Stalled e) {
            LOG.warn(
                    "change={} comments not read, so only `holdpoint stop` can stop it: {}",
                    context.change().getMetadata().getName(),
                    e.getMessage());
            return Optional.empty();
        }
    }
}
