package dev.holdpoint.cli.check;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.review.text.PlanSummary;
import dev.holdpoint.review.text.Review;
import dev.holdpoint.review.text.ReviewModel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code review PLAN.json}: the Markdown that a reviewer would get in the pull request. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Prints the review of a plan as Markdown. Exit codes are those of check.")
public final class ReviewCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private PlanOptions input;

    @Option(
            names = "-o",
            paramLabel = "text|json",
            description = "json: the redacted plan.json that accompanies the review (default: ${DEFAULT-VALUE})")
    private Output output = Output.text;

    private enum Output {
        text,
        json
    }

    PlanOptions input() {
        return input;
    }

    @Override
    public Integer call() {
        ReviewModel model;
        try {
            model = input.judge();
        } catch (PlanOptions.BadInput e) {
            spec.commandLine().getErr().println(e.getMessage());
            return Exit.BAD_INPUT;
        }
        spec.commandLine()
                .getOut()
                .print(
                        switch (output) {
                            case text -> Review.of(model);
                            case json -> new String(PlanSummary.of(model), StandardCharsets.UTF_8);
                        });
        spec.commandLine().getOut().flush();
        return CheckCommand.exit(model);
    }
}
