package dev.holdpoint.cli.follow;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.ChangeFinder;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.PlanDiffs;
import dev.holdpoint.cli.PlanFindings;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.propose.ProposalRequest;
import dev.holdpoint.cli.propose.Proposer;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads, awaits and withdraws changes.
 *
 * @param namespace of a change that is named without one
 */
public record ChangeFollower(KubernetesClient client, String namespace) implements AutoCloseable {
    private static final Duration POLL = Duration.ofSeconds(1);

    /** The attestor writes a rejection, and the operator then copies the review's text from the forge. */
    private static final Duration FEEDBACK_DELAY = Duration.ofSeconds(10);

    private static final int LONGEST_REASON = 1024;

    /** How far a wait goes. Both end early when the requester or an administrator must act. */
    public enum Until {
        planned,
        applied
    }

    public static ChangeFollower connect(ClusterOptions cluster, String namespace) {
        return new ChangeFollower(cluster.client(), namespace);
    }

    @Override
    public void close() {
        client.close();
    }

    public List<InfrastructureStack> stacks() {
        return ClusterObjects.all(client, InfrastructureStack.class);
    }

    /** The caller's Kubernetes user name. */
    public String user() {
        return new StateClient(client).user();
    }

    public PlanDiffs diffs() {
        return new PlanDiffs(new StateClient(client));
    }

    public PlanFindings findings() {
        return new PlanFindings(new StateClient(client));
    }

    /** @param filter a part of an address, id or name; null for all resources */
    public ResourceListing resources(String stack, String filter, int most) {
        return ResourceListing.read(client, stack, filter, most);
    }

    /** @param notes gets both progress and warnings */
    public Proposer proposer(String inNamespace, ProposalRequest request, Consumer<String> notes) {
        return new Proposer(client, inNamespace, request, notes, notes);
    }

    /** @param change NAME, NAMESPACE/NAME, or a pull request's number or URL */
    public InfrastructureChange read(String change) {
        return new ChangeFinder(client, namespace).find(change);
    }

    /**
     * Returns the change as it is then, or at the time limit. An outage after the first read is retried until the limit. For a
     * pull request, the wait goes on with the change that supersedes the current one.
     */
    public ChangeReport await(String given, Until until, Duration limit) {
        Poller poller = new Poller(POLL, limit);
        InfrastructureChange change = read(given);
        while (!isReached(change, until) && poller.again()) {
            try {
                change = read(ChangeIds.of(change).toString());
                if (ChangeStanding.of(change) == ChangeStanding.closed) {
                    change = read(given);
                }
            } catch (Unavailable e) {
                if (poller.isOver()) {
                    throw e;
                }
            }
        }
        return report(limit.isPositive() ? withReasons(change) : change);
    }

    public ChangeReport report(InfrastructureChange change) {
        return ChangeReport.of(change, findings().of(change));
    }

    /** May run past the time limit, because an agent that gets a rejection does not ask again. */
    private InfrastructureChange withReasons(InfrastructureChange rejected) {
        return new Poller(POLL, FEEDBACK_DELAY)
                .follow(rejected, it -> read(ChangeIds.of(it).toString()), it -> !ChangeFeedback.isDue(it));
    }

    private static boolean isReached(InfrastructureChange change, Until until) {
        return switch (ChangeStanding.of(change)) {
            case working -> until == Until.planned && ChangeState.waitsForBranchRules(change);
            case needs_approval -> until == Until.planned;
            case needs_revision, needs_administrator, applied, closed, reviewed, merged, draft -> true;
        };
    }

    /** Newest first. */
    public List<ChangeReport> list() {
        List<ChangeReport> all = new ArrayList<>();
        new ChangeFinder(client, namespace).forEach(change -> all.add(ChangeReport.of(change)));
        all.sort(
                Comparator.comparing(ChangeReport::createdAt, Comparator.nullsLast(Comparator.<String>reverseOrder())));
        return all;
    }

    /** Hands a draft to reviewers. Safe to repeat. The API server decides who may. */
    public void markReady(InfrastructureChange found) {
        ChangeId change = ChangeIds.of(found);
        if (found.getSpec().withdrawal != null || ChangeStanding.of(found) == ChangeStanding.closed) {
            throw UserError.refused(change + " has ended ("
                    + (found.getSpec().withdrawal != null ? "withdrawn" : ChangeState.message(found))
                    + "); name its newest revision, or propose it again");
        }
        if (!found.getSpec().stillDraft()) {
            return;
        }
        if (ChangeOrigin.of(found) instanceof ChangeOrigin.PullRequest pull) {
            throw UserError.badInput(
                    pull.parent().isEmpty()
                            ? change + " follows pull request " + pull.number()
                                    + "; mark that as ready for review on the forge"
                            : change + " is one stack's part of "
                                    + ChangeIds.of(pull.parent().get()) + "; mark that change ready");
        }
        ClusterObjects.merge(client, "mark " + change + " ready", found, Map.of("spec", Map.of("draft", false)));
    }

    /** Safe to repeat. The API server decides who may withdraw a change. */
    public ChangeReport withdraw(String given, String reason) {
        if (reason.isBlank() || reason.length() > LONGEST_REASON) {
            throw UserError.badInput("give a reason of 1 to " + LONGEST_REASON + " characters");
        }
        InfrastructureChange found = read(given);
        ChangeId change = ChangeIds.of(found);
        Phase phase = ChangeState.phase(found);
        if (List.of(Phase.Applying, Phase.Applied, Phase.Failed, Phase.Merged).contains(phase)) {
            throw UserError.refused(change + " is " + phase + ", so it is too late to withdraw it; "
                    + (phase == Phase.Applying
                            ? "an approver can interrupt the apply with `holdpoint stop " + change + "`"
                            : "to undo it, propose a new change"));
        }
        if (found.getSpec().withdrawal != null || ChangeStanding.of(found) == ChangeStanding.closed) {
            return ChangeReport.of(found);
        }
        return ChangeReport.of(ClusterObjects.merge(
                client, "withdraw " + change, found, Map.of("spec", Map.of("withdrawal", Map.of("reason", reason)))));
    }
}
