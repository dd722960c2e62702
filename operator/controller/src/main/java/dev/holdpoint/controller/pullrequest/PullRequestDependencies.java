package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.ports.forge.Forges;
import dev.holdpoint.reconcile.Alarms;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.RoleLookups;
import dev.holdpoint.reconcile.watch.ForgePoller;
import io.fabric8.kubernetes.client.KubernetesClient;

/** The collaborators that the classes of this package share. */
record PullRequestDependencies(
        KubernetesClient client,
        Lister lister,
        Ports ports,
        RoleLookups lookups,
        Forges forges,
        SshSigner operator,
        ForgePoller poller,
        Changes changes,
        SourceChanges sources,
        PullRequestStatusWriter writer,
        PullRequestDisplay display,
        CommentCommands commands,
        Alarms alarms,
        AffectedStacks stacks,
        ProgressThrottle throttle,
        ReviewerRequests reviewers) {
    GroupDisplay groups() {
        return new GroupDisplay(display, throttle);
    }

    NeutralCommits neutralCommits() {
        return new NeutralCommits(changes, operator, ports.clock());
    }

    static PullRequestDependencies of(RoleDependencies role, SshSigner operator, ForgePoller poller, Changes changes) {
        KubernetesClient client = role.client();
        Ports ports = role.ports();
        PullRequestStatusWriter writer = new PullRequestStatusWriter(client.getKubernetesSerialization(), changes);
        return new PullRequestDependencies(
                client,
                role.lister(),
                ports,
                role.lookups(),
                role.forges(),
                operator,
                poller,
                changes,
                new SourceChanges(client, changes),
                writer,
                new PullRequestDisplay(new AdviceStatus(ports, new Changes(client))),
                new CommentCommands(writer),
                new Alarms(client, ports.clock()),
                new AffectedStacks(),
                new ProgressThrottle(ports.steady()),
                new ReviewerRequests());
    }
}
