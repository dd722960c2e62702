package dev.holdpoint.git;

import java.io.IOException;

/** Work on local objects. */
@FunctionalInterface
interface Attempt<T> {
    T run() throws IOException;
}
