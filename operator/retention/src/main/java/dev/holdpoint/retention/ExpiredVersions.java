package dev.holdpoint.retention;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StackState;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StoredSecret;
import dev.holdpoint.ports.Pages;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.ports.change.ChangeOperation;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The last checks before the Secret of a state or a candidate is deleted, for whatever happened since it expired. */
final class ExpiredVersions {

    /** Oldest first, and the last part of a version last: it carries the description by which the others are found. */
    private static final Comparator<StoredSecret> ORDER = Comparator.comparing(StoredSecret::made)
            .thenComparingInt(piece -> piece.name().length())
            .thenComparing(piece -> piece.name().substring(piece.name().lastIndexOf('-') + 1));

    private final KubernetesClient client;

    ExpiredVersions(KubernetesClient client) {
        this.client = client;
    }

    /** The Secrets that no unfinished restore or import names, in the order of their deletion. */
    List<StoredSecret> unnamed(List<StoredSecret> due) {
        if (due.stream().allMatch(piece -> piece.kind() == StoredSecret.Kind.PLAN)) {
            return due;
        }
        Set<String> named = new HashSet<>();
        KubeFailure.of("list the changes", () -> {
            Pages.each(
                    (ListOptions page) -> client.resources(InfrastructureChange.class)
                            .inAnyNamespace()
                            .list(page),
                    change -> ChangeOperation.of(change)
                            .storedState()
                            .filter(state -> !ChangeObservation.of(change).recorded())
                            .ifPresent(state -> named.addAll(state.secrets)));
            return named;
        });
        return due.stream()
                .filter(piece -> !named.contains(piece.name()))
                .sorted(ORDER)
                .toList();
    }

    /**
     * Whether the attestor's mark is still valid. An apply since then may have stored a version that shares this Secret, so
     * the stack must not have been locked again.
     */
    boolean isMarkValid(StoredSecret piece) {
        return piece.stack()
                .map(stack -> KubeFailure.of(
                        "read the state of " + stack,
                        () -> client.resources(StackState.class)
                                .inNamespace(Namespaces.STATE)
                                .withName(stack)
                                .get()))
                .map(StackState::getStatus)
                .filter(status -> status.lock == null
                        && piece.expiredAtFence().equals(Optional.of(String.valueOf(status.fence)))
                        && status.current != null
                        && !status.current.secrets.contains(piece.name()))
                .isPresent();
    }
}
