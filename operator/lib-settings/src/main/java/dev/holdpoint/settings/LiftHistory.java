package dev.holdpoint.settings;

import dev.holdpoint.api.BackupRecord;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.OrderHistory;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.core.verdict.input.LiftScope;
import dev.holdpoint.core.verdict.input.TestedBackup;
import dev.holdpoint.review.derive.Lift;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reconstructs from the ledger since when a guard has been lifted for each address. A version that merely repeats a
 * lift neither affects the changes opened under it nor extends it.
 */
public final class LiftHistory {
    /** A lift that nobody takes back ends by itself. */
    public static final Duration LONGEST = OrderHistory.LONGEST_LIFT;

    private LiftHistory() {}

    /** As it was signed: with another copy it is another lift. */
    private record Signed(
            String address,
            String until,
            Optional<TestedBackup> backup,
            Optional<LiftScope> scope,
            Optional<DataWaiver> waiver) {}

    /** The guard's lifts, without those that an order has used up. */
    public static List<Lift> unused(OrderHistory orders, DeletionGuard guard) {
        return of(orders.history(), guard).stream()
                .filter(lift -> !lift.isUsed(orders))
                .toList();
    }

    /** None while the ledger does not have the version that stands in the cluster. */
    public static List<Lift> of(History history, DeletionGuard guard) {
        String name = guard.getMetadata().getName();
        Map<Signed, Instant> since = new LinkedHashMap<>();
        Set<Signed> voided = new HashSet<>();
        long last = 0;
        for (Proven entry : history.proven()) {
            if (entry.fact() instanceof LedgerGap) {
                // A lost order may have used it.
                voided.addAll(since.keySet());
            } else if (entry.fact() instanceof SettingsRecorded(var document)
                    && isOf(guard.getKind(), name, document)) {
                last = document.id().version();
                List<Signed> lifted = lifted(document);
                since.keySet().retainAll(lifted);
                lifted.forEach(lift -> since.putIfAbsent(lift, entry.entry().time()));
            }
        }
        since.keySet().removeAll(voided);
        return last != guard.getSpec().version
                ? List.of()
                : since.entrySet().stream()
                        .map(lift -> lift(lift.getKey(), lift.getValue()))
                        .toList();
    }

    /**
     * When the last order of a stack was approved that may have taken away what a copy was of. What holds data goes at the highest
     * tier only, and what is replaced every day does not ask so much.
     *
     * @param uid of the change that is judged: its own earlier rounds were never applied
     * @param planned what came later moves the state, and ends the round by that
     */
    public static Optional<Instant> lastLoss(History history, String stack, String uid, Instant planned) {
        return history.proven().stream()
                .filter(entry -> entry.entry().time().isBefore(planned)
                        && (LedgerGap.lostApplyOf(stack, entry)
                                || (entry.fact() instanceof PlanApproved approved
                                        && approved.place().stack().equals(stack)
                                        && approved.template().tier() == Tier.CRITICAL
                                        && approved.template().actions().takesAway()
                                        && !approved.template().subject().uid().equals(uid))))
                .reduce((earlier, later) -> later)
                .map(last -> last.entry().time());
    }

    private static boolean isOf(String kind, String name, SettingsDocument document) {
        return document.id().kind().equals(kind) && document.id().name().equals(name);
    }

    private static List<Signed> lifted(SettingsDocument document) {
        return new CanonicalSettings().guard(document) instanceof Parsed.Ok<GuardSpec>(var spec) && spec.lifts != null
                ? spec.lifts.stream().map(LiftHistory::signed).toList()
                : List.of();
    }

    private static Signed signed(GuardLift lift) {
        return new Signed(
                Objects.requireNonNullElse(lift.address, ""),
                Objects.requireNonNullElse(lift.until, ""),
                Optional.ofNullable(lift.backup).map(LiftHistory::backup),
                scope(lift),
                Optional.ofNullable(lift.dataNotNeeded)
                        .filter(why -> !why.isBlank())
                        .map(why -> new DataWaiver(why, false)));
    }

    /** A lift with only one of the two fields allows nothing. */
    private static Optional<LiftScope> scope(GuardLift lift) {
        return lift.effects == null && lift.resource == null
                ? Optional.empty()
                : Optional.of(new LiftScope(
                        Stream.ofNullable(lift.effects)
                                .flatMap(List::stream)
                                .map(Lift::kind)
                                .collect(Collectors.toSet()),
                        Objects.requireNonNullElse(lift.resource, ""),
                        Set.copyOf(Objects.requireNonNullElse(lift.attributes, List.of()))));
    }

    /** When a lift expires, or its backup is too old. */
    public static Instant end(GuardLift lift) {
        Instant until = moment(lift.until);
        return lift.backup == null
                ? until
                : Collections.min(List.of(until, backup(lift.backup).end()));
    }

    private static TestedBackup backup(BackupRecord signed) {
        return new TestedBackup(
                Objects.requireNonNullElse(signed.copy, ""), moment(signed.taken), moment(signed.restored));
    }

    private static Lift lift(Signed signed, Instant since) {
        Instant most = since.plus(LONGEST);
        Instant until = moment(signed.until());
        return new Lift(
                signed.address(),
                until.isBefore(most) ? until : most,
                since,
                signed.backup(),
                signed.scope(),
                signed.waiver());
    }

    /** What names no moment is long gone. */
    private static Instant moment(String signed) {
        try {
            return Instant.parse(Objects.requireNonNullElse(signed, ""));
        } catch (DateTimeException e) {
            return Instant.MIN;
        }
    }
}
