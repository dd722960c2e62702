package dev.holdpoint.git;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.lib.AbbreviatedObjectId;
import org.eclipse.jgit.lib.AnyObjectId;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.ObjectReader;

/** Reads each object from the first of several stores that has it. Closes the stores' readers when it is closed. */
final class LayeredReader extends ObjectReader {
    private final List<Layer> layers;
    private final Supplier<Set<ObjectId>> roots;

    record Layer(ObjectReader reader, Visible visible) {
        Layer(ObjectReader reader) {
            this(reader, (store, id) -> true);
        }

        private boolean shows(AnyObjectId id) throws IOException {
            return visible.test(reader, id);
        }
    }

    /** Which of a store's objects may be read. */
    @FunctionalInterface
    interface Visible {
        Visible TREES = (store, id) -> store.has(id) && store.open(id).getType() == Constants.OBJ_TREE;

        boolean test(ObjectReader store, AnyObjectId id) throws IOException;
    }

    /** JGit's exception does not tell the type of the object. */
    static final class Missing extends MissingObjectException {
        private static final long serialVersionUID = 1L;

        private final int type;

        private Missing(ObjectId id, int type) {
            super(id, type == OBJ_ANY ? "object" : Constants.typeString(type));
            this.type = type;
        }

        static boolean is(int type, MissingObjectException e) {
            return e instanceof Missing missing && missing.type == type;
        }
    }

    /** @param roots commits whose parents a walk does not read */
    LayeredReader(List<Layer> layers, Supplier<Set<ObjectId>> roots) {
        this.layers = layers;
        this.roots = roots;
    }

    @Override
    public ObjectLoader open(AnyObjectId id, int type) throws IOException {
        return first(id, type, reader -> reader.open(id, type));
    }

    @Override
    public long getObjectSize(AnyObjectId id, int type) throws IOException {
        return first(id, type, reader -> reader.getObjectSize(id, type));
    }

    @Override
    public boolean has(AnyObjectId id, int type) throws IOException {
        for (Layer layer : layers) {
            if (layer.shows(id) && layer.reader().has(id)) {
                return true;
            }
        }
        return false;
    }

    private <T> T first(AnyObjectId id, int type, RepeatableRead<T> reading) throws IOException {
        for (Layer layer : layers) {
            try {
                if (layer.shows(id)) {
                    return reading.with(layer.reader());
                }
            } catch (MissingObjectException e) {
                // The next layer may have it.
            }
        }
        throw new Missing(id.copy(), type);
    }

    @Override
    public Set<ObjectId> getShallowCommits() {
        return roots.get();
    }

    @Override
    public ObjectReader newReader() {
        return new LayeredReader(
                layers.stream()
                        .map(layer -> new Layer(layer.reader().newReader(), layer.visible()))
                        .toList(),
                roots);
    }

    @Override
    public Collection<ObjectId> resolve(AbbreviatedObjectId id) {
        throw new UnsupportedOperationException("objects are named by their full ids");
    }

    @Override
    public void close() {
        layers.forEach(layer -> layer.reader().close());
    }
}
