package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.PullRequestName;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.WithdrawalRequest;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.Rejections;
import dev.holdpoint.core.ledger.RevisionChain;
import dev.holdpoint.settings.RosterHistory;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Withdraws a person's rejections of a pull request that has no plan to sign: it is being planned, was refused or has ended. */
record RejectionWithdrawal(TagSigner signer, RejectionReceipt receipt) {
    /**
     * @param given changes or pull requests, as the user named them
     * @return false if the ledger has no rejection of them by this person
     */
    boolean of(List<String> given) {
        if (!signer.remote().has(RefNames.LEDGER)) {
            return false;
        }
        History ledger = signer.remote().ledger();
        List<RevisionChain> chains = given.stream()
                .map(RejectionWithdrawal::chain)
                .filter(chain -> !standing(ledger, chain).isEmpty())
                .toList();
        chains.forEach(chain -> withdraw(ledger, chain));
        return !chains.isEmpty();
    }

    private static RevisionChain chain(String given) {
        return PullRequestName.parse(given)
                .map(pull -> new RevisionChain("", Set.of(), Set.of(pull.number()), Set.of()))
                .orElseGet(() -> new RevisionChain(
                        "", Set.of(ChangeResolver.byName(given).toString()), Set.of(), Set.of()));
    }

    private List<Proven> standing(History ledger, RevisionChain chain) {
        return new Rejections(ledger.proven()).of(signer.person(), chain);
    }

    private void withdraw(History ledger, RevisionChain chain) {
        Proven last = standing(ledger, chain).getLast();
        Roster roster = RosterHistory.at(ledger, ledger.head().hex()).orElseThrow();
        WithdrawalRequest request = new WithdrawalRequest(last.entry().digest());
        String name = request.ref(signer.person());
        // Anyone who may push tags could have taken the name.
        String ref = signer.remote().has(name) ? name + "_" + UUID.randomUUID() : name;
        signer.publish(
                List.of(ref),
                signer.emptyCommit("Withdraw a rejection"),
                request.message(),
                tag -> WithdrawalRequest.signer(tag, roster, Instant.now()).equals(Optional.of(signer.person()))
                        ? Optional.empty()
                        : Optional.of("the key is not " + signer.person() + "'s on the roster, or is too new"));
        if (!standing(receipt.await(ledger, it -> standing(it, chain).isEmpty()), chain)
                .isEmpty()) {
            throw UserError.unavailable(
                    "your withdrawal is pushed, but the attestor has not recorded it yet. It counts once the attestor runs; check that with `holdpoint doctor`");
        }
        signer.remove(ref);
        receipt.terminal().say("Your rejection of " + last.entry().field("Change") + " is withdrawn.");
    }
}
