package dev.holdpoint.git;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.lib.AnyObjectId;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.ObjectReader;

/** Lists files that are not here, so that one fetch can bring all of them. */
final class MissingBlobs {
    private MissingBlobs() {}

    /** Runs a read with an empty file in place of each missing one, and discards its result. */
    static Set<ObjectId> of(Supplier<ObjectReader> readers, RepeatableRead<?> reading) throws IOException {
        Set<ObjectId> missing = new HashSet<>();
        try (ObjectReader real = readers.get()) {
            reading.with(new ObjectReader.Filter() {
                @Override
                protected ObjectReader delegate() {
                    return real;
                }

                @Override
                public ObjectLoader open(AnyObjectId id, int type) throws IOException {
                    try {
                        return real.open(id, type);
                    } catch (MissingObjectException e) {
                        if (type != Constants.OBJ_BLOB) {
                            throw e;
                        }
                        missing.add(id.copy());
                        return new ObjectLoader.SmallObject(Constants.OBJ_BLOB, new byte[0]);
                    }
                }

                @Override
                public long getObjectSize(AnyObjectId id, int type) throws IOException {
                    return open(id, type).getSize();
                }
            });
        } catch (MissingObjectException e) {
            // A folder is missing too. The real read fetches it when it gets there.
        }
        return missing;
    }
}
