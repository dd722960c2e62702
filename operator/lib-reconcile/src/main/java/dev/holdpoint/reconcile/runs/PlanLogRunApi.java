package dev.holdpoint.reconcile.runs;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.reconcile.BoundedCache;
import java.util.Optional;
import java.util.function.Function;

/** Stores the logs that plan runs deliver. An apply run stores its own, because it can outlive the operator's process. */
public final class PlanLogRunApi implements RunApi {
    private final RunApi desk;
    private final RunLogs logs;
    private final PlanLogAllowance allowance;
    private final Function<String, Optional<InfrastructureChange>> changeByUid;
    private final BoundedCache<RunLogs.LogId> byJob = new BoundedCache<>();

    public PlanLogRunApi(
            RunApi desk,
            RunLogs logs,
            PlanLogAllowance allowance,
            Function<String, Optional<InfrastructureChange>> changeByUid) {
        this.allowance = allowance;
        this.desk = desk;
        this.logs = logs;
        this.changeByUid = changeByUid;
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod) {
        return desk.assignment(pod);
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod, SettingsSource settings) {
        return desk.assignment(pod, settings);
    }

    @Override
    public Receipt failBeforeStart(RunPod pod, Delivery failure) {
        return desk.failBeforeStart(pod, failure);
    }

    @Override
    public Receipt deliver(RunPod pod, Delivery delivery) {
        if (!(delivery instanceof Delivery.LogPart(var part, var text))) {
            return desk.deliver(pod, delivery);
        }
        boolean stored = pod.kind() == RunKind.PLAN
                && logs.isEnabled()
                && byJob.get(pod.job())
                        .or(() -> begin(pod))
                        .map(log -> allowance.take(text) && logs.store(log, part, text))
                        .orElse(false);
        return stored ? Receipt.STORED : Receipt.UNWANTED;
    }

    /** Takes the round's first free number. The change of a drift check has no status, and nobody could name it to read a log. */
    private Optional<RunLogs.LogId> begin(RunPod pod) {
        return changeByUid
                .apply(pod.changeUid())
                .filter(change -> change.getStatus() != null)
                .map(change -> {
                    RunLogs.LogId log;
                    int attempt = 0;
                    do {
                        log = new RunLogs.LogId(
                                change.getSpec().stacks.getFirst(),
                                pod.changeUid(),
                                pod.round(),
                                RunKind.PLAN,
                                ++attempt);
                    } while (logs.exists(log));
                    byJob.put(pod.job(), log);
                    return log;
                });
    }
}
