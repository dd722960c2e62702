package dev.holdpoint.git;

import java.io.IOException;
import org.eclipse.jgit.lib.ObjectReader;

/** A read of local objects that can be repeated. */
@FunctionalInterface
interface RepeatableRead<T> {
    T with(ObjectReader reader) throws IOException;
}
