package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.ChangeFinder;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.follow.ChangeFollower;
import dev.holdpoint.cli.stateimport.StateFile;
import dev.holdpoint.cli.stateimport.StateImport;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps one import open for a stack without state, and replaces it when the backend has a newer state. */
record CutoverImport(ClusterStack cluster, UserTerminal terminal) {
    /** The reviewers read the reason, and a later run finds in it which state the import has. */
    private static final String REASON = "Cutover from observing to enforcing. The old backend has ";

    /** Returns the import while it is not approved. Waits until an approved one has stored the state. */
    Optional<InfrastructureChange> advance(StateFile current) {
        String reason = REASON + StateMark.of(current) + ".";
        InfrastructureChange change = withdrawOthers(reason).orElseGet(() -> {
            terminal.say("Importing into " + cluster.name() + ": " + current.summary());
            return new StateImport(cluster.name(), Namespaces.AGENTS, null, reason).open(cluster.states(), current);
        });
        if (!isStoring(change) && ChangeState.phase(change) != Phase.Approved) {
            return Optional.of(change);
        }
        if (!cluster.await(() -> cluster.stored().isPresent())) {
            throw UserError.unavailable(
                    "the import is approved, and has not stored the state yet; see `holdpoint status "
                            + ChangeIds.of(change) + "`");
        }
        return Optional.empty();
    }

    /** For a backend that has lost its resources. */
    void withdraw() {
        withdrawOthers("");
    }

    /** Returns the import that stays open. */
    private Optional<InfrastructureChange> withdrawOthers(String reason) {
        Optional<InfrastructureChange> kept = Optional.empty();
        for (InfrastructureChange open : openImports()) {
            if (isStoring(open) || !isOutdated(open, reason)) {
                kept = Optional.of(open);
            } else {
                new ChangeFollower(cluster.client(), Namespaces.AGENTS)
                        .withdraw(
                                ChangeIds.of(open).toString(),
                                "The old backend was written after this import was opened.");
                terminal.say("The old backend was written after the import " + ChangeIds.of(open)
                        + " was opened, so that import is withdrawn.");
                terminal.say("Something still applies there: find it and stop it.");
            }
        }
        return kept;
    }

    /** An import that somebody opened with {@code state import} is compared once it is stored. */
    private static boolean isOutdated(InfrastructureChange change, String reason) {
        String given = change.getSpec().reasoning;
        return given != null && given.startsWith(REASON) && !given.equals(reason);
    }

    private static boolean isStoring(InfrastructureChange change) {
        return List.of(Phase.Applying, Phase.Applied).contains(ChangeState.phase(change));
    }

    private List<InfrastructureChange> openImports() {
        List<InfrastructureChange> open = new ArrayList<>();
        new ChangeFinder(cluster.client(), Namespaces.AGENTS).forEach(change -> {
            if (change.getSpec().stacks.contains(cluster.name())
                    && ChangeOperation.of(change) instanceof ChangeOperation.Import
                    && ChangeState.isOpen(change)) {
                open.add(change);
            }
        });
        return open;
    }
}
