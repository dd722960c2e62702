package dev.holdpoint.cli.ledger;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.Intervention;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.ProviderPermission;
import dev.holdpoint.core.ledger.RejectionLifted;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.core.ledger.StagingRecord;
import dev.holdpoint.core.ledger.VoteRecorded;
import dev.holdpoint.settings.Takeovers;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;

/** Formats ledger entries as table rows. */
final class LedgerTable {
    private static final int SHORT = 12;

    private LedgerTable() {}

    static String row(Proven proven) {
        return "%6d %s %-9s %s"
                .formatted(
                        proven.entry().number(),
                        proven.entry().time().truncatedTo(ChronoUnit.SECONDS),
                        proven.entry().kind().word(),
                        sentence(proven));
    }

    static String sentence(Proven proven) {
        return switch (proven.fact()) {
            case SettingsRecorded(var document) ->
                document.id() + " came into force with " + document.signatures().size() + " signatures"
                        + Takeovers.repository(document)
                                .map(spec -> spec.recovery)
                                .map(recovery -> "; it has a takeover, stacks: " + recovery.stacks.size())
                                .orElse("");
            case VoteRecorded vote ->
                vote.person() + ": " + vote.decision().word() + " "
                        + change(vote.poll().template()) + ", plan "
                        + runConfig(vote.poll().template().pins().plan()) + " (signed by " + vote.person() + ")";
            case ReviewWitnessed seen ->
                seen.person() + ": "
                        + (seen.review().dismissed()
                                ? "approval dismissed,"
                                : seen.review().decision().word()) + " "
                        + change(seen.poll().template()) + ", plan "
                        + runConfig(seen.poll().template().pins().plan())
                        + " (review of pull request " + seen.review().pullRequest() + ", witnessed by the attestor)";
            case PlanApproved approved ->
                change(approved.template()) + ", plan " + runConfig(approved.plan()) + ": order "
                        + approved.place().order() + " of " + approved.place().stack() + ", by "
                        + by(approved.ballot())
                        + approved.ballot().kept().stream()
                                .map(it -> "; kept from round " + it.round() + ", plan " + runConfig(it.plan()) + ": "
                                        + String.join(", ", it.approvers()))
                                .collect(Collectors.joining())
                        + approved.remarks()
                        + approved.staging().map(StagingRecord::words).orElse("")
                        + approved.providers().map(ProviderPermission::words).orElse("");
            case ChangeRefused refused ->
                refused.subject().change() + " round " + refused.subject().round()
                        + refused.plan()
                                .map(plan -> ", plan " + runConfig(plan))
                                .orElse("") + ": refused by "
                        + String.join(", ", refused.rules());
            case RejectionLifted lift -> lift.words();
            case LedgerGap gap -> gap.words();
            case Checkpoint checkpoint ->
                "carries the entries since " + checkpoint.horizon()
                        + " and the older ones that are still needed; the rest is in commit "
                        + checkpoint.archive().substring(0, SHORT);
            case BackendRecorded it -> it.words();
            case Intervention it ->
                it.change()
                                .map(change -> change.change() + " round " + change.round() + ": ")
                                .orElse("")
                        + it.words()
                        + (it.request().isPresent() ? "" : " (comment, witnessed by the attestor)");
            case PodIntended intended ->
                "order " + intended.place().order() + " of " + intended.place().stack() + " goes to the pod "
                        + intended.podUid();
            case ChangeEnded ended ->
                ended.subject().change() + " ended as " + ended.end().phase()
                        + ended.state()
                                .map(state -> ", state serial " + state.serialBefore() + " to " + state.serialAfter())
                                .orElse("")
                        + ended.mergeCommit()
                                .map(commit -> ", merged as " + commit.substring(0, Math.min(SHORT, commit.length())))
                                .orElse("")
                        + (ended.message().isEmpty() ? "" : ": " + ended.message());
        };
    }

    private static String by(PlanApproved.Tally ballot) {
        return ballot.cover()
                .map(AutoApproval::words)
                .orElseGet(() -> ballot.approvers().isEmpty()
                        ? "nobody (none needed)"
                        : String.join(", ", ballot.approvers()) + " ("
                                + ballot.quorum().required() + " needed)");
    }

    private static String change(ApprovalStatement template) {
        return template.subject().id() + " round " + template.round();
    }

    private static String runConfig(Sha256 digest) {
        return digest.hex().substring(0, SHORT);
    }
}
