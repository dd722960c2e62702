package dev.holdpoint.core.flow;

import java.util.function.Supplier;

/** A fact that is expensive to read. It is read on first use and then stays the same. Not thread-safe. */
public final class LazyFact<T> {
    private final Supplier<T> read;
    private T value;

    public LazyFact(Supplier<T> read) {
        this.read = read;
    }

    public T get() {
        if (value == null) {
            value = read.get();
        }
        return value;
    }
}
