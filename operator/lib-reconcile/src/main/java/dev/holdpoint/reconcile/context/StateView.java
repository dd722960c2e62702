package dev.holdpoint.reconcile.context;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.flow.Basis;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.review.derive.SettingsInForce;
import java.util.Objects;
import java.util.Optional;

/** A read-only view of a StackState's status, in which an absent field means "not yet". */
public final class StateView {
    private static final String YES = "Yes";

    private final StackStateStatus status;

    public StateView(StackState state) {
        this.status = state.getStatus() == null ? new StackStateStatus() : state.getStatus();
    }

    /** The version that the next plan is made from; empty before the first. */
    public Optional<StateVersion> current() {
        return Optional.ofNullable(status.current);
    }

    /** Who holds the stack, if anybody does. */
    public Optional<LockStatus> lock() {
        return Optional.ofNullable(status.lock);
    }

    /** Number of the order that is applied and not in Git yet. */
    public Optional<Long> unmerged() {
        return Optional.ofNullable(status.unmerged);
    }

    /** Whether the stack still has the lock or the unmerged order of this change. */
    public boolean waitsFor(InfrastructureChange change) {
        String name = ChangeIds.of(change).toString();
        ChangeStatus said = change.getStatus();
        Long order = said == null || said.approval == null ? null : said.approval.order;
        return lock().filter(lock -> name.equals(lock.change)).isPresent()
                || unmerged().filter(number -> number.equals(order)).isPresent();
    }

    /** The highest order that was ever claimed; 0 when none. */
    public long lastOrder() {
        return status.lastOrder == null ? 0 : status.lastOrder;
    }

    /** Whether the state ever held something that is managed. */
    public boolean established() {
        return YES.equals(status.established);
    }

    public ApprovalStatement.State templateState() {
        return current()
                .<ApprovalStatement.State>map(v -> new ApprovalStatement.State.At(v.lineage, v.serial))
                .orElseGet(ApprovalStatement.State.None::new);
    }

    /** Whether a plan still stands on the state and the settings that it was made from. */
    public Basis basis(InfrastructurePlan plan, SettingsInForce settings) {
        PlanSpec spec = plan.getSpec();
        return basis(
                spec.settings,
                settings,
                Objects.equals(current().map(v -> v.digest).orElse(null), spec.stateDigest));
    }

    /** The same for a plan that is no longer stored. A status may lack the state's digest. */
    public Basis basis(PlanStatus plan, SettingsInForce settings) {
        return basis(
                plan.settings,
                settings,
                settings.observes()
                        || current()
                                .map(v -> v.lineage.equals(plan.lineage) && v.serial.equals(plan.serial))
                                .orElse(plan.serial == null));
    }

    private Basis basis(String plannedWith, SettingsInForce settings, boolean sameState) {
        if (!settings.digest().hex().equals(plannedWith)) {
            return Basis.changed("the settings changed since it was planned");
        }
        if (!sameState) {
            return Basis.changed("the state moved"
                    + current().map(v -> " to serial " + v.serial).orElse("") + " since it was planned");
        }
        return Basis.STANDS;
    }
}
