package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.evidence.Case;
import dev.holdpoint.core.verdict.evidence.Liens;
import dev.holdpoint.core.verdict.evidence.Lowered;
import dev.holdpoint.core.verdict.evidence.Weighed;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A guard is a promise that people signed; a change cannot break it, whatever it says. */
final class Guarded implements Check {
    static final Rule RULE = new Rule(
            "guarded",
            "a thing under a DeletionGuard is deleted, replaced, forgotten, moved, imported over, or loses a protection, or a column or volume by an update",
            "refuse; ask, critical, when people lifted the guard for exactly this address before the change was opened",
            "People signed that this thing stays; lifting a guard and destroying are never one change.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        List<Finding> found = new ArrayList<>();
        Liens liens = new Liens(seen);
        for (Weighed one : seen.weighed()) {
            harm(one)
                    .flatMap(harm -> lien(one, liens).map(lien -> finding(one, harm, lien)))
                    .ifPresent(found::add);
        }
        for (PlannedAction drifted : seen.plan().drift()) {
            if (drifted.managed() && drifted.effect() == Effect.DELETE) {
                liens.on(drifted).ifPresent(lien -> found.add(lost(drifted, lien)));
            }
        }
        return found;
    }

    /** Of the guard here and the one that holds the same thing elsewhere, the stricter. */
    private static Optional<Liens.Lien> lien(Weighed one, Liens liens) {
        Stream<Liens.Lien> elsewhere =
                harmToTheThing(one).stream().flatMap(harm -> liens.elsewhere(one.action()).stream());
        return Stream.concat(liens.on(one.action()).stream(), elsewhere).min(Liens.STRICTEST);
    }

    private static Finding finding(Weighed one, String harm, Liens.Lien lien) {
        String address = one.action().address();
        boolean here = lien.address().equals(one.action().previousAddress().orElse(address));
        String as = here
                ? ""
                : ", which covers " + lien.address() + ": " + (lien.sure() ? "it is" : "it may be") + " the same thing";
        String saw = "it would " + harm + "; the guard '" + lien.guard().name() + "' "
                + (here ? "covers it" : "holds it too" + as) + ".";
        if (lien.lifted().isPresent()) {
            return RULE.ask(Tier.CRITICAL)
                    .at(one.action())
                    .saw(saw + " People lifted it for " + lien.address() + " on "
                            + LocalDate.ofInstant(lien.lifted().get().since(), ZoneOffset.UTC)
                            + ", before this change was opened.")
                    .approvers("Check that what stands there is still the thing that was meant, and that nothing else"
                            + " uses it.");
        }
        if (!lien.sure()) {
            return RULE.ask(Tier.CRITICAL)
                    .at(one.action())
                    .saw(saw + " Both have the same id; neither says in which account or region.")
                    .approvers("Compare the two things: if they are one, reject this change.");
        }
        return RULE.refuse(Tier.CRITICAL)
                .at(one.action())
                .saw(saw)
                .requester(
                        "Change the configuration so that this thing stays as it is: take the edit back, or make"
                                + " the new thing beside it under another address.",
                        "If it really must go, ask the platform team to lift the guard for " + lien.address()
                                + " (`spec.lifts`). Then open a new change: a lift counts for none that was there before.");
    }

    /** Another account or region looks like this, and so does a loss that happened outside: people can tell. */
    private static Finding lost(PlannedAction drifted, Liens.Lien lien) {
        return RULE.ask(Tier.CRITICAL)
                .at(drifted)
                .saw(
                        "the engine looked for it and did not find it; after an apply no state knows it any more. The guard '"
                                + lien.guard().name() + "' covers it.")
                .approvers(
                        "Look whether it still exists. If it does, this plan looks for it in another account, region or"
                                + " cluster: reject it.",
                        "If it is gone, find out who deleted it before you approve.");
    }

    private static Optional<String> harm(Weighed one) {
        if (one.action().effect() == Effect.FORGET) {
            return Optional.of("forget it");
        }
        return harmToTheThing(one)
                .or(() -> one.action().moves() ? Optional.of("move it to another address") : Optional.empty());
    }

    /** What would be felt by whoever uses the thing, under whatever address it is done. */
    private static Optional<String> harmToTheThing(Weighed one) {
        PlannedAction action = one.action();
        if (action.effect() == Effect.DEPOSED_DELETE) {
            return Optional.of("delete a deposed copy of it");
        }
        if (action.effect().isLoss() && action.effect() != Effect.FORGET && (!one.renewed() || one.renamed())) {
            return Optional.of(action.effect().word() + " it");
        }
        if (action.importing()) {
            return Optional.of("import it");
        }
        List<Lowered> lowered = Lowered.in(one);
        if (lowered.stream().anyMatch(Lowered::ofContents)) {
            return Optional.of("delete some of what it holds");
        }
        return lowered.isEmpty() ? Optional.empty() : Optional.of("lower a protection of it");
    }
}
