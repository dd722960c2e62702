package dev.holdpoint.attestor.housekeeping;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Intervention;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RepositoryTasks;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.settings.RosterHistory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Appends the signed requests that belong to no round to each repository's ledger: pauses, resumes and withdrawals of rejections. */
public final class PauseRecorder implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(PauseRecorder.class);

    private final Lister lister;
    private final Ports ports;
    private final Function<ChangeRepository, Ledger> ledgers;
    private final Function<ChangeRepository, Optional<Refs>> polled;
    private final RepositoryTasks<ChangeRepository> tasks;

    /** By the repository's UID, the ids of the tags that were judged last. */
    private final Map<String, List<String>> judged = new ConcurrentHashMap<>();

    /** @param polled the refs of a repository's last poll */
    public PauseRecorder(
            Lister lister,
            Ports ports,
            Function<ChangeRepository, Ledger> ledgers,
            Function<ChangeRepository, Optional<Refs>> polled) {
        this.lister = lister;
        this.ports = ports;
        this.ledgers = ledgers;
        this.polled = polled;
        this.tasks = new RepositoryTasks<>("pauses", it -> it.getMetadata().getUid(), ports.steady());
    }

    @Override
    public void run() {
        tasks.run(
                lister.list(ChangeRepository.class),
                repository -> polled.apply(repository).ifPresent(refs -> recordNew(repository, refs)));
    }

    /** Returns whether the ledger has all valid requests among these refs now. */
    public boolean recordNew(ChangeRepository repository, Refs refs) {
        List<String> ids = Stream.of(RefNames.PAUSE_TAGS, RefNames.WITHDRAWAL_TAGS)
                .flatMap(prefix -> refs.below(prefix).stream())
                .flatMap(ref -> refs.at(ref).stream())
                .toList();
        String uid = repository.getMetadata().getUid();
        boolean recorded = ids.isEmpty() || ids.equals(judged.get(uid)) || record(repository, refs);
        if (recorded) {
            judged.put(uid, ids);
        }
        return recorded;
    }

    /** Returns false if it must be repeated, because another entry was appended first. */
    private boolean record(ChangeRepository repository, Refs refs) {
        Map<String, StackState> states =
                LedgerHeads.states(lister, repository.getMetadata().getName());
        Ledger ledger = ledgers.apply(repository);
        History history = LedgerHeads.read(ledger, LedgerHeads.seenBy(states));
        // Of a pause and a resume that were signed on the same ledger, the pause wins.
        List<SignedTag> tags = ports.repositories().apply(repository).tags(refs, RefNames.PAUSE_TAGS).stream()
                .sorted(Comparator.comparing(tag -> InterventionRequest.of(tag)
                        .ok()
                        .filter(it -> it.action() == InterventionRequest.Action.PAUSE)
                        .isEmpty()))
                .toList();
        for (SignedTag tag : tags) {
            Instant now = ports.clock().instant().truncatedTo(ChronoUnit.SECONDS);
            Optional<Intervention> entry = entry(tag, history, now);
            if (entry.isPresent()) {
                Optional<History> next = ledger.append(history, Ledger.Draft.of(now, entry.get()));
                if (next.isEmpty()) {
                    return false;
                }
                history = next.get();
                LOG.info(
                        "ledger={} {}",
                        repository.getMetadata().getName(),
                        entry.get().words());
                remember(states, entry.get().stack(), history);
            }
        }
        for (SignedTag tag : ports.repositories().apply(repository).tags(refs, RefNames.WITHDRAWAL_TAGS)) {
            Instant now = ports.clock().instant().truncatedTo(ChronoUnit.SECONDS);
            List<Ledger.Draft> lifts = withdrawn(tag, history, now);
            Optional<History> next = lifts.isEmpty() ? Optional.of(history) : ledger.append(history, lifts);
            if (next.isEmpty()) {
                return false;
            }
            history = next.get();
        }
        return true;
    }

    private static List<Ledger.Draft> withdrawn(SignedTag tag, History history, Instant now) {
        return RosterHistory.at(history, history.head().hex()).stream()
                .flatMap(roster -> new Rejections(history.proven()).withdrawnBy(tag, roster, now).stream())
                .map(lift -> Ledger.Draft.of(now, lift))
                .toList();
    }

    /** One stack that remembers the head is enough: nothing is appended to a ledger that lacks it. */
    private void remember(Map<String, StackState> states, String stack, History history) {
        Optional.ofNullable(states.get(stack))
                .or(() -> states.values().stream().findFirst())
                .flatMap(state -> ports.stateStore().find(state.getSpec().stack))
                .ifPresent(state -> ports.stateStore().noteLedger(state, history.number(), history.head()));
    }

    private static Optional<Intervention> entry(SignedTag tag, History history, Instant now) {
        Optional<InterventionRequest> request = InterventionRequest.of(tag)
                .ok()
                .filter(it -> !it.action().endsApply() && new Interventions(history).isCurrent(it));
        Optional<Roster> roster =
                request.flatMap(any -> RosterHistory.at(history, history.head().hex()));
        if (roster.isEmpty()) {
            return Optional.empty();
        }
        return switch (InterventionRequest.signer(
                tag, roster.get(), request.get().target(), now)) {
            case Parsed.Ok<String>(var person) ->
                Optional.of(new Intervention(
                        request.get().action(),
                        person,
                        request.get().target(),
                        Optional.empty(),
                        new Intervention.Evidence.Tag(tag)));
            case Parsed.Bad<String>(var why) -> {
                LOG.warn("tag={} ignored: {}", tag.ref(), why);
                yield Optional.empty();
            }
        };
    }
}
