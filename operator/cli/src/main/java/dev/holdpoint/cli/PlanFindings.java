package dev.holdpoint.cli;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.MemberStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.review.RuleBook;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the findings that a change's requester gets. The status of a split change has only those of refused members, so the findings
 * about undone work are read from the other members.
 */
public record PlanFindings(StateClient cluster) {
    public List<FindingStatus> of(InfrastructureChange change) {
        Stream<FindingStatus> undone = status(change).map(it -> it.members).stream()
                .flatMap(List::stream)
                .filter(member -> member.change != null && member.phase != Phase.Refused)
                .flatMap(this::undoneWork);
        return Stream.concat(undone, own(change).stream()).toList();
    }

    /** The findings in the change's own status. */
    public static List<FindingStatus> own(InfrastructureChange change) {
        return status(change).map(it -> it.findings).orElse(List.of());
    }

    private Stream<FindingStatus> undoneWork(MemberStatus member) {
        String[] name = member.change.split("/", 2);
        return cluster.change(name[0], name[1]).stream()
                .flatMap(it -> own(it).stream())
                .filter(finding -> RuleBook.undoesWork(finding.rule))
                .map(finding -> inStack(member.stack, finding));
    }

    private static FindingStatus inStack(String stack, FindingStatus finding) {
        FindingStatus named = new FindingStatus();
        named.rule = finding.rule;
        named.severity = finding.severity;
        named.address = finding.address;
        named.saw = "Stack " + stack + ": " + finding.saw;
        named.remedy = finding.remedy;
        named.nextActor = finding.nextActor;
        return named;
    }

    private static Optional<ChangeStatus> status(InfrastructureChange change) {
        return Optional.ofNullable(change.getStatus());
    }
}
