package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Carryover;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Recorded;
import dev.holdpoint.core.approval.RoundBasis;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The conditions for keeping approvals that the ledger alone decides. The attestor, the apply pod and the replay share them. */
public record KeepRules(History history, VoteContext earlier, VoteContext current) {
    /** The carryover, or a clause that says why there is none. */
    public Parsed<Carryover> carryover() {
        return Carryover.between(earlier, current)
                .then(carryover -> rejection()
                        .or(this::unappliedMove)
                        .<Parsed<Carryover>>map(Parsed.Bad::new)
                        .orElseGet(() -> new Parsed.Ok<>(carryover)));
    }

    /** The earlier round's recorded votes, with the rejections and withdrawals of every round up to the current one. */
    public Recorded recorded() {
        String uid = current.template().subject().uid();
        Set<String> rejected = new HashSet<>();
        Set<String> withdrawn = new HashSet<>();
        for (VoteContext poll : history.polls(uid)) {
            int round = poll.template().round();
            if (round >= earlier.template().round()
                    && round <= current.template().round()) {
                rejected.addAll(history.recorded(uid, round).rejected());
                withdrawn.addAll(history.recorded(uid, round).withdrawn());
            }
        }
        Recorded own = history.recorded(uid, earlier.template().round());
        return new Recorded(own.votes(), rejected, withdrawn, own.replaced());
    }

    private Optional<String> rejection() {
        return recorded().rejected().stream().sorted().findFirst().map(person -> person + " rejected the change");
    }

    /** Each apply between the two plans must start from the state and the inputs that the one before it left. */
    private Optional<String> unappliedMove() {
        ApprovalStatement.State state = earlier.template().state();
        Optional<Sha256> tree = earlier.basis().map(RoundBasis::baseTree);
        for (ChangeEnded end : appliesBetween()) {
            PlanApproved applied =
                    history.approval(end.order().orElseThrow().place()).orElseThrow();
            if (!applied.template().state().equals(state)) {
                return moved("state");
            }
            if (applied.basis().isEmpty()
                    || !applied.basis().map(RoundBasis::baseTree).equals(tree)) {
                return moved("inputs");
            }
            tree = applied.basis().map(RoundBasis::tree);
            state = end.state()
                    .<ApprovalStatement.State>map(it -> new ApprovalStatement.State.At(it.lineage(), it.serialAfter()))
                    .orElse(state);
        }
        if (!state.equals(current.template().state())) {
            return moved("state");
        }
        return tree.equals(current.basis().map(RoundBasis::baseTree)) ? Optional.empty() : moved("inputs");
    }

    private static Optional<String> moved(String what) {
        return Optional.of("something other than an applied change of this stack changed its " + what);
    }

    private List<ChangeEnded> appliesBetween() {
        List<Proven> all = history.proven();
        int from =
                Proven.upTo(all, earlier.template().pins().ledger()).orElse(all).size();
        int to = Proven.upTo(all, current.template().pins().ledger())
                .filter(it -> it.size() >= from)
                .orElse(all)
                .size();
        return all.subList(from, to).stream()
                .flatMap(it -> it.fact() instanceof ChangeEnded end ? Stream.of(end) : Stream.empty())
                .filter(end -> history.isFullApply(end)
                        && end.order()
                                .filter(it -> it.place().stack().equals(current.stack()))
                                .isPresent())
                .toList();
    }
}
