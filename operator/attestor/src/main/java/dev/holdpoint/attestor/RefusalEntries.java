package dev.holdpoint.attestor;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.PlanStatus;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.Enclosed;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the ledger entry for a refused round. It copies, unverified, what the operator wrote to the status and the
 * branch.
 */
final class RefusalEntries {
    /** For a status that names no rule, or nothing that can be one. */
    private static final String UNNAMED = "unnamed";

    private static final String REFUSES = "refuse";

    private RefusalEntries() {}

    static ChangeRefused fact(ChangeContext context, int round) {
        ChangeStatus status = context.change().getStatus();
        String name = context.id().toString();
        Optional<PlanStatus> plan =
                Optional.ofNullable(status.plan).filter(it -> it.round != null && it.round == round);
        return new ChangeRefused(
                new ChangeEnded.Subject(name, context.uid(), round),
                context.stack(),
                plan.flatMap(it -> Sha256.tryParse(it.digest)),
                rules(status),
                plan.flatMap(it -> review(context, context.id().folder() + "REVIEW.md", it.review))
                        .map(Enclosed::of));
    }

    /** The branch may show that of an earlier round, or somebody's own. */
    private static Optional<byte[]> review(ChangeContext context, String path, String digest) {
        return context.refs()
                .at(context.branchRef())
                .flatMap(head -> context.repository().file(head, path))
                .filter(bytes -> bytes.length <= ChangeRefused.MAX_REVIEW
                        && Sha256.of(bytes).hex().equals(digest));
    }

    private static List<String> rules(ChangeStatus status) {
        List<String> rules = Stream.ofNullable(status.findings)
                .flatMap(List::stream)
                .filter(finding -> finding.severity == null || finding.severity.equals(REFUSES))
                .map((FindingStatus finding) -> finding.rule)
                .filter(rule -> rule != null && rule.matches("[a-z][a-z-]{1,62}"))
                .toList();
        return rules.isEmpty() ? List.of(UNNAMED) : rules;
    }
}
