package dev.holdpoint.cli;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.review.RuleBook;
import dev.holdpoint.review.text.ApproverCommand;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.Sentences;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a change's status for the commands that follow it. */
public final class ChangeState {
    private ChangeState() {}

    public static Phase phase(InfrastructureChange change) {
        return ChangeProgress.of(change).phase();
    }

    /** Whether the change can still be applied as it is, or has been. On a stack that observes, that is up to the team. */
    public static boolean isOpen(InfrastructureChange change) {
        return change.getSpec().withdrawal == null
                && switch (phase(change)) {
                    case Pending,
                            Open,
                            Planning,
                            AwaitingApproval,
                            Approved,
                            Applying,
                            Applied,
                            Reviewed,
                            Drafted,
                            Merged -> true;
                    case Refused, Rejected, Failed, Withdrawn, Superseded, Expired -> false;
                };
    }

    public static boolean isBeforeReview(InfrastructureChange change) {
        return isBeforeReview(phase(change));
    }

    public static boolean isBeforeReview(Phase phase) {
        return List.of(Phase.Pending, Phase.Open, Phase.Planning).contains(phase);
    }

    /** Whether the status shows a draft with its plan, or with those of all its stacks. */
    public static boolean isDrafted(InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return phase(change) == Phase.Drafted
                || (hasDraftedMember(change)
                        && status.findings == null
                        && ChangeProgress.of(change).waitsFor(Actor.REQUESTER));
    }

    /** Whether a draft is marked ready, and its status does not show that yet. */
    public static boolean isBecomingReady(InfrastructureChange change) {
        return !change.getSpec().stillDraft()
                && change.getStatus() != null
                && (Boolean.TRUE.equals(change.getStatus().draft) || hasDraftedMember(change))
                && !ChangeProgress.of(change).waitsFor(Actor.PLATFORM);
    }

    private static boolean hasDraftedMember(InfrastructureChange change) {
        return phase(change) == Phase.Planning
                && change.getStatus().members != null
                && change.getStatus().members.stream().anyMatch(member -> member.phase == Phase.Drafted);
    }

    /** The command that hands a planned draft to reviewers; null for any other change. */
    public static String readyCommand(InfrastructureChange change) {
        return change.getSpec().stillDraft() && ChangeOrigin.pullRequest(change).isEmpty() && isDrafted(change)
                ? CommandText.ready(ChangeIds.of(change).toString())
                : null;
    }

    public static boolean needsAdministrator(InfrastructureChange change) {
        return isBeforeReview(change) && ChangeProgress.of(change).waitsFor(Actor.PLATFORM);
    }

    /** Whether the change has its approvals, and the forge would not merge its pull request yet. */
    public static boolean waitsForBranchRules(InfrastructureChange change) {
        return ChangeProgress.of(change).reason() == WaitReason.BRANCH_RULES;
    }

    /** Null unless an approval or a permission is missing. */
    public static String approverCommand(InfrastructureChange change) {
        return ApproverCommand.of(change).orElse(null);
    }

    /** The phase and the message, for a terminal. The phase AwaitingApproval would contradict the message of an approved plan. */
    public static String statusLine(Phase phase, String message, ReportedWait waiting) {
        boolean approved = (phase == Phase.AwaitingApproval || phase == Phase.Approved)
                && waiting != null
                && WaitReason.named(waiting.reason())
                        .filter(WaitReason::followsApproval)
                        .isPresent();
        return approved
                ? "Status: " + message
                : "Status: " + phase + (message == null || message.isEmpty() ? "" : ". " + message);
    }

    public static String statusLine(InfrastructureChange change) {
        return statusLine(phase(change), message(change), ReportedWait.of(change));
    }

    public static String message(InfrastructureChange change) {
        return Sentences.visible(ChangeProgress.of(change).message());
    }

    /** The findings that refuse the plan or say that it undoes a person's work, with their remedies, each on a new line; without any, the status message after a space. */
    public static String reasons(InfrastructureChange change) {
        List<FindingStatus> findings = change.getStatus() == null
                ? List.of()
                : Objects.requireNonNullElse(change.getStatus().findings, List.of());
        if (findings.stream().noneMatch(ChangeState::refuses)) {
            return " " + message(change);
        }
        return withRemedies(Stream.concat(
                        findings.stream().filter(it -> RuleBook.undoesWork(it.rule)),
                        findings.stream().filter(ChangeState::refuses)))
                .map(line -> "\n" + line)
                .collect(Collectors.joining());
    }

    private static boolean refuses(FindingStatus finding) {
        return "refuse".equals(finding.severity);
    }

    /** Indented lines, in which no step is repeated. */
    public static Stream<String> withRemedies(Stream<FindingStatus> findings) {
        List<String> lines = new ArrayList<>();
        Set<String> said = new HashSet<>();
        findings.forEach(finding -> {
            lines.add("  "
                    + Sentences.visible(finding.rule + (finding.address == null ? "" : " " + finding.address) + ": "
                            + finding.saw));
            Objects.requireNonNullElse(finding.remedy, List.<String>of()).stream()
                    .filter(said::add)
                    .forEach(step -> lines.add("    " + Sentences.visible(step)));
        });
        return lines.stream();
    }
}
