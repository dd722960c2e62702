package dev.holdpoint.cli.check;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.review.text.CompleteDiff;
import dev.holdpoint.review.text.PlanSummary;
import dev.holdpoint.review.text.PublishedPlan;
import dev.holdpoint.review.text.Review;
import dev.holdpoint.review.text.ReviewModel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code review PLAN.json}: the Markdown that a reviewer would get in the pull request. */
@Command(description = "Prints the review of a plan, or of two templates, as Markdown. Exit codes are those of check.")
public final class ReviewCommand extends CliCommand {
    @Mixin
    private PlanOptions input;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NEW",
            description = "a CloudFormation template or cdk.out folder; the first argument is then the deployed one")
    private Path proposed;

    @Option(
            names = "-o",
            paramLabel = "text|json|diff|tfplan",
            description =
                    "json: the redacted plan.json that accompanies the review; diff: the complete diff, however long; tfplan: the redacted plan in the engine's format (default: ${DEFAULT-VALUE})")
    private Output output = Output.text;

    private enum Output {
        text,
        json,
        diff,
        tfplan
    }

    PlanOptions input() {
        return input;
    }

    @Override
    protected int run() {
        ReviewModel model = input.judge(Optional.ofNullable(proposed));
        terminal.data(text(model));
        return VerdictText.exit(model);
    }

    private String text(ReviewModel model) {
        return switch (output) {
            case text -> Review.of(model);
            case json -> new String(PlanSummary.of(model), StandardCharsets.UTF_8);
            case diff -> new String(CompleteDiff.of(model), StandardCharsets.UTF_8);
            case tfplan ->
                new String(
                        PublishedPlan.of(model.seen(), model.redactor())
                                .orThrow(why -> UserError.badInput("cannot write " + PublishedPlan.FILE + ": " + why)),
                        StandardCharsets.UTF_8);
        };
    }
}
