package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.BaseDifference;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;
import java.util.stream.Stream;

/** Names the applied commits that the base branch no longer has, and the effects that undo them. */
final class CommitLost implements Check {
    static final Rule RULE = new Rule(
            BaseDifference.LOST_RULE,
            Rule.Group.ATTENTION,
            "the base branch lacks an applied commit",
            "ask, high, with `maintenance`; otherwise note, as for an empty plan or a rewrite that undoes nothing",
            "A plan without the commit's edits undoes them.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        BaseDifference base = seen.background().orders().base();
        // After a rewrite, only the plan shows whether the edits of an apply have survived.
        List<BaseDifference.Lost> lost = base.lost().stream()
                .filter(it -> base.rewritten().isEmpty()
                        || !PartlyApplied.undone(seen, it.effects(), false).isEmpty())
                .toList();
        return Stream.concat(
                        base.rewritten().map(CommitLost::rewritten).stream(),
                        lost.isEmpty() ? Stream.empty() : Stream.of(lost(seen, lost)))
                .toList();
    }

    private static Finding rewritten(BaseDifference.Rewritten commit) {
        return RULE.note(Tier.NONE)
                .saw(
                        "the base branch was rewritten: the change last applied, `" + commit.applied() + "`, is now `"
                                + commit.now()
                                + "`. This plan includes any edits that the rewrite made. Earlier commits were not checked for direct pushes.")
                .because("A rewrite can change files without a review.")
                .approvers("Check that the plan applies no placeholder of a purged secret.");
    }

    /** The ledger may lack some of the lost effects, so any effect raises the tier. */
    private static Finding lost(CheckInput seen, List<BaseDifference.Lost> lost) {
        List<String> commits = lost.stream()
                .map(it -> it.commit().matches("0+")
                        ? "(id unknown)"
                        : "`" + it.commit() + "`"
                                + it.change().map(name -> " (" + name + ")").orElse(""))
                .toList();
        List<String> undone = lost.stream()
                .flatMap(it -> PartlyApplied.undone(seen, it.effects(), false).stream())
                .distinct()
                .toList();
        boolean acts = !seen.plan().effective().isEmpty();
        String effects = undone.isEmpty()
                ? " Effects that this change's edits do not explain may undo that work."
                : " These effects undo or overwrite that work: " + FindingPhrases.list(undone) + ".";
        return (acts && seen.terms().maintenance() ? RULE.ask(Tier.HIGH) : RULE.note(Tier.NONE))
                .saw((seen.background().orders().base().rewritten().isPresent()
                                ? "the rewrite may have dropped edits of"
                                : "the base branch was set back or rewritten, and has lost")
                        + " the applied commit" + (lost.size() == 1 ? " " : "s ") + FindingPhrases.first(commits) + "."
                        + (acts ? effects : ""))
                .approvers(
                        "To keep that work, push the commits back from a clone, or repeat their edits in this change.",
                        "Approve only if every effect is intended.");
    }
}
