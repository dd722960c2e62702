package dev.holdpoint.reconcile.context;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StagingState;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.GroupFlow;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.core.flow.GroupMember.Progress;
import dev.holdpoint.core.flow.LazyFact;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.reconcile.ChangeLookup;
import dev.holdpoint.reconcile.PrunedItemStore;
import dev.holdpoint.reconcile.Withdrawals;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.StagingText;
import dev.holdpoint.settings.RecordedStack;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The changes of one pull request that are planned together, one per stack. Each has its own plan, approvals, apply order,
 * lock and ledger entries; the group only shares the review, the schedule and the merge.
 *
 * @param stacks all of the group, also those whose change is not created yet or was deleted
 * @param changes in the order of their stacks
 */
public record ChangeGroup(List<String> stacks, List<InfrastructureChange> changes) {

    /** Names the pull request. An admission policy reserves this prefix for the operator. */
    public static final String LABEL = PrunedItemStore.GROUP_LABEL;

    /** Where the changes of pull requests are. */
    public static final String NAMESPACE = "holdpoint-agents";

    private static final String ENGINE_ERROR = "configuration-wrong";
    private static final Set<WaitReason> STACK_NOT_FREE =
            EnumSet.of(WaitReason.WINDOW, WaitReason.OTHER_CHANGE, WaitReason.LOCK);

    /** The stacks that are planned with this change, its own included; empty if it is planned alone. */
    public static List<String> stacksOf(InfrastructureChange change) {
        return ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest pull ? pull.group() : List.of();
    }

    public static boolean isMember(InfrastructureChange change) {
        return !stacksOf(change).isEmpty();
    }

    /** Whether other stacks of the change's pull request were applied and merged without it. */
    public static boolean isFollowUp(InfrastructureChange change) {
        return ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest pull
                && pull.isGrouped()
                && pull.followUp() > 0;
    }

    /** Reads the group of a change. A change that is planned alone is its only member. */
    public static ChangeGroup of(InfrastructureChange change, ChangeLookup all) {
        if (!(ChangeOrigin.of(change) instanceof ChangeOrigin.PullRequest pull && pull.isGrouped())) {
            return new ChangeGroup(List.of(stack(change)), List.of(change));
        }
        List<String> stacks = pull.group();
        return new ChangeGroup(
                stacks,
                all.withSameLabel(change, LABEL).stream()
                        .filter(other -> ChangeOrigin.of(other) instanceof ChangeOrigin.PullRequest it
                                && it.group().equals(stacks)
                                && it.sequence() == pull.sequence())
                        .sorted(Comparator.comparingInt(other -> stacks.indexOf(stack(other))))
                        .toList());
    }

    public static String stack(InfrastructureChange change) {
        return change.getSpec().stacks.getFirst();
    }

    /** The number of the pull request that a change came from, or else of its own. */
    public static Optional<Long> pullRequest(InfrastructureChange change) {
        return ChangeOrigin.pullRequest(change)
                .map(ChangeOrigin.PullRequest::number)
                .or(() -> Optional.ofNullable(change.getStatus())
                        .map(it -> it.pullRequest)
                        .map(it -> it.number));
    }

    public static Phase phase(InfrastructureChange change) {
        return change.getStatus() == null || change.getStatus().phase == null
                ? Phase.Pending
                : change.getStatus().phase;
    }

    public Optional<InfrastructureChange> find(String stack) {
        return changes.stream().filter(it -> stack(it).equals(stack)).findFirst();
    }

    public List<InfrastructureChange> applied() {
        return changes.stream().filter(it -> phase(it) == Phase.Applied).toList();
    }

    /** The changes that have an order but no lock yet, and wait only for a pod, in the order in which they get their pods. */
    public List<InfrastructureChange> toStart() {
        return changes.stream()
                .filter(it -> phase(it) == Phase.Approved
                        && ChangeProgress.of(it).waitsFor(Actor.HOLDPOINT)
                        && !STACK_NOT_FREE.contains(ChangeProgress.of(it).reason()))
                .sorted(Comparator.comparing(it -> Objects.toString(it.getStatus().approval.grantedAt)))
                .toList();
    }

    public List<String> unappliedStacks() {
        List<String> applied = applied().stream().map(ChangeGroup::stack).toList();
        return stacks.stream().filter(stack -> !applied.contains(stack)).toList();
    }

