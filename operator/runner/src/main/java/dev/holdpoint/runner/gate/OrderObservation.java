package dev.holdpoint.runner.gate;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.Approval;
import dev.holdpoint.core.approval.Ballot;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.ledger.Intervention;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeOperation;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.round.EarlierRounds;
import dev.holdpoint.reconcile.round.PreviewCache;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.round.RoundReviews;
import dev.holdpoint.reconcile.state.StateImports;
import dev.holdpoint.reconcile.state.StateRestores;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundSources;
import dev.holdpoint.review.scan.StaticScan;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The apply pod's own verification of its order: it reads every source again, derives the review, compares it and
 * counts the votes. A second look derives the review again only if an input differs.
 */
final class OrderObservation {
    private final Ports ports;
    private final GateDependencies parts;
    private final GateSubject subject;
    private final RunApi.Assignment assignment;
    private Optional<Set<String>> secrets = Optional.empty();
    private boolean isImport;
    private final EarlierRounds earlier;
    private final PreviewCache previews;

    OrderObservation(Ports ports, GateDependencies parts, GateSubject subject, RunApi.Assignment assignment) {
        this.ports = ports;
        this.parts = parts;
        this.subject = subject;
        this.assignment = assignment;
        this.previews = new PreviewCache(ports.rounds());
        this.earlier = new EarlierRounds(
                ports.rounds(),
                (context, round) -> assignment.earlierPlans().stream()
                        .filter(plan -> Sha256.of(plan).equals(round.pins().plan()))
                        .findFirst()
                        .map(plan -> () -> plan));
    }

    /** What one reading of all sources came to. */
    record Look(ChangeContext context, Approval approval, Optional<String> problem) {
        static Look stops(String why) {
            return new Look(null, null, Optional.of(why));
        }
    }

    /** Has Git's objects come, and the signatures of ledger and settings proven: both are asked again for each look. */
    void fetch() {
        find().ifPresent(change -> new ChangeContextLoader(ports).of(change));
    }

    /** Reads everything anew. */
    Look look(byte[] planJson, Phase expected) {
        Optional<InfrastructureChange> change = find();
        if (change.isEmpty()
                || !change.get().getMetadata().getUid().equals(subject.uid())
                || change.get().getStatus().phase != expected
                || change.get().getStatus().round != subject.round()) {
            return Look.stops("the change is not " + expected + " in round " + subject.round() + " any more");
        }
        Optional<String> withdrawal = Withdrawals.reason(change.get());
        if (withdrawal.isPresent()) {
            return Look.stops("withdrawn: " + withdrawal.get());
        }
        return switch (new ChangeContextLoader(ports).of(change.get())) {
            case ChangeContextLoader.Found.Missing missing -> Look.stops(missing.why());
            case ChangeContextLoader.Found.Set(var context) -> look(context, planJson);
        };
    }

    /** Whether the change, as last read by {@link #look}, imports or restores a state. */
    boolean isImport() {
        return isImport;
    }

