package dev.holdpoint.controller.notifications;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.ObstacleName;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.GroupMember;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.ports.notifications.Notification;
import dev.holdpoint.ports.notifications.Notification.Reason;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.ApproverCommand;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.NextCommand;
import dev.holdpoint.review.text.Sentences;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides from a change's status whether a person must be told. */
final class ChangeNotifications {
    /** Edited settings and restarts make changes wait for an administrator for a moment. */
    private static final Duration ADMINISTRATOR_DELAY = Duration.ofMinutes(2);

    /** Turning notifications on must not report every failure of the past. */
    private static final Duration OLDEST_FAILURE = Duration.ofDays(1);

    private static final String APPROVAL = "approval/";

    private final InfrastructureChange change;
    private final ChangeStatus status;
    private final Function<InfrastructureChange, Optional<String>> titles;
    private final List<String> notified;
    private final List<PendingNotification> pending = new ArrayList<>();

    private ChangeNotifications(InfrastructureChange change, Function<InfrastructureChange, Optional<String>> titles) {
        this.change = change;
        this.status = change.getStatus();
        this.titles = titles;
        this.notified = NotifiedCondition.keys(status);
    }

    /** Whether the change is worth reading. Needs only the informer's outline. */
    static boolean mayNeedPerson(InfrastructureChange outline, Instant now) {
        ChangeStatus status = outline.getStatus();
        return status != null
                && (ChangeProgress.of(status).waitsFor(Actor.APPROVERS, Actor.PLATFORM)
                        || awaitsMerge(status)
                        || status.obstacle == ObstacleName.PodPending
                        || isRecentFailure(status, now));
    }

    /** Whether the change may soon need approval without anybody's help. Needs only the outline. */
    static boolean isBeingPlanned(InfrastructureChange outline) {
        return switch (ChangeGroup.phase(outline)) {
            case Pending, Open, Planning, AwaitingApproval ->
                ChangeProgress.of(outline).isWithHoldpoint();
            case Refused,
                    Rejected,
                    Approved,
                    Applying,
                    Applied,
                    Failed,
                    Withdrawn,
                    Superseded,
                    Expired,
                    Reviewed,
                    Drafted,
                    Merged -> false;
        };
    }

    /** An applied change waits for these people only until it is merged. */
    private static boolean awaitsMerge(ChangeStatus status) {
        return status.phase == Phase.Applied && ChangeProgress.of(status).waitsFor(Actor.REQUESTER, Actor.APPROVERS);
    }

    private static boolean isRecentFailure(ChangeStatus status, Instant now) {
        return status.phase == Phase.Failed
                && Stream.ofNullable(status.conditions)
                        .flatMap(List::stream)
                        .filter(it -> ChangeObservation.RECORDED.equals(it.getType()))
                        .noneMatch(
                                it -> Instant.parse(it.getLastTransitionTime()).isBefore(now.minus(OLDEST_FAILURE)));
    }

    /** @param titles a change's title, if it may be sent */
    static List<PendingNotification> of(
            InfrastructureChange change, Instant now, Function<InfrastructureChange, Optional<String>> titles) {
        return mayNeedPerson(change, now) && !change.getSpec().stillDraft()
                ? new ChangeNotifications(change, titles).find(now)
                : List.of();
    }

