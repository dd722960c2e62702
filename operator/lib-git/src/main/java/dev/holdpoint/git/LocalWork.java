package dev.holdpoint.git;

import java.io.IOException;

/** Work on local objects. */
@FunctionalInterface
interface LocalWork<T> {
    T run() throws IOException;
}
