package dev.holdpoint.cli.guard;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.cli.ChangeFinder;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.cli.route.LedgerSettings;
import dev.holdpoint.core.approval.SignedCommit;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.review.text.LiftsFile;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A change whose plan lacks lifts. */
record RefusedChange(ChangeId name, LiftsFile needs) {
    static RefusedChange inCluster(KubernetesClient client, String given) {
        InfrastructureChange change = new ChangeFinder(client, Namespaces.AGENTS).find(given);
        List<LiftStatus> lifts = Optional.ofNullable(change.getStatus())
                .map(status -> status.plan)
                .map(plan -> plan.lifts)
                .filter(it -> !it.isEmpty())
                .orElseThrow(() -> needsNone(change.getMetadata().getName(), "status"));
        return new RefusedChange(
                ChangeIds.of(change),
                new LiftsFile(
                        change.getSpec().stacks.getFirst(),
                        ChangeOrigin.of(change).requested().planAgain(),
                        lifts));
    }

    /** Reads the change's review, which the operator must have signed. */
    static RefusedChange inGit(LedgerSettings ledger, String given, UserTerminal terminal) {
        ChangeRemote remote = ledger.remote();
        ChangeId name = ChangeResolver.of(remote, terminal).one(given);
        String head = remote.fetch(name);
        String path = name.folder() + LiftsFile.NAME;
        try {
            // A file that the commit only inherits could be anybody's.
            byte[] json = remote.local()
                    .file(head, path)
                    .filter(any -> !remote.git().succeeds("cat-file", "-e", head + "^:" + path))
                    .orElseThrow(() -> needsNone(name.toString(), "why"));
            if (!SignedCommit.isSignedBy(
                    remote.git().bytes("cat-file", "commit", head),
                    SshPublicKey.parseLine(ledger.repository().operatorKey).orThrow())) {
                throw UserError.refused(
                        "the operator has not signed the review of " + name + "; wait for its next plan");
            }
            return new RefusedChange(name, Mappers.JSON.readValue(json, LiftsFile.class));
        } catch (Clone.Odd e) {
            throw UserError.badInputLine(
                    "cannot read " + path + "; use the CLI of the installed release: " + e.getMessage());
        } catch (IOException e) {
            throw UserError.badInputLine("cannot read " + path + "; use the CLI of the installed release");
        }
    }

    private static UserError needsNone(String name, String command) {
        return UserError.badInputLine(name
                + " has no plan that was refused for a missing lift, or its policies lack `maintenance: true`. `holdpoint "
                + command + " " + name + "` says what it needs");
    }
}
