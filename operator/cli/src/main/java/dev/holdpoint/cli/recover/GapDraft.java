package dev.holdpoint.cli.recover;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.GapSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.LedgerHead;
import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.RecoverySpec;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.settings.SettingsReferences;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** Writes the part of a takeover that gives up lost ledger entries. */
record GapDraft(History history, ChangeRepository repository) {
    static final String EFFECTS =
            "The takeover ends all open changes, voids lifts and auto-approval rules, restarts waiting times, and pauses applies.";

    /** No stack remembers a checkpoint, so the ledger may have been longer than any head shows. */
    private static final long MARGIN = 1000;

    /** Of these settings, those that belong into this repository's ledger and are newer than its versions. */
    List<HasMetadata> lost(List<HasMetadata> settings) {
        List<InfrastructureStack> stacks = new SettingsSet(settings)
                .all(InfrastructureStack.class).stream()
                        .filter(it -> it.getSpec()
                                .repository
                                .equals(repository.getMetadata().getName()))
                        .toList();
        SettingsReferences references = new SettingsReferences(stacks);
        return settings.stream()
                .filter(it -> it instanceof InfrastructureStack
                        ? stacks.contains(it)
                        : !(it instanceof ChangeRepository) && !references.isUnused(it))
                .filter(it -> history.settings(it.getKind(), it.getMetadata().getName())
                        .filter(old -> old.id().version() >= SettingsSet.version(it))
                        .isEmpty())
                .toList();
    }

    /** Sets the gap, and the applied commit of each stack whose last apply the ledger has. */
    void addTo(RecoverySpec recovery, List<LedgerHead> abandoned, List<HasMetadata> lost) {
        GapSpec gap = new GapSpec();
        gap.surviving = new LedgerHead();
        gap.surviving.number = history.number();
        gap.surviving.head = history.head().hex();
        long highest = abandoned.stream().map(it -> it.number).reduce(history.number() + lost.size(), Math::max);
        gap.number = (highest / MARGIN + 2) * MARGIN;
        gap.abandoned = abandoned.isEmpty() ? null : abandoned;
        gap.settings =
                lost.isEmpty() ? null : lost.stream().map(GapDraft::version).toList();
        recovery.gap = gap;
        recovery.stacks.stream().filter(it -> it.accepted == null).forEach(this::setRecordedCommit);
    }

    private void setRecordedCommit(RecoveredStack stack) {
        for (Proven entry : history.proven()) {
            if (entry.fact() instanceof LedgerGap earlier) {
                earlier.stack(stack.name)
                        .ifPresent(
                                it -> stack.appliedCommit = it.appliedCommit().orElse(null));
            } else if (entry.fact() instanceof ChangeEnded end
                    && history.isFullApply(end)
                    && end.restoredFrom().isEmpty()) {
                end.order()
                        .map(ChangeEnded.Order::place)
                        .filter(it -> it.stack().equals(stack.name))
                        .flatMap(history::approval)
                        .ifPresent(it ->
                                stack.appliedCommit = it.template().subject().changeCommit());
            }
        }
    }

    private static GapSpec.LostSettings version(HasMetadata object) {
        GapSpec.LostSettings version = new GapSpec.LostSettings();
        version.kind = object.getKind();
        version.name = object.getMetadata().getName();
        version.version = SettingsSet.version(object);
        return version;
    }
}
