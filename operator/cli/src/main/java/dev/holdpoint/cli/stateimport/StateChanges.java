package dev.holdpoint.cli.stateimport;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.change.ChangeOperation;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The steps that {@code state import} and {@code state restore} share before they open a change. */
public final class StateChanges {
    private StateChanges() {}

    /**
     * The user's name. The cluster denies an agent in any case; this gives the reason sooner.
     *
     * @param verb completes "agents may not … state"
     */
    public static String person(StateClient cluster, String verb) {
        String user = cluster.user();
        if (user.startsWith("system:serviceaccount:" + Namespaces.AGENTS + ":")) {
            throw UserError.refused(user + " is an agent, and agents may not " + verb + " state");
        }
        return user;
    }

    /**
     * The open change of an earlier run with the same state. Where such a change is over, refused or has other options, {@code change} takes the
     * next free name and supersedes it.
     *
     * @param named whether the user chose the name
     */
    public static Optional<InfrastructureChange> earlier(
            StateClient cluster, InfrastructureChange change, boolean named) {
        String namespace = change.getMetadata().getNamespace();
        String first = change.getMetadata().getName();
        for (int attempt = 2; ; attempt++) {
            Optional<InfrastructureChange> found =
                    cluster.change(namespace, change.getMetadata().getName());
            if (found.isEmpty()
                    || (isSame(found.get(), change)
                            && options(found.get()).equals(options(change))
                            && ChangeState.isOpen(found.get()))) {
                return found;
            }
            if (named) {
                throw UserError.badInput(
                        "the change " + new ChangeId(namespace, first) + " already exists; choose another --name");
            }
            change.getSpec().supersedes =
                    isSame(found.get(), change) ? change.getMetadata().getName() : null;
            change.getMetadata().setName(first + "-" + attempt);
        }
    }

    /** A change of one stack that stores this state. */
    public static InfrastructureChange change(
            String namespace, String name, String stack, String user, StateSource state) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace(namespace);
        change.getMetadata().setName(name);
        change.setSpec(new ChangeSpec());
        change.getSpec().requester = user;
        change.getSpec().stacks = List.of(stack);
        change.getSpec().source.state = state;
        return change;
    }

    static boolean takesIn(InfrastructureChange change) {
        return ChangeOperation.of(change) instanceof ChangeOperation.Restore restore
                && restore.from().takesIn();
    }

    private static List<Object> options(InfrastructureChange change) {
        return ChangeOperation.of(change) instanceof ChangeOperation.Restore(var state, var from)
                ? Arrays.asList(from.object, from.discards(), from.pullRequest, from.skipsPlan())
                : List.of();
    }

    /** Uploads the state and creates the change, or finds the open one of the same bytes and options. */
    public static InfrastructureChange openWithUpload(
            StateClient cluster, InfrastructureChange change, byte[] state, boolean named) {
        StateSource source = change.getSpec().source.state;
        source.digest = Sha256.of(state).hex();
        source.secrets = List.of("not-uploaded-yet");
        return earlier(cluster, change, named).orElseGet(() -> {
            // Nobody can delete an upload, so whatever would deny the change is found before it.
            cluster.dryRun(change);
            source.secrets = cluster.upload(
                            change.getSpec().stacks.getFirst(), state, HybridCipher.toward(cluster.statesKey()))
                    .secrets;
            return cluster.create(change);
        });
    }

    private static boolean isSame(InfrastructureChange found, InfrastructureChange wanted) {
        ChangeSpec spec = found.getSpec();
        return spec.source.state != null
                && spec.source.state.digest.equals(wanted.getSpec().source.state.digest)
                && spec.stacks.equals(wanted.getSpec().stacks)
                && spec.requester.equals(wanted.getSpec().requester);
    }
}
