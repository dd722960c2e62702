package dev.holdpoint.cli.recover;

import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.settings.Takeovers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The ledger's record of one stack's state.
 *
 * @param last the highest serial that an approval, the end of a change or an earlier recovery names
 * @param started the last order that went to an apply pod; 0 if none did
 * @param unfinished that order, if the ledger has neither its end nor a recovery that accepted it
 */
record StackInLedger(Optional<Version> last, long started, Optional<PlanApproved> unfinished) {
    static final StackInLedger UNKNOWN = new StackInLedger(Optional.empty(), 0, Optional.empty());

    /** @param digest known only of a state that was recovered */
    record Version(String lineage, long serial, Optional<String> digest) {}

    /** By stack, for every stack that has an approved plan or was recovered. */
    static Map<String, StackInLedger> all(History history) {
        Map<String, StackInLedger> stacks = new HashMap<>();
        for (Proven proven : history.proven()) {
            Fact fact = proven.fact();
            if (fact instanceof PlanApproved approved) {
                String name = approved.place().stack();
                stacks.put(name, stacks.getOrDefault(name, UNKNOWN).approved(approved));
            } else if (fact instanceof PodIntended intended) {
                PlanApproved.Place place = intended.place();
                stacks.computeIfPresent(
                        place.stack(),
                        (name, it) -> new StackInLedger(it.last, place.order(), history.approval(place)));
            } else if (fact instanceof ChangeEnded end && end.order().isPresent()) {
                stacks.computeIfPresent(end.order().get().place().stack(), (name, it) -> it.ended(end));
            } else if (fact instanceof SettingsRecorded(var document)) {
                for (RecoveredStack entry : Takeovers.repository(document)
                        .map(spec -> spec.recovery)
                        .map(recovery -> recovery.stacks)
                        .orElse(List.of())) {
                    stacks.put(
                            entry.name, stacks.getOrDefault(entry.name, UNKNOWN).recovered(entry));
                }
            }
        }
        return stacks;
    }

    private StackInLedger approved(PlanApproved approved) {
        return approved.template().state() instanceof ApprovalStatement.State.At(var lineage, var serial)
                ? atLeast(new Version(lineage, serial, Optional.empty()))
                : this;
    }

    private StackInLedger ended(ChangeEnded end) {
        return end.state()
                .map(move -> atLeast(new Version(move.lineage(), move.serialAfter(), Optional.empty())))
                .orElse(this)
                .settled(end.order().orElseThrow().place().order());
    }

    private StackInLedger recovered(RecoveredStack entry) {
        if (Boolean.TRUE.equals(entry.skipped)) {
            return this;
        }
        return Optional.ofNullable(entry.state)
                .map(state -> atLeast(new Version(state.lineage, state.serial, Optional.of(state.digest))))
                .orElse(this)
                .settled(entry.order);
    }

    private StackInLedger settled(long order) {
        return order < started ? this : new StackInLedger(last, started, Optional.empty());
    }

    private StackInLedger atLeast(Version version) {
        boolean known = last.filter(
                        it -> it.serial > version.serial || (it.serial == version.serial && version.digest.isEmpty()))
                .isPresent();
        return known ? this : new StackInLedger(Optional.of(version), started, unfinished);
    }

    /** The serial that a copy must have at least; -1 if the ledger knows no state. */
    long serial() {
        return last.map(Version::serial).orElse(-1L);
    }
}
