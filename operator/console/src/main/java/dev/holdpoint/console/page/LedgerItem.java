package dev.holdpoint.console.page;

import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.Checkpoint;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.Intervention;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.RejectionLifted;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.core.ledger.VoteRecorded;
import java.time.Instant;
import java.util.List;

/** A ledger entry as a line of a list. */
record LedgerItem(
        long number,
        ShownTime time,
        Badge kind,
        String text,
        String change,
        String changeHref,
        String stack,
        List<Field> fields) {
    record Field(String name, String value) {}

    static LedgerItem of(Proven proven, Instant now) {
        Entry entry = proven.entry();
        String kind = entry.kind().word();
        return new LedgerItem(
                entry.number(),
                ShownTime.of(entry.time(), now),
                switch (entry.kind()) {
                    case APPROVED, APPLIED -> Badge.good(kind);
                    case REFUSED, FAILED, STOP, KILL, PAUSE -> Badge.bad(kind);
                    case BACKEND ->
                        proven.fact() instanceof BackendRecorded it && it.mode().isLost()
                                ? Badge.bad(kind)
                                : Badge.plain(kind);
                    case VOTE, LIFTED, REVIEW -> Badge.busy(kind);
                    case SETTINGS, RESUME, INTENT, ENDED, TAKEOVER, CHECKPOINT -> Badge.plain(kind);
                },
                sentence(proven),
                entry.field("Change"),
                PageLinks.change(entry.field("Change")),
                entry.field("Stack"),
                entry.fields().entrySet().stream()
                        .map(it -> new Field(it.getKey(), it.getValue()))
                        .toList());
    }

    /** Does not name the change, which the page shows beside it. */
    static String sentence(Proven proven) {
        String round = " round " + proven.entry().field("Round");
        return switch (proven.fact()) {
            case SettingsRecorded it -> it.document().id() + " came into force";
            case VoteRecorded it -> it.person() + verb(it.decision()) + round + " with a signed tag";
            case ReviewWitnessed it ->
                it.review().dismissed()
                        ? "The review of" + round + " by " + it.person() + " was dismissed"
                        : it.person() + verb(it.review().decision()) + round + " on the pull request";
            case PlanApproved it -> "Plan of" + round + " approved " + by(it.ballot()) + it.remarks();
            case ChangeRefused it -> "Refused in" + round + ": " + String.join(", ", it.rules());
            case RejectionLifted it -> it.words();
            case LedgerGap it -> "Gap: " + it.words();
            case Checkpoint it -> "Checkpoint: applies verify the ledger from here on";
            case BackendRecorded it -> it.words();
            case Intervention it -> it.words();
            case PodIntended it -> "Apply " + it.place().order() + " granted to its pod";
            case ChangeEnded it ->
                it.end().phase()
                        + it.state()
                                .map(state -> ", state serial " + state.serialBefore() + " to " + state.serialAfter())
                                .orElse("");
        };
    }

    private static String verb(Decision decision) {
        return switch (decision) {
            case APPROVE -> " approved";
            case REJECT -> " rejected";
            case WITHDRAW -> " withdrew their approval of";
        };
    }

    private static String by(PlanApproved.Tally ballot) {
        return ballot.approvers().isEmpty() && ballot.cover().isEmpty()
                ? "automatically; it required no approval"
                : "by " + ballot.cover().map(AutoApproval::words).orElse(String.join(", ", ballot.approvers()));
    }
}