    private List<PendingNotification> find(Instant now) {
        int round = Objects.requireNonNullElse(status.round, 1);
        ChangeProgress progress = ChangeProgress.of(status);
        String message = progress.message().isEmpty() ? "no reason is recorded" : progress.message();
        // A split change repeats the status of its members, which are reported themselves.
        boolean split = status.members != null;
        boolean administrator = split ? progress.forgeNeedsAdministrator() : progress.waitsFor(Actor.PLATFORM);
        if (!split && status.obstacle != null && (status.obstacle == ObstacleName.PodPending || administrator)) {
            add(
                    Reason.ADMINISTRATOR,
                    "administrator/" + round + "-" + ChangeGroup.phase(change) + "-" + status.obstacle,
                    message);
        } else if (administrator) {
            if (progress.reason() == WaitReason.ALARM) {
                add(Reason.ALARM, "alarm/" + round, message);
            } else {
                add(Reason.ADMINISTRATOR, "administrator/" + round + "-" + ChangeGroup.phase(change), message);
            }
        }
        if (awaitsMerge(status)) {
            add(Reason.MERGE, "merge/" + progress.actor().orElseThrow().word(), message);
        } else if (!split && progress.waitsFor(Actor.APPROVERS)) {
            forApprovers(round);
        }
        if (isRecentFailure(status, now) && status.approval != null) {
            add(
                    Reason.APPLY_FAILED,
                    "failed/" + round,
                    status.outcome == null || status.outcome.message == null ? message : status.outcome.message);
        }
        return pending;
    }

    private void forApprovers(int round) {
        GroupMember.Progress progress = ChangeGroup.progress(change);
        ChangeProgress shown = ChangeProgress.of(status);
        if (shown.reason() == WaitReason.OTHER_APPROVER) {
            add(Reason.APPROVAL, "other-stack/" + round, shown.message());
        } else if (progress == GroupMember.Progress.UNAPPROVED
                && status.approvals != null
                && !status.approvals.endsWith("/0")) {
            add(
                    notified.stream().anyMatch(key -> key.startsWith(APPROVAL)) ? Reason.NEW_ROUND : Reason.APPROVAL,
                    APPROVAL + round,
                    "Round " + round + ": " + status.summary + ", approvals " + status.approvals + withoutBackup());
        } else if (progress == GroupMember.Progress.PLANNING
                && status.permission != null
                && status.permission.allowedBy == null) {
            add(
                    Reason.PERMISSION,
                    "permission/" + status.permission.commit,
                    "The change adds or alters capabilities, and is not planned until an approver allows its commit.");
        }
    }

    private String withoutBackup() {
        String addresses = Stream.ofNullable(status.findings)
                .flatMap(List::stream)
                .filter(it -> it.saw != null && it.saw.startsWith(DataWaiver.NO_BACKUP))
                .map(it -> it.address)
                .collect(Collectors.joining(", "));
        return addresses.isEmpty() ? "" : ". Destroys data of which no backup exists: " + addresses;
    }

    private void add(Reason reason, String key, String detail) {
        if (notified.contains(key)) {
            return;
        }
        String uid = change.getMetadata().getUid();
        String namespace = change.getMetadata().getNamespace();
        boolean forApprovers = reason == Reason.APPROVAL || reason == Reason.NEW_ROUND || reason == Reason.PERMISSION;
        Notification.Item item = new Notification.Item(
                uid + "/" + key,
                ChangeGroup.stack(change),
                Optional.of(ChangeIds.of(change).toString()),
                titles.apply(change),
                Optional.ofNullable(status.tier).map(tier -> Sentences.word(tier.name())),
                detail,
                ChangeProgress.of(status)
                        .cause()
                        .url()
                        .filter(any -> status.phase == Phase.Applied)
                        .or(() -> Optional.ofNullable(status.pullRequest).map(pull -> pull.url)),
                forApprovers
                        ? ApproverCommand.of(change)
                        : NextCommand.remedy(change).map(NextCommand::command));
        // An autoscaler usually finds a node within the delay.
        boolean mayPass = reason == Reason.ADMINISTRATOR
                && (status.obstacle == null || status.obstacle == ObstacleName.PodPending);
        String group = ChangeGroup.isMember(change)
                ? namespace + "/" + change.getMetadata().getLabels().getOrDefault(ChangeGroup.LABEL, uid)
                : uid;

        pending.add(new PendingNotification(
                reason,
                item,
                uid,
                key,
                mayPass ? ADMINISTRATOR_DELAY : PendingNotification.SHORT_DELAY,
                group,
                forApprovers ? ChangeGroup.stacksOf(change) : List.of()));
    }
}
