package dev.holdpoint.cli.check;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.plan.EffectCounts;
import dev.holdpoint.review.RuleBook;
import dev.holdpoint.review.text.ReviewModel;
import dev.holdpoint.review.text.SarifJson;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.review.text.VerdictJson;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code check PLAN.json}: the verdict, by the same pure code as the operator's. */
@Command(
        description = {
            "Checks a plan without a cluster.",
            "Exit 0: no approval needed; 3: approval required; 4: refused; 2: bad input."
        })
public final class CheckCommand extends CliCommand {
    /** How results are printed. */
    enum Output {
        text,
        json,
        sarif
    }

    @Mixin
    private PlanOptions input = new PlanOptions();

    @Option(
            names = "-o",
            paramLabel = "text|json|sarif",
            description = "format of the result (default: ${DEFAULT-VALUE})")
    private Output output = Output.text;

    @Option(names = "--explain", paramLabel = "RULE", description = "explain a rule instead of checking a plan")
    private String explain;

    /**
     * {@code check PLAN.json} and not a word more, as pipelines say it: the parser of options takes longer than the verdict. Any
     * other words go through the parser.
     */
    public static Optional<CheckCommand> literally(String... args) {
        if (args.length != 2 || !args[0].equals("check") || (args[1].startsWith("-") && !args[1].equals("-"))) {
            return Optional.empty();
        }
        CheckCommand command = new CheckCommand();
        command.input = new PlanOptions(args[1]);
        return Optional.of(command);
    }

    @Override
    protected int run() {
        if (explain != null) {
            return explained();
        }
        ReviewModel model = input.judge();
        String text = switch (output) {
            case text -> new VerdictText(colour()).of(model);
            case json ->
                VerdictJson.of(
                        model.verdict(),
                        model.quorum(),
                        EffectCounts.of(model.seen().predicted()));
            case sarif -> SarifJson.of(model.verdict(), input.place(), version());
        };
        if (output != Output.text) {
            // These formats have no field for notes, and a guard that matches nothing must not go unseen.
            model.unmatchedGuards().forEach(note -> terminal.note("Note: " + Sentences.visible(note) + "."));
        }
        terminal.data(text);
        return VerdictText.exit(model);
    }

    /**
     * Where no terminal is, nobody needs the classes that know about colours; they cost a tenth of the whole run. Java 22 to 24
     * always have a console, and there these classes find out as before.
     */
    private boolean colour() {
        return terminal.isInteractive() && Ansi.AUTO.enabled();
    }

    private int explained() {
        terminal.print(RuleBook.page(explain)
                .orElseThrow(() -> UserError.badInput(
                        "no rule is called '" + explain + "'; these are: " + String.join(", ", RuleBook.names()))));
        return Exit.DONE;
    }

    private static String version() {
        return Optional.ofNullable(CheckCommand.class.getPackage().getImplementationVersion())
                .orElse("0");
    }
}