    private Look look(ChangeContext context, byte[] planJson) {
        isImport = ChangeOperation.of(context.change()).storesState();
        if (context.settings().observes()) {
            return Look.stops("the stack " + context.stack() + " only observes, so nothing is applied to it");
        }
        // The status may be that of a restored etcd; the ledger is not restored with it.
        if (context.hasEnded()) {
            return Look.stops("the ledger says that this change has ended; its status is an older one");
        }
        Interventions interventions = new Interventions(context.history());
        Optional<Intervention> stop = interventions.stops(subject.uid(), subject.round()).stream()
                .findFirst()
                // Before the lock, the pod waits for the end of a pause.
                .or(() -> interventions
                        .pause(subject.stack())
                        .filter(any -> context.change().getStatus().phase == Phase.Applying));
        if (stop.isPresent()) {
            return Look.stops(stop.get().words());
        }
        Optional<InfrastructurePlan> plan = ports.plans().find(subject.uid(), subject.round());
        Optional<ChangeBranch.Standing> standing = parts.branches().of(context).standing();
        byte[] file = assignment.plan().orElse(new byte[0]);
        if (plan.isEmpty() || standing.isEmpty()) {
            return Look.stops("the plan or the branch of this round is not as it was approved");
        }
        secrets = StaticScan.sensitive(
                        standing.get().tree(), context.settings().stack().getSpec())
                .map(assignment.inputs().secrets()::and)
                .map(known -> withUpstreams(known, file));
        String digest = Sha256.of(file).hex();
        if (!digest.equals(plan.get().getSpec().digest)
                || !digest.equals(context.change().getStatus().plan.digest)) {
            return Look.stops("the plan file that this pod received is not the one of this round");
        }
        Optional<String> stale = new StateView(context.state())
                .basis(plan.get(), context.settings())
                .stale();
        Optional<String> handed = stateProblem(context)
                .or(() -> AssignmentCheck.problem(assignment, context, standing.get(), plan.get()));
        if (stale.isPresent() || handed.isPresent()) {
            return Look.stops(stale.or(() -> handed).get());
        }
        RoundSources sources =
                standing.get().sources(context, plan.get(), file, planJson, assignment.state(), assignment.replaced());
        return judged(context, standing.get(), sources);
    }

    private Set<String> withUpstreams(Set<String> known, byte[] plan) {
        Set<String> all = new HashSet<>(known);
        PlanBundle.read(plan).ifPresent(bundle -> all.addAll(bundle.upstreams().secrets(assignment.state())));
        return all;
    }

    /** What the tree calls secret; empty while it is not known. */
    Optional<Set<String>> secrets() {
        return secrets;
    }

    private Optional<String> stateProblem(ChangeContext context) {
        Optional<String> registered = StateImports.plannedDigest(context);
        Optional<String> served = assignment.state().map(Sha256::of).map(Sha256::hex);
        boolean fits = ChangeOperation.of(context.change()) instanceof ChangeOperation.Restore
                ? StateRestores.fits(context, assignment.state(), assignment.replaced())
                : registered.equals(served) && assignment.replaced().isEmpty();
        return fits ? Optional.empty() : Optional.of("the state that this pod received is not the registered one");
    }

    private Look judged(ChangeContext context, ChangeBranch.Standing standing, RoundSources sources) {
        Preview preview = previews.derive(sources);
        switch (parts.judge().compare(context, standing, sources.plan(), preview)) {
            case PreviewCheck.Differs differs -> {
                return Look.stops(differs.what());
            }
            case PreviewCheck.Same same -> {
                // Goes on below.
            }
        }
        RoundJudge.Counted counted = parts.judge()
                .count(
                        context,
                        standing,
                        sources,
                        preview,
                        RoundReviews.recorded(context, sources.plan()),
                        earlier,
                        ports.clock().instant());
        return switch (counted.votes().ballot()) {
            case Ballot.Granted granted -> new Look(context, Approval.of(granted), Optional.empty());
            case Ballot.Denied denied -> Look.stops("rejected by " + String.join(", ", new TreeSet<>(denied.by())));
            case Ballot.Pending pending ->
                Look.stops(preview.derived()
                        .cover()
                        .map(cover -> cover.words() + ", is no longer valid, and nobody approved instead")
                        .orElse("the change no longer has the required approvals"
                                + counted.kept().lost().map(why -> "; " + why).orElse("")));
        };
    }

    /** @throws Stalled if it is gone */
    InfrastructureChange change() {
        return find().orElseThrow(() -> new Stalled("the change is gone"));
    }

    private Optional<InfrastructureChange> find() {
        try {
            return parts.changes().find(subject.namespace(), subject.name());
        } catch (KubernetesClientException e) {
            throw new Unavailable("the change cannot be read: " + e.getMessage(), e);
        }
    }
}
