package dev.holdpoint.cli.stateimport;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.aws.backend.S3BackendStore;
import dev.holdpoint.aws.copies.BucketLogin;
import dev.holdpoint.cli.AwsProfileOption;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.core.backend.BackendLock;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.S3Backend;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads a state object with the user's AWS credentials. The attestor overwrites only the object that was imported, and compares
 * digests, so the import of a stack with {@code spec.backend} must have the object's own bytes. {@code state pull} prints others.
 */
public record BackendObject(Function<S3Backend, BucketLogin> login) {
    public BackendObject(AwsProfileOption aws, UserSession user) {
        this(backend -> aws.login(user, backend.address()));
    }

    /** Empty if the object does not exist. */
    public Optional<byte[]> read(S3Backend backend) {
        return with(backend, store -> store.read().map(BackendStore.Content::bytes));
    }

    /** The locks that an engine with this login would find. */
    public List<BackendLock> locks(S3Backend backend) {
        return with(backend, BackendStore::locks);
    }

    /** The keys of all objects in the backend's bucket. */
    public List<String> keys(S3Backend backend) {
        return with(backend, S3BackendStore::keys);
    }

    private <T> T with(S3Backend backend, Function<S3BackendStore, T> read) {
        try (S3BackendStore store = new S3BackendStore(backend, login.apply(backend))) {
            return read.apply(store);
        }
    }

    /** The object in place of a pulled copy of it. Returns the given state if the stack has no backend, or that has no object. */
    public StateFile inPlaceOf(StateFile pulled, StackSpec stack) {
        try {
            return S3Backend.of(stack)
                    .flatMap(backend -> read(backend).map(bytes -> same(pulled, backend, bytes)))
                    .orElse(pulled);
        } catch (Stalled e) {
            throw UserError.stalled("a stack with spec.backend imports the object itself, but " + e.getMessage());
        }
    }

    private static StateFile same(StateFile pulled, S3Backend backend, byte[] bytes) {
        StateFile object = StateFile.of(backend.address(), bytes);
        if (!object.state().lineage().equals(pulled.state().lineage())
                || object.state().serial() != pulled.state().serial()) {
            throw UserError.refused(backend.address() + " has " + object.summary() + ", and the given state has "
                    + pulled.summary() + ". Stop whatever still applies there, and pull the state again.");
        }
        return object;
    }
}
