package dev.holdpoint.runner;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The storage behind a run's HTTP state backend. */
interface RunStateStore {
    /** The registered state; empty when there is none yet. */
    Optional<byte[]> state();

    /** Whether this run may write at all. */
    boolean writable();

    /** Keeps a new state; false when it is not taken any more. */
    boolean store(byte[] state);

    /** For runs that only read: a plan run may never write state, an interrupted one tried. */
    static RunStateStore fixed(Optional<byte[]> state) {
        return readOnly(() -> state);
    }

    /** The same for a state that is known only later. */
    static RunStateStore readOnly(Supplier<Optional<byte[]>> state) {
        return new RunStateStore() {
            @Override
            public Optional<byte[]> state() {
                return state.get();
            }

            @Override
            public boolean writable() {
                return false;
            }

            @Override
            public boolean store(byte[] refused) {
                return false;
            }
        };
    }

    /**
     * For an apply run: the gate that claimed the order.
     *
     * @param store how a state gets there
     */
    static RunStateStore of(ApplyGate gate, Predicate<byte[]> store) {
        return new RunStateStore() {
            @Override
            public Optional<byte[]> state() {
                return gate.state();
            }

            @Override
            public boolean writable() {
                return true;
            }

            @Override
            public boolean store(byte[] state) {
                return store.test(state);
            }
        };
    }
}
