package dev.holdpoint.cli.stateimport;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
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
     * The open change of an earlier run with the same state. Where such a change is over or refused, {@code change} takes the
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
            if (found.isEmpty() || (isSame(found.get(), change) && ChangeState.isOpen(found.get()))) {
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

    private static boolean isSame(InfrastructureChange found, InfrastructureChange wanted) {
        ChangeSpec spec = found.getSpec();
        return spec.source.state != null
                && spec.source.state.digest.equals(wanted.getSpec().source.state.digest)
                && spec.stacks.equals(wanted.getSpec().stacks)
                && spec.requester.equals(wanted.getSpec().requester);
    }
}