    /** The group's schedule. The order of applies comes from the signed stacks in the ledger. */
    public GroupFlow flow(History history) {
        List<RecordedStack> recorded = RecordedStack.besides("", history.proven());
        Map<String, String> staging = recorded.stream()
                .filter(stack ->
                        stack.spec().staging != null && skips(stack.name()).isEmpty())
                .collect(Collectors.toMap(RecordedStack::name, stack -> stack.spec().staging.stack));
        Map<String, List<String>> reads = recorded.stream()
                .filter(stack -> stack.spec().upstreams != null)
                .collect(Collectors.toMap(
                        RecordedStack::name,
                        stack -> stack.spec().upstreams.stream()
                                .map(it -> it.stack)
                                .toList()));
        return new GroupFlow(stacks.stream()
                .map(stack -> new GroupMember(
                        stack,
                        find(stack).map(this::progressInGroup).orElse(Progress.PLANNING),
                        GroupFlow.upstreams(stack, stacks, reads, staging),
                        find(stack).flatMap(ChangeGroup::appliedAt),
                        !GroupFlow.upstreams(stack, stacks, reads).isEmpty(),
                        skips(stack)))
                .toList());
    }

    /** The same with a look at the other changes of the group's stacks. */
    public GroupFlow flow(History history, ChangeLookup all) {
        return flow(history).withStalled(new LazyFact<>(() -> StackLine.stalledStacks(all)));
    }

    /** Once a person has stopped one apply, the stacks that have no order yet get none. */
    private Progress progressInGroup(InfrastructureChange change) {
        return phase(change) == Phase.AwaitingApproval
                        && changes.stream()
                                .anyMatch(it -> it.getStatus() != null
                                        && it.getStatus().stop != null
                                        && !stack(it).equals(stack(change)))
                ? Progress.STOPPED
                : progress(change);
    }

    /** The status only lifts the group's order. The attestor verifies the signatures before it numbers an order. */
    private Optional<String> skips(String stack) {
        return find(stack)
                .flatMap(change -> StagingText.current(change.getStatus()))
                .filter(staging -> staging.state == StagingState.Skipped)
                .map(staging -> staging.stack);
    }

    public static Progress progress(InfrastructureChange change) {
        boolean withdrawn = Withdrawals.reason(change).isPresent();
        ChangeStatus status = change.getStatus();
        return switch (phase(change)) {
            case Pending, Open, Planning -> withdrawn ? Progress.STOPPED : planning(status);
            case AwaitingApproval -> withdrawn ? Progress.STOPPED : approval(status);
            case Refused -> !withdrawn && isEngineError(status) ? Progress.UNPLANNABLE : Progress.STOPPED;
            case Drafted ->
                withdrawn ? Progress.STOPPED : change.getSpec().stillDraft() ? Progress.DRAFTED : Progress.PLANNING;
            case Approved -> Progress.STARTING;
            case Applying -> Progress.APPLYING;
            case Applied -> Progress.APPLIED;
            case Failed -> Progress.FAILED;
            case Reviewed, Merged -> Progress.REVIEWED;
            case Rejected, Withdrawn, Superseded, Expired -> Progress.STOPPED;
        };
    }

    private static Progress planning(ChangeStatus status) {
        return status != null
                        && status.line != null
                        && ChangeProgress.of(status).waitsFor(Actor.HOLDPOINT)
                ? Progress.REPLANNING
                : Progress.PLANNING;
    }

    private static Progress approval(ChangeStatus status) {
        if (status.group == null || !status.round.equals(status.group.approvedRound)) {
            if (status.line == null) {
                return Progress.UNAPPROVED;
            }
            boolean stalled = ChangeProgress.of(status).waitsFor(Actor.PLATFORM, Actor.REQUESTER);
            return stalled || status.line.yieldsAt != null ? Progress.PASSED : Progress.IN_LINE;
        }
        // Until a stack has its place, another change can still start there first.
        if (status.line != null && status.line.since == null) {
            return Progress.IN_LINE;
        }
        return Objects.equals(status.group.delayed, true) ? Progress.DELAYED : Progress.APPROVED;
    }

    private static boolean isEngineError(ChangeStatus status) {
        return status.findings != null
                && !status.findings.isEmpty()
                && status.findings.stream().allMatch(finding -> ENGINE_ERROR.equals(finding.rule));
    }

    public static Optional<Instant> appliedAt(InfrastructureChange change) {
        return phase(change) != Phase.Applied
                ? Optional.empty()
                : Objects.requireNonNullElse(change.getStatus().conditions, List.<Condition>of()).stream()
                        .filter(condition -> condition.getType().equals("Ready"))
                        .map(condition -> Instant.parse(condition.getLastTransitionTime()))
                        .findFirst();
    }

    /** The schedule of the change's group; it has no members if the change is planned alone. */
    public static GroupFlow flowOf(ChangeContext context, ChangeLookup changes) {
        return isMember(context.change())
                ? of(context.change(), context.lookups().changes(changes)).flow(context.history(), changes)
                : new GroupFlow(List.of());
    }
}
