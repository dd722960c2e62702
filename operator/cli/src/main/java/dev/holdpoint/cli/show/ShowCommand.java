package dev.holdpoint.cli.show;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.text.CompleteDiff;
import dev.holdpoint.review.text.PublishedPlan;
import dev.holdpoint.review.text.Review;
import dev.holdpoint.review.text.Sentences;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code show CHANGE}: prints a file of a change's current preview. It needs no access to the cluster. */
@Command(
        description =
                "Prints the review of an open change from a clone, or its plan as redacted JSON for other tools."
                        + " Exit 0: printed; 5: there is no plan yet, or none for the commit; 6: the plan JSON is not published.")
public final class ShowCommand extends CliCommand {
    private static final Duration POLL = Duration.ofSeconds(10);

    private final Poller.Time time;

    @Parameters(paramLabel = "CHANGE", description = ChangeResolver.CHANGE)
    private String change;

    @Option(
            names = "--plan-json",
            description = "print the plan in the engine's JSON format; the stack must set publishPlanJson")
    private boolean planJson;

    @Option(names = "--diff", description = "print only the diff, with all that the review omits for lack of room")
    private boolean diff;

    @Option(names = "--stack", paramLabel = "NAME", description = "the stack, if the pull request edits several")
    private String stack;

    @Option(
            names = "--commit",
            paramLabel = "REV",
            description = "accept only the plan of this commit (default with --plan-json or --wait: HEAD)")
    private String commit;

    @Option(names = "--wait", description = "wait until the plan is published")
    private boolean wait;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "how long --wait waits (default: ${DEFAULT-VALUE})")
    private long timeout = 1800;

    @Option(
            names = "--clone",
            paramLabel = "DIR",
            description = "your clone of the repository (default: the current folder)")
    private Path clone = Path.of(".");

    @Option(names = "--remote", paramLabel = "NAME", description = "the clone's remote (default: ${DEFAULT-VALUE})")
    private String remote = "origin";

    public ShowCommand() {
        this(Poller.Time.SYSTEM);
    }

    ShowCommand(Poller.Time time) {
        this.time = time;
    }

    @Override
    protected int run() {
        if (planJson && diff) {
            throw UserError.badInput("give either --plan-json or --diff");
        }
        Clone local = new Clone(clone);
        if (!local.git().succeeds("remote", "get-url", "--", remote)) {
            throw UserError.badInput(
                    clone + " is not a Git clone with the remote " + remote + "; see --clone and --remote");
        }
        PreviewSearch search =
                new PreviewSearch(new ChangeRemote(local, remote), change, Optional.ofNullable(stack), commit(local));
        terminal.data(text(search, await(search)));
        return Exit.DONE;
    }

    private Optional<String> commit(Clone local) {
        return Optional.ofNullable(commit == null && (planJson || wait) ? "HEAD" : commit)
                .map(name ->
                        local.commit(name).orElseThrow(() -> UserError.badInput("this clone has no commit " + name)));
    }

    private PreviewSearch.Found await(PreviewSearch search) {
        String said = "";
        Poller poller = new Poller(POLL, Duration.ofSeconds(wait ? timeout : 0), time);
        while (true) {
            switch (said.isEmpty() ? search.look() : lookAgain(search)) {
                case PreviewSearch.Found found -> {
                    return found;
                }
                case PreviewSearch.NotYet(var why) -> {
                    if (poller.isOver()) {
                        throw UserError.unavailable(why);
                    }
                    if (!why.equals(said)) {
                        terminal.note("Waiting: " + why + ".");
                    }
                    said = why;
                    poller.again();
                }
            }
        }
    }

    /** A remote that has answered once may fail for a moment during a long wait. */
    private static PreviewSearch.Outcome lookAgain(PreviewSearch search) {
        try {
            return search.look();
        } catch (Unavailable e) {
            return new PreviewSearch.NotYet(Sentences.visible(e.getMessage()));
        }
    }

    private String text(PreviewSearch search, PreviewSearch.Found preview) {
        if (planJson) {
            return search.file(preview, PublishedPlan.FILE)
                    .orElseThrow(
                            () -> UserError.stalled(
                                    preview.change() + " has no " + PublishedPlan.FILE
                                            + ". Its stack must set `publishPlanJson: true`; if it does, the review's notes say why the file is missing"));
        }
        String review = search.file(preview, PreviewSearch.REVIEW).orElseThrow();
        // Only a review that is shortened has the file.
        String text = diff ? search.file(preview, CompleteDiff.FILE).orElseGet(() -> Review.diffIn(review)) : review;
        return text.lines().map(line -> Sentences.visible(line) + "\n").collect(Collectors.joining());
    }
}
