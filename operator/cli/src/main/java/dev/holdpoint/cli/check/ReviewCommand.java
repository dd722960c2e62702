package dev.holdpoint.cli.check;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.review.text.CompleteDiff;
import dev.holdpoint.review.text.PlanSummary;
import dev.holdpoint.review.text.PublishedPlan;
import dev.holdpoint.review.text.Review;
import dev.holdpoint.review.text.ReviewModel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code review PLAN.json}: the Markdown that a reviewer would get in the pull request. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Prints the review of a plan, or of two templates, as Markdown. Exit codes are those of check.")
public final class ReviewCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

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
    public Integer call() {
        return UserError.reported(spec, () -> {
            ReviewModel model;
            try {
                model = input.judge(Optional.ofNullable(proposed));
            } catch (PlanOptions.BadInput e) {
                spec.commandLine().getErr().println(e.getMessage());
                return Exit.BAD_INPUT;
            }
            spec.commandLine().getOut().print(text(model));
            spec.commandLine().getOut().flush();
            return CheckCommand.exit(model);
        });
    }

    private String text(ReviewModel model) {
        return switch (output) {
            case text -> Review.of(model);
            case json -> new String(PlanSummary.of(model), StandardCharsets.UTF_8);
            case diff -> new String(CompleteDiff.of(model), StandardCharsets.UTF_8);
            case tfplan ->
                switch (PublishedPlan.of(model.seen(), model.redactor())) {
                    case Parsed.Ok<byte[]>(var file) -> new String(file, StandardCharsets.UTF_8);
                    case Parsed.Bad<byte[]>(var why) ->
                        throw new UserError(Exit.BAD_INPUT, "cannot write " + PublishedPlan.FILE + ": " + why);
                };
        };
    }
}
