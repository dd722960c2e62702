package dev.holdpoint.cli.recover;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.backend.BackendMark;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.BackendStores;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.copies.DamagedCopy;
import dev.holdpoint.ports.copies.PackedState;
import dev.holdpoint.ports.copies.StateIdentity;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Finds the states that an attestor wrote back, among the versions of a stack's state object.
 *
 * @param backends by stack, from signed settings
 */
record MarkedVersions(ChangeRepository repository, Map<String, S3Backend> backends, BackendStores stores) {

    /** The newest version whose body matches its mark, and whose mark and signer are wanted. Outside writes have no mark. */
    Optional<CopyChooser.Intact> newest(String stack, BiPredicate<StateIdentity, SshPublicKey> wanted) {
        S3Backend backend = backends.get(stack);
        if (backend == null) {
            return Optional.empty();
        }
        try (BackendStore store = stores.open(repository, backend)) {
            for (String version : store.versions()) {
                Map<String, String> metadata =
                        store.head(version).map(BackendStore.Head::metadata).orElse(Map.of());
                Optional<CopyChooser.Intact> intact = BackendMark.verify(metadata, backend.address(), any -> true)
                        .filter(mark -> mark.stack().equals(stack))
                        .map(mark -> new StateIdentity(stack, mark.lineage(), mark.serial(), mark.digest()))
                        .filter(state -> BackendMark.verify(metadata, backend.address(), key -> wanted.test(state, key))
                                .isPresent())
                        .flatMap(state -> store.read(version).flatMap(content -> intact(state, content.bytes())));
                if (intact.isPresent()) {
                    return intact;
                }
            }
            return Optional.empty();
        }
    }

    /** Anyone who may write the object can put a valid mark on another body. */
    private static Optional<CopyChooser.Intact> intact(StateIdentity state, byte[] body) {
        try {
            return Optional.of(new CopyChooser.Intact(state, PackedState.of(body, state)));
        } catch (DamagedCopy e) {
            return Optional.empty();
        }
    }
}
