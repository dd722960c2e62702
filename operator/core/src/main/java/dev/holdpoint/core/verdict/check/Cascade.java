package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.ArrayList;
import java.util.List;

/** Names the one edit that causes many replacements. */
final class Cascade implements Check {
    static final Rule RULE = new Rule(
            "cascade",
            Rule.Group.ATTENTION,
            "an edit replaces one resource, and two or more others are replaced because its new values are not"
                    + " known yet",
            "note, with the attribute that causes it",
            "The other replacements follow from this one edit, so the edit is what to decide on.");

    private static final int MANY = 2;

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<PlannedAction> causes = new ArrayList<>();
        List<String> followers = new ArrayList<>();
        for (PlannedAction action : seen.plan().effective()) {
            if (action.effect().isReplace() && !action.replacePaths().isEmpty()) {
                boolean follows = action.replacePaths().stream()
                        .flatMap(path -> action.after().at(path).stream())
                        .anyMatch(Value.Unknown.class::isInstance);
                if (follows) {
                    followers.add(action.address());
                } else {
                    causes.add(action);
                }
            }
        }
        if (causes.size() != 1 || followers.size() < MANY) {
            return List.of();
        }
        PlannedAction cause = causes.getFirst();
        return List.of(
                RULE.note(Tier.NONE)
                        .at(cause)
                        .saw("changing " + FindingPhrases.quotedList(cause.replacePaths())
                                + " replaces it, which also replaces " + FindingPhrases.list(followers) + ".")
                        .requester(
                                "Consider creating a new resource beside the old one, moving its dependents one by one, and deleting the old one last."));
    }
}
