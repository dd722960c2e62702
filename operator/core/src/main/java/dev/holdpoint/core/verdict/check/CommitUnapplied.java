package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.List;

/** Names the commits of the base branch that a plan applies besides the change's own edits. */
final class CommitUnapplied implements Check {
    static final Rule RULE = new Rule(
            "commit-unapplied",
            Rule.Group.ATTENTION,
            "the plan includes unapplied commits, without `BaseBranch`",
            "note",
            "The change's diff does not show their edits.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<String> commits = seen.background().orders().base().unapplied().stream()
                .map(it -> "`" + it.commit() + "` by `" + it.author() + "`")
                .toList();
        return commits.isEmpty()
                ? List.of()
                : List.of(RULE.note(Tier.NONE)
                        .saw(
                                "this plan also includes commits of the base branch that were never applied to this stack: "
                                        + FindingPhrases.first(commits) + ".")
                        .approvers("Read each commit with `git show`."));
    }
}
