package dev.holdpoint.attestor.housekeeping;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.RecoverySpec;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.UndeliveredSettings;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.ledger.Chain;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.LedgerStopped;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.LedgerHeads;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.settings.RosterElsewhere;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.Takeovers;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records a signed takeover after lost ledger entries: the lost settings and the gap, in one push. */
record TakeoverRecorder(KubernetesClient client, Ports ports) {
    private static final Logger LOG = LoggerFactory.getLogger(TakeoverRecorder.class);
    private static final int MAX_MESSAGE = 990;
    private static final String AGAIN = "; prepare it again with `holdpoint recover`";

    /** Whether the repository's settings name a gap that the ledger may lack. */
    static boolean mayBeDue(ChangeRepository repository, Ledger ledger, Optional<Refs> polled) {
        try {
            return Takeovers.isPending(repository.getSpec(), List.of())
                    && Takeovers.isPending(
                            repository.getSpec(),
                            LedgerHeads.read(ledger, Map.of(), polled).gaps());
        } catch (LedgerStopped e) {
            return true;
        }
    }

    /**
     * Appends the takeover unless the ledger has it.
     *
     * @param lister not a cache
     * @param unrecorded the signed settings of the cluster that a history lacks
     * @throws Stalled if it is refused; the repository's status then has the reason
     */
    void record(
            Lister lister,
            ChangeRepository repository,
            Ledger remembering,
            Function<History, List<SettingsRecorded>> unrecorded) {
        Ledger ledger = remembering.afresh();
        History history = ledger.read(Optional.empty());
        if (!Takeovers.isPending(repository.getSpec(), history.gaps())) {
            return;
        }
        String name = repository.getMetadata().getName();
        try {
            LedgerGap gap = Takeovers.gap(repository.getSpec()).orElseThrow();
            requireCurrent(lister.list(ApproverRoster.class).getFirst(), history);
            List<Fact> facts = ordered(unrecorded.apply(history), repository, history);
            Instant now = ports.clock().instant().truncatedTo(ChronoUnit.SECONDS);
            gap.problem(Chain.expecting(history, now, facts)).ifPresent(why -> {
                throw new Stalled(
                        why + AGAIN + ". If the ledger is complete again, remove spec.recovery.gap in a new version");
            });
            LedgerHeads.states(lister, name)
                    .values()
                    .forEach(state -> requireNamed(state, repository.getSpec().recovery, gap, ledger, history));
            if (ledger.append(
                            history,
                            Stream.concat(facts.stream(), Stream.of(gap))
                                    .map(it -> Ledger.Draft.of(now, it))
                                    .toList())
                    .isEmpty()) {
                throw new Unavailable("the ledger moved while the takeover was recorded");
            }
            LOG.info("ledger={} {}", name, gap.words());
        } catch (Stalled | IllegalArgumentException e) {
            report(repository, Optional.of(Takeovers.NOT_RECORDED + e.getMessage()));
            throw new Stalled(Takeovers.NOT_RECORDED + e.getMessage(), e);
        }
    }

    /** The shortened ledger would also accept a new roster from signers whom a lost one had removed. */
    private static void requireCurrent(ApproverRoster roster, History history) {
        long inForce = RosterElsewhere.seen(roster);
        long recorded = history.settings(
                        SignaturePolicy.ROSTER, roster.getMetadata().getName())
                .map(it -> it.id().version())
                .orElse(0L);
        if (inForce > recorded && inForce != roster.getSpec().version) {
            throw new Stalled(
                    "the ledger has lost version " + inForce + " of the roster, and the cluster has version "
                            + roster.getSpec().version
                            + ", which was never in force. Two people must delete it, so that the installer can create the right one (docs/operate/two-person-operations.md)");
        }
    }

