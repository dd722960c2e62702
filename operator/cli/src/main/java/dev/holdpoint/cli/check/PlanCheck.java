package dev.holdpoint.cli.check;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.plan.EffectCounts;
import dev.holdpoint.review.text.ReviewModel;
import dev.holdpoint.review.text.VerdictJson;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code check -o json} for a caller that must learn nothing from a file that is not a plan. */
public final class PlanCheck {
    private PlanCheck() {}

    public static String json(Path plan) {
        if (!Files.isRegularFile(plan)) {
            throw UserError.badInput("there is no file " + plan);
        }
        try {
            ReviewModel model = new PlanOptions(plan.toAbsolutePath().toString()).judge();
            return VerdictJson.of(
                    model.verdict(),
                    model.quorum(),
                    EffectCounts.of(model.seen().predicted()));
        } catch (UserError e) {
            // A parser's message could quote the file.
            throw UserError.badInput(
                    plan + " is not a readable plan in JSON. Write one with `terraform show -json tfplan > plan.json`"
                            + " (or tofu); `holdpoint check " + ShellWord.of(plan)
                            + "` says what is wrong with this one.");
        }
    }
}
