package dev.holdpoint.cli.report;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.StackEntries;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.ChangeSummary;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.review.text.Sentences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes a report. A change counts in the period in which it ended, and a refusal in that in which it was recorded. */
final class LedgerFigures {
    private final ReportPeriod period;
    private final Optional<String> stack;

    /** Whether each stack observes, as of the entry that is being read. */
    private final Map<String, Boolean> observing = new TreeMap<>();

    private final Map<String, List<Proven>> open = new HashMap<>();
    private final List<FinishedChange> finished = new ArrayList<>();
    private final Map<Subject, PeriodReport.Refusal> refusals = new LinkedHashMap<>();

    /** A stack, or a change's UID, in one mode. */
    private record Subject(String name, boolean observed) {}

    private LedgerFigures(ReportPeriod period, Optional<String> stack) {
        this.period = period;
        this.stack = stack;
    }

    /** @param history with all entries, also those before a checkpoint */
    static PeriodReport of(History history, ReportPeriod period, Optional<String> stack) {
        LedgerFigures figures = new LedgerFigures(period, stack);
        history.proven().forEach(figures::read);
        if (stack.isPresent() && !figures.observing.containsKey(stack.get())) {
            throw UserError.badInput("the ledger has no stack " + Sentences.visible(stack.get()) + "; it has: "
                    + String.join(", ", figures.observing.keySet()));
        }
        return figures.report();
    }

    private void read(Proven proven) {
        StackEntries.of(proven)
                .ifPresent(it -> observing.put(it.name(), it.spec().observes()));
        proven.changeUid()
                .ifPresent(uid ->
                        open.computeIfAbsent(uid, any -> new ArrayList<>()).add(proven));
        boolean inPeriod = period.contains(proven.entry().time());
        if (proven.fact() instanceof ChangeRefused refused && inPeriod && isWanted(Optional.of(refused.stack()))) {
            refused(proven, refused);
        } else if (proven.fact() instanceof ChangeEnded end) {
            FinishedChange change =
                    new FinishedChange(end, open.remove(end.subject().uid()));
            if (inPeriod && isWanted(change.stack())) {
                finished.add(change);
            }
        }
    }

    private boolean isWanted(Optional<String> name) {
        return stack.isEmpty() || stack.equals(name);
    }

    /** A change that is refused in several rounds is listed once, with all their rules. */
    private void refused(Proven proven, ChangeRefused refused) {
        Subject key = new Subject(refused.subject().uid(), observing.getOrDefault(refused.stack(), false));
        List<String> rules = Stream.concat(
                        Stream.ofNullable(refusals.remove(key)).flatMap(earlier -> earlier.rules().stream()),
                        refused.rules().stream())
                .distinct()
                .sorted()
                .toList();
        refusals.put(
                key,
                new PeriodReport.Refusal(
                        proven.entry().time().toString(),
                        refused.subject().change(),
                        refused.stack(),
                        key.observed(),
                        rules));
    }

    private PeriodReport report() {
        List<FinishedChange> last = finished.stream()
                .filter(it -> it.end().end() != ChangeEnded.End.SUPERSEDED)
                .toList();
        Map<Subject, List<FinishedChange>> byStack = last.stream()
                .filter(it -> it.stack().isPresent())
                .collect(Collectors.groupingBy(
                        it -> new Subject(it.stack().orElseThrow(), it.observed()),
                        () -> new TreeMap<>(Comparator.comparing(Subject::name).thenComparing(it -> !it.observed())),
                        Collectors.toList()));
        return new PeriodReport(
                PeriodReport.FORMAT,
                period.since().toString(),
                period.until().toString(),
                byStack.entrySet().stream()
                        .map(it -> counts(it.getKey(), it.getValue()))
                        .toList(),
                finished.size() - last.size(),
                count(last, it -> it.stack().isEmpty()),
                List.copyOf(refusals.values()),
                permissions(),
                approvals());
    }

    private static PeriodReport.StackCounts counts(Subject stack, List<FinishedChange> changes) {
        Map<String, Integer> tiers = new LinkedHashMap<>();
        for (Tier tier : Tier.values()) {
            tiers.put(
                    Sentences.word(tier.name()),
                    count(changes, it -> !it.refused() && it.tier().equals(Optional.of(tier))));
        }
        return new PeriodReport.StackCounts(
                stack.name(),
                stack.observed(),
                changes.size(),
                tiers,
                count(changes, FinishedChange::refused),
                count(changes, it -> !it.refused() && it.tier().isEmpty()),
                count(changes, it -> it.end().end() == ChangeEnded.End.APPLIED),
                count(changes, it -> it.end().end() == ChangeEnded.End.FAILED));
    }

    private PeriodReport.Permissions permissions() {
        List<ChangeSummary.Permission> asked = finished.stream()
                .flatMap(it -> it.end().summary().flatMap(ChangeSummary::permission).stream())
                .toList();
        List<Duration> waits = asked.stream()
                .flatMap(it -> it.allowed().map(allowed -> Duration.between(it.asked(), allowed)).stream())
                .toList();
        return new PeriodReport.Permissions(
                asked.size(), waits.size(), PeriodReport.Waits.of(waits).orElse(null));
    }

    private PeriodReport.Approvals approvals() {
        List<PlanApproved> approved =
                finished.stream().flatMap(it -> it.approval().stream()).toList();
        int automatic = count(approved, it -> it.ballot().approvers().isEmpty());
        Map<String, PeriodReport.Waits> byTier = new LinkedHashMap<>();
        for (Tier tier : Tier.values()) {
            waits(it -> it.template().tier() == tier)
                    .ifPresent(waits -> byTier.put(Sentences.word(tier.name()), waits));
        }
        return new PeriodReport.Approvals(
                approved.size() - automatic, automatic, waits(any -> true).orElse(null), byTier);
    }

    private Optional<PeriodReport.Waits> waits(Predicate<PlanApproved> selected) {
        return PeriodReport.Waits.of(finished.stream()
                .filter(it -> it.approval().filter(selected).isPresent())
                .flatMap(it -> it.timeToApproval().stream())
                .toList());
    }

    private static <T> int count(List<T> all, Predicate<T> selected) {
        return (int) all.stream().filter(selected).count();
    }
}