    /** The repository comes last. Only with a new attestor key does it come first, because the other entries are signed with that key. */
    private static List<Fact> ordered(List<SettingsRecorded> due, ChangeRepository repository, History history) {
        Optional<SettingsDocument> recorded =
                history.settings(Takeovers.KIND, repository.getMetadata().getName());
        Predicate<SettingsRecorded> isRepository =
                it -> it.document().id().kind().equals(Takeovers.KIND);
        if (due.stream().noneMatch(isRepository)
                && recorded.filter(it -> SignaturePolicy.sameText(it, new CanonicalSettings().document(repository)))
                        .isEmpty()) {
            throw new Stalled(
                    "it needs the signatures of the cluster's roster, and that roster those of the ledger's last one; add them with `holdpoint settings sign`");
        }
        boolean sameKey = recorded.flatMap(Takeovers::repository)
                .filter(it -> it.attestorKey.equals(repository.getSpec().attestorKey))
                .isPresent();
        return due.stream()
                .sorted(Comparator.comparing(it -> isRepository.test(it) == sameKey))
                .map(Fact.class::cast)
                .toList();
    }

    /** The signers must have seen the stack as it is. That also keeps an old takeover from covering a second loss. */
    private static void requireNamed(
            StackState state, RecoverySpec recovery, LedgerGap gap, Ledger ledger, History history) {
        String stack = state.getSpec().stack;
        StateView view = new StateView(state);
        if (view.lock().isPresent()) {
            throw new Stalled("the stack " + stack
                    + " is locked; wait for its apply, or unlock it (docs/operate/two-person-operations.md)");
        }
        Optional<RecoveredStack> named = recovery.stack(stack);
        if (view.lastOrder() > Math.max(named.map(it -> it.order).orElse(0L), history.lastOrder(stack))
                || view.current()
                        .filter(now ->
                                !named.map(it -> it.state).map(it -> it.digest).equals(Optional.of(now.digest)))
                        .isPresent()) {
            throw new Stalled("it does not name the current state of the stack " + stack + AGAIN);
        }
        try {
            LedgerHeads.of(state)
                    .filter(head -> !gap.abandons(head) && !history.contains(head))
                    .ifPresent(head -> ledger.read(Optional.of(head)));
        } catch (LedgerStopped e) {
            throw new Stalled("it does not name the lost entry that the stack " + stack + " remembers" + AGAIN, e);
        }
    }

    /** Moves the stacks past the ledger's last gap. Safe to repeat, so an interrupted takeover is completed. */
    void finish(ChangeRepository repository, Collection<StackState> states, History history) {
        report(repository, Optional.empty());
        history.gaps().stream().findFirst().ifPresent(gap -> {
            for (StackState state : states) {
                // No change is left that would merge it. Reviews name the applied commit that the base branch lacks.
                new StateView(state)
                        .unmerged()
                        .filter(order -> gap.stack(state.getSpec().stack)
                                .filter(it -> order <= it.order())
                                .isPresent())
                        .ifPresent(order -> ports.stateStore().clearUnmerged(state, order));
                if (LedgerHeads.of(state).isPresent() && state.getStatus().ledger.number < gap.number()) {
                    ports.stateStore().noteLedger(state, history.number(), history.head());
                }
            }
        });
    }

    private void report(ChangeRepository repository, Optional<String> refusal) {
        Optional<String> message = refusal.map(it -> Excerpt.marked(it, MAX_MESSAGE));
        if (message.equals(Takeovers.refusal(repository.getStatus()))) {
            return;
        }
        ChangeRepository next = client.getKubernetesSerialization().clone(repository);
        next.setStatus(Objects.requireNonNullElseGet(next.getStatus(), SettingsStatus::new));
        UndeliveredSettings item = new UndeliveredSettings();
        item.message = message.orElse(null);
        next.getStatus().undelivered = message.isEmpty() ? null : List.of(item);
        try {
            client.resource(next).updateStatus();
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "repository={} status not written: {}",
                    repository.getMetadata().getName(),
                    e.getMessage());
        }
    }
}
