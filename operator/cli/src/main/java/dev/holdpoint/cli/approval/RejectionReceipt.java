package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.CombinedStatement;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.OrderReleases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells a person whether their rejection counts, by what the ledger says. */
record RejectionReceipt(TagSigner signer, UserTerminal terminal, Duration timeout) {
    private static final Duration POLL = Duration.ofSeconds(1);

    /**
     * The rounds that this person may reject.
     *
     * @throws UserError if there is none
     */
    List<CombinedStatement.Section> allowed(List<CombinedStatement.Section> rounds) {
        Optional<Roster> roster = signer.remote().roster();
        if (roster.isEmpty()) {
            return rounds;
        }
        Person person = roster.get()
                .person(signer.person())
                .orElseThrow(() -> UserError.refused(
                        signer.person() + " is not on the roster, so a rejection would not count; nothing was pushed"));
        List<CombinedStatement.Section> allowed = rounds.stream()
                .filter(round -> signer.remote()
                        .stackOf(round.previewCommit())
                        .map(person::mayVoteOn)
                        .orElse(true))
                .toList();
        if (allowed.isEmpty()) {
            throw UserError.refused(
                    person.name()
                            + " may not approve changes to this stack, so a rejection would not count; ask one of its approvers. Nothing was pushed");
        }
        return allowed;
    }

    /**
     * Waits for the entries of a rejection that was just pushed. One that the attestor has not read by then still counts, because the
     * attestor reads Git anew before it releases an apply or ends a change.
     *
     * @throws UserError if an apply was released first, or the change ended without it
     */
    void confirm(List<CombinedStatement.Section> rounds) {
        List<ApprovalStatement> statements =
                rounds.stream().map(CombinedStatement.Section::statement).toList();
        if (!signer.remote().has(RefNames.LEDGER)) {
            terminal.note(
                    "The repository has no ledger yet, so the rejection is not recorded. Nothing is applied before the attestor has read your tag.");
            return;
        }
        History ledger = await(
                signer.remote().ledger(),
                it -> statements.stream().anyMatch(round -> isReleased(it, round))
                        || statements.stream()
                                .allMatch(round -> isRecorded(it, round)
                                        || it.ended(round.subject().uid())));
        // The attestor also records a rejection that comes after the release.
        List<String> released = statements.stream()
                .filter(it -> isReleased(ledger, it))
                .map(it -> "\n  holdpoint stop " + it.subject().id())
                .toList();
        if (!released.isEmpty()) {
            throw UserError.refused(
                    "your rejection is pushed, but the apply was released before it, and may not stop. To interrupt it, run:"
                            + String.join("", released));
        }
        if (statements.stream().noneMatch(round -> isRecorded(ledger, round))) {
            if (statements.stream()
                    .anyMatch(round -> ledger.ended(round.subject().uid()))) {
                throw UserError.refused(
                        "the change has ended meanwhile, so this rejection does not count. If its pull request has a revision, reject that one");
            }
            terminal.note(
                    "The attestor has not recorded the rejection yet. Nothing is applied before it has read your tag.");
        }
    }

    /** Whether the person's decision on this preview would count. */
    boolean mayDecide(String preview) {
        return signer.remote()
                .stackOf(preview)
                .map(stack -> signer.remote()
                        .roster()
                        .flatMap(roster -> roster.person(signer.person()))
                        .filter(person -> person.mayVoteOn(stack))
                        .isPresent())
                .orElse(true);
    }

    private static boolean isReleased(History ledger, ApprovalStatement round) {
        return OrderReleases.of(ledger, round.subject().uid()).isPresent()
                && !ledger.ended(round.subject().uid());
    }

    private boolean isRecorded(History ledger, ApprovalStatement round) {
        return ledger.recorded(round.subject().uid(), round.round()).rejected().contains(signer.person());
    }

    /** The first ledger that meets the condition, or the last one at the time limit. */
    History await(History first, Predicate<History> done) {
        return new Poller(POLL, timeout).follow(first, any -> signer.remote().ledger(), done);
    }
}
