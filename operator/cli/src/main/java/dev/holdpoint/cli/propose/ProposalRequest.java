package dev.holdpoint.cli.propose;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.change.PlanScope;
import java.nio.file.Path;
import java.util.List;

/**
 * The options of {@code propose}. Title, reason, stack and base may be null.
 *
 * @param expected each as {@code EFFECT[:TYPE]=COUNT}
 * @param separate whether the change last proposed from this branch stays open
 * @param draft whether to ask for a draft; the revision of a draft is one in any case
 */
public record ProposalRequest(
        Path folder,
        String title,
        String reason,
        String stack,
        List<String> expected,
        List<String> replace,
        PlanScope scope,
        boolean reapply,
        String base,
        boolean separate,
        boolean scan,
        boolean draft) {
    /** Combines the options of a repair, and refuses those that no plan can have. */
    public static PlanScope scopeOf(List<String> targets, boolean refreshOnly, boolean noRefresh) {
        if (refreshOnly && noRefresh) {
            throw UserError.badInput("a plan cannot both only refresh and skip the refresh; leave one option out");
        }
        PlanScope scope = new PlanScope(
                targets,
                refreshOnly ? PlanScope.Refresh.ONLY : noRefresh ? PlanScope.Refresh.SKIP : PlanScope.Refresh.NORMAL);
        scope.findings().stream().findFirst().ifPresent(wrong -> {
            throw UserError.badInput(wrong.path() + " " + wrong.saw() + " " + wrong.remedy());
        });
        return scope;
    }
}
