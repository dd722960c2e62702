package dev.holdpoint.cli.propose;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.cli.ChangeFinder;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the change that a proposal repeats or revises. */
record EarlierProposals(KubernetesClient client, String namespace) {

    Optional<InfrastructureChange> withSameTitle(ChangeSpec asked) {
        List<InfrastructureChange> found = new ArrayList<>();
        new ChangeFinder(client, namespace).forEach(change -> {
            ChangeSpec spec = change.getSpec();
            if (spec.title.equals(asked.title)
                    && spec.requester.equals(asked.requester)
                    && spec.stacks.equals(asked.stacks)
                    && isRevisable(change)
                    && !ChangeObservation.of(change).hasEnded()) {
                found.add(change);
            }
        });
        return found.stream()
                .filter(change -> found.stream()
                        .noneMatch(other -> change.getMetadata().getName().equals(other.getSpec().supersedes)))
                .findFirst();
    }

    boolean asksTheSame(ChangeSpec asked, InfrastructureChange earlier) {
        var json = client.getKubernetesSerialization();
        ChangeSpec compared = json.clone(asked);
        compared.supersedes = earlier.getSpec().supersedes;
        compared.draft = earlier.getSpec().draft;
        if (earlier.getSpec().source.baseCommit == null) {
            compared.source.baseCommit = null;
        }
        return asked.stillDraft() == earlier.getSpec().stillDraft()
                && json.asJson(compared).equals(json.asJson(earlier.getSpec()));
    }

    /** No checkout remembers a change without edits. The caller's refused one is revised, so that its pull request continues. */
    Optional<InfrastructureChange> refusedReapply(ProposalRequest request) {
        List<InfrastructureChange> refused = new ArrayList<>();
        if (!request.separate()) {
            new ChangeFinder(client, namespace).forEach(change -> {
                if (isRefused(change)
                        && ChangeOrigin.of(change).reapply()
                        && change.getMetadata().getNamespace().equals(namespace)
                        && change.getSpec().stacks.contains(request.stack())
                        && PlanScopes.of(change.getSpec()).equals(request.scope())
                        && isRevisable(change)
                        && change.getSpec().requester.equals(new StateClient(client).user())) {
                    refused.add(change);
                }
            });
        }
        return refused.stream()
                .max(Comparator.comparing(change -> change.getMetadata().getCreationTimestamp()));
    }

    private static boolean isRefused(InfrastructureChange change) {
        return ChangeState.phase(change) == Phase.Refused || lacksLift(change);
    }

    /** Proposing such a change again gets it a current plan at once, and loses no approval. */
    private static boolean isOutdated(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return status != null && status.outdatedSince != null && status.line == null && status.votes == null;
    }

    /** Only a newer change can use a lift. A lift edits the settings, so this one may be planning again, only to be refused again. */
    private static boolean lacksLift(InfrastructureChange change) {
        Phase phase = ChangeState.phase(change);
        return (phase == Phase.Refused || phase == Phase.Planning)
                && change.getStatus().plan != null
                && change.getStatus().plan.lifts != null;
    }

    static boolean isRevisable(InfrastructureChange change) {
        return change.getSpec().withdrawal == null
                && switch (ChangeState.phase(change)) {
                    case Pending, Open, Planning, AwaitingApproval, Approved, Refused, Rejected, Reviewed, Drafted ->
                        true;
                    // `/holdpoint plan` finishes a failed change in another one, and merges its pull request.
                    case Failed, Applied ->
                        !PlanScopes.isAppliedInFull(change)
                                && (change.getStatus().pullRequest == null
                                        || change.getStatus().pullRequest.state != PullRequestState.Merged);
                    case Applying, Withdrawn, Superseded, Expired, Merged -> false;
                };
    }

    /** Whether proposing again can keep the earlier change, along with its approvals. */
    boolean canKeep(InfrastructureChange earlier, ChangeSpec asked) {
        return ChangeState.isOpen(earlier)
                && !PlanScopes.isAppliedInPart(earlier)
                && !lacksLift(earlier)
                && !isOutdated(earlier)
                && asksTheSame(asked, earlier);
    }
}
