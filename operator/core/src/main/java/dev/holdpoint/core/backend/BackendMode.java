package dev.holdpoint.core.backend;

/** What the ledger says about a stack's backend. */
public enum BackendMode {
    /** Holdpoint takes the lock as soon as it is free. The ledger has no entry of this mode. */
    CLAIMING("claiming"),
    /** Holdpoint has the lock, and wrote the object. */
    KEPT("kept"),
    LOCK_LOST("lock-lost"),
    FOREIGN_WRITE("foreign-write"),
    /** The stack went back to observing, and the object had its last state. */
    RELEASED("released");

    private final String word;

    BackendMode(String word) {
        this.word = word;
    }

    /** The word in a ledger entry. */
    public String word() {
        return word;
    }

    /** Whether the stack is held until a person acts. */
    public boolean isLost() {
        return this == LOCK_LOST || this == FOREIGN_WRITE;
    }
}
