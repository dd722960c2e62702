package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.StateVersion;
import dev.holdpoint.cli.stateimport.StateFile;

/** Identifies a version of a state. A digest would not do, because {@code state pull} encodes the state anew each time. */
record StateMark(String lineage, long serial) {
    static StateMark of(StateFile file) {
        return new StateMark(file.state().lineage(), file.state().serial());
    }

    static StateMark of(StateVersion version) {
        return new StateMark(version.lineage, version.serial);
    }

    @Override
    public String toString() {
        return "serial " + serial + " of lineage " + lineage;
    }
}
