package dev.holdpoint.attestor;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.Phase;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.state.Plans;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.runs.Assignments;
import dev.holdpoint.reconcile.runs.RunApiDependencies;
import dev.holdpoint.reconcile.runs.RunReports;
import java.util.Optional;
import java.util.function.Consumer;

/** Serves assignments to the attestor's own render runs and accepts their results. */
final class AttestorRunApi implements RunApi {
    private final Plans plans;
    private final Ports ports;
    private final Changes changes;
    private final RunApiDependencies parts;
    private final RunReports reports;
    private final Consumer<InfrastructureChange> wake;

    AttestorRunApi(Ports ports, Changes changes, RunApiDependencies parts) {
        this.plans = ports.plans();
        this.ports = ports;
        this.changes = changes;
        this.parts = parts;
        this.reports = parts.reports();
        this.wake = parts.wake();
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod) {
        return assignment(pod, ports.settings());
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod, SettingsSource settings) {

        Optional<InfrastructureChange> change = wanted(pod);
        if (change.isEmpty()
                || !(new ChangeContextLoader(ports.with(settings)).of(change.get())
                        instanceof ChangeContextLoader.Found.Set(var context))) {
            return Optional.empty();
        }
        return plans.find(context.uid(), pod.round()).map(plan -> {
            String lock = plan.getSpec().lockFile == null ? "" : plan.getSpec().lockFile;
            return Assignments.render(context, plans.bytes(plan), lock);
        });
    }

    private Optional<InfrastructureChange> wanted(RunPod pod) {
        return pod.kind() != RunKind.RENDER
                ? Optional.empty()
                : changes.byUid(pod.changeUid())
                        .filter(change -> change.getStatus() != null
                                && (change.getStatus().phase == Phase.AwaitingApproval
                                        || change.getStatus().phase == Phase.Approved
                                        || change.getStatus().phase == Phase.Rejected)
                                && change.getStatus().round != null
                                && change.getStatus().round == pod.round());
    }

    @Override
    public Receipt deliver(RunPod pod, Delivery delivery) {
        Optional<InfrastructureChange> change = wanted(pod);
        Optional<InfrastructurePlan> plan = plans.find(pod.changeUid(), pod.round());
        if (change.isEmpty() || plan.isEmpty()) {
            return Receipt.UNWANTED;
        }
        switch (delivery) {
            case Delivery.Rendered rendered -> parts.keepRender(pod, plan.get().getSpec().digest, rendered.json());
            case Delivery.Rejected rejected -> reports.note(pod, rejected);
            case Delivery.Failed failed -> reports.note(pod, failed);
            case Delivery.Stalled stalled -> reports.note(pod, stalled);
            case Delivery.TimedOut timedOut -> reports.note(pod, timedOut);
            case Delivery.Unplanned other -> {
                return Receipt.UNWANTED;
            }
            case Delivery.LogPart other -> {
                return Receipt.UNWANTED;
            }
            case Delivery.Checked other -> {
                return Receipt.UNWANTED;
            }
            case Delivery.Plan other -> {
                return Receipt.UNWANTED;
            }
        }
        wake.accept(change.get());
        return Receipt.STORED;
    }
}
