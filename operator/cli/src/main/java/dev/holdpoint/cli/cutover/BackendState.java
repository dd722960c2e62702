package dev.holdpoint.cli.cutover;

import dev.holdpoint.cli.stateimport.StateFile;
import java.util.Optional;

/**
 * The content of the old backend.
 *
 * @param mark empty if it has no state at all
 * @param importable empty also if the state has no resources
 */
record BackendState(Optional<StateMark> mark, Optional<StateFile> importable) {
    static BackendState of(StateFile file) {
        return new BackendState(Optional.of(StateMark.of(file)), Optional.of(file));
    }

    /** A destroy leaves a state without resources in the same lineage. One of another lineage had nothing to import. */
    boolean wasWrittenSince(StateMark imported) {
        return mark.filter(now -> !now.equals(imported)
                        && (importable.isPresent() || now.lineage().equals(imported.lineage())))
                .isPresent();
    }
}
