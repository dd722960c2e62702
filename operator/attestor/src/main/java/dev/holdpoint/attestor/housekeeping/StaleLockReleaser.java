package dev.holdpoint.attestor.housekeeping;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.flow.ApplyRun;
import dev.holdpoint.core.flow.FlowPhase;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.edits.OnBase;
import dev.holdpoint.reconcile.housekeeping.Throttle;
import dev.holdpoint.reconcile.runs.ApplyRuns;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the lock of a stack whose change has been deleted. Admission policy D8 allows deleting a failed or merged
 * change while its pod still holds the lock, and that change is never reconciled again. This class takes the same
 * steps, at the same times, as a reconcile of the failed change would.
 */
public final class StaleLockReleaser {
    private static final Logger LOG = LoggerFactory.getLogger(StaleLockReleaser.class);

    /** The credentials of a pod outlive it for longer. */
    private static final Duration EVERY = Duration.ofMinutes(1);

    private final Lister lister;
    private final Ports ports;
    private final Changes changes;
    private final ChangeContextLoader contextLoader;
    private final ApplyRuns applies;
    private final Throttle pace;

    public StaleLockReleaser(Lister lister, Ports ports, Changes changes) {
        this.lister = lister;
        this.ports = ports;
        this.changes = changes;
        this.contextLoader = new ChangeContextLoader(ports);
        this.applies = new ApplyRuns(ports.clock(), ports.steady());
        this.pace = new Throttle(ports.steady(), EVERY);
    }

    /** Looks at every stack whose lock is held, at most once a minute. */
    public void free() {
        if (!pace.isDue()) {
            return;
        }
        for (StackState state : lister.list(StackState.class)) {
            if (new StateView(state).lock().isPresent()) {
                look(state.getSpec().stack);
            }
        }
    }

    /** One stack that cannot be looked at keeps no other. */
    private void look(String stack) {
        try {
            switch (contextLoader.of(unnamed(stack))) {
                case ChangeContextLoader.Found.Missing(var why, var next) ->
                    LOG.warn("stack={} lock=unknown why={}", stack, why);
                case ChangeContextLoader.Found.Set(var context) -> look(context);
            }
        } catch (Unavailable | Stalled | KubernetesClientException e) {
            LOG.warn("stack={} lock=unknown why={}", stack, e.getMessage());
        }
    }

    /** The lock knows the name of its change alone, which another one may bear by now; the ledger knows its UID. */
    private void look(ChangeContext context) {
        Optional<Long> order = new StateView(context.state()).lock().map(lock -> lock.order);
        if (order.isEmpty()) {
            return;
        }
        Optional<PlanApproved> approved =
                context.history().approval(new PlanApproved.Place(context.stack(), order.get()));
        if (approved.isEmpty()) {
            LOG.warn("stack={} lock=kept why=the ledger does not know order {}", context.stack(), order.get());
        } else if (exists(approved.get())) {
            // Its passes see to it.
            return;
        } else if (mayBeUnmerged(context, approved.get().template().subject())) {
            LOG.warn(
                    "stack={} lock=kept why=order {} wrote the state, the ledger holds no end of it, and the base branch lacks"
                            + " its edits: merge them or free the lock by hand (docs/operate/two-person-operations.md)",
                    context.stack(),
                    order.get());
        } else {
            tidy(
                    context.with(gone(context.stack(), approved.get())),
                    approved.get().template());
        }
    }

    private boolean exists(PlanApproved approved) {
        return changes.byUid(approved.template().subject().uid()).isPresent();
    }

    /** The next plan would destroy what was applied and is not in Git. An end in the ledger says that it was seen to. */
    private static boolean mayBeUnmerged(ChangeContext context, ApprovalStatement.Subject subject) {
        StateView state = new StateView(context.state());
        boolean stored = state.current()
                .map(version -> version.fence)
                .equals(state.lock().map(lock -> lock.fence));
        return stored && !context.history().ended(subject.uid()) && !OnBase.holds(context, subject.changeCommit());
    }

    private void tidy(ChangeContext context, ApprovalStatement template) {
        ApplyRun run = applies.of(context, FlowPhase.FAILED, template.round());
        String done = "kept";
        if (run instanceof ApplyRun.Finished) {
            ports.runs().removeFinishedPod(context.uid(), template.round());
        } else if (run instanceof ApplyRun.Gone(var pod, var claim) && claim == ApplyRun.Gone.Claim.HELD) {
            ports.stateStore().free(context.state(), pod);
            done = "freed";
        }
        LOG.info("stack={} lock={} change={} is gone, run={}", context.stack(), done, context.uid(), run);
    }

    /** Enough to read what is known of the stack. */
    private static InfrastructureChange unnamed(String stack) {
        InfrastructureChange change = new InfrastructureChange();
        change.setSpec(new ChangeSpec());
        change.getSpec().stacks = List.of(stack);
        return change;
    }

    /** What the ledger still says of a change that has no object any more. */
    private static InfrastructureChange gone(String stack, PlanApproved approved) {
        ApprovalStatement.Subject subject = approved.template().subject();
        InfrastructureChange change = unnamed(stack);
        change.getMetadata().setNamespace(subject.namespace());
        change.getMetadata().setName(subject.name());
        change.getMetadata().setUid(subject.uid());
        change.setStatus(new ChangeStatus());
        change.getStatus().plan = new PlanStatus();
        change.getStatus().plan.digest = approved.plan().hex();
        return change;
    }
}
