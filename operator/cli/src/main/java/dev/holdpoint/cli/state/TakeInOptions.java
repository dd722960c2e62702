package dev.holdpoint.cli.state;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options of {@code state restore} that take an outside state in. */
final class TakeInOptions {
    @Option(
            names = "--from-backend",
            description =
                    "take in the state object at the stack's spec.backend, read with your AWS login or --aws-profile")
    boolean fromBackend;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "take in the output of `terraform state pull`, from any backend; - for standard input")
    String file;

    @Option(
            names = "--discard",
            description =
                    "keep the cluster's state, and let Holdpoint overwrite the backend's object, even a missing or damaged one")
    boolean discard;

    @Option(
            names = "--pull-request",
            paramLabel = "NUMBER|URL",
            description =
                    "for a take-in, the pull request with the edits that were applied outside; only it may apply until it merges")
    private String pullRequest;

    @Option(
            names = "--skip-plan",
            description = "for a take-in whose state the base branch cannot plan; raises the tier to critical")
    boolean skipPlan;

    boolean isGiven() {
        return fromBackend || file != null || discard;
    }

    void check() {
        if (file != null && (fromBackend || discard)) {
            throw UserError.badInput(
                    discard
                            ? "--discard keeps the cluster's state, so it takes no --file"
                            : "give --from-backend or --file, not both");
        }
        if ((pullRequest().isPresent() || skipPlan) && !isGiven()) {
            throw UserError.badInput("--pull-request and --skip-plan need --from-backend, --file or --discard");
        }
    }

    /** Says beforehand that nothing will be held, and lets a person at a terminal still name the pull request. */
    void askForPullRequest(UserTerminal terminal) {
        if (pullRequest == null && !discard) {
            terminal.say(
                    "No pull request is named. Unless the base branch has the edits that were applied outside Holdpoint,"
                            + " the next apply may undo them.");
            pullRequest = terminal.prompt("Pull request with those edits, or Enter for none: ")
                    .filter(it -> !it.isBlank())
                    .orElse(null);
            check();
        }
    }

    Optional<Long> pullRequest() {
        return Optional.ofNullable(pullRequest).map(text -> {
            Matcher number = Pattern.compile(
                            "(?:[#!]?|https?://\\S+/(?:pulls?|merge_requests)/)([1-9][0-9]{0,15})(?:[/#?]\\S*)?")
                    .matcher(text.strip());
            if (text.equals("NUMBER")) {
                throw UserError.badInputLine(
                        "replace NUMBER with the pull request that has the edits that were applied outside"
                                + " Holdpoint. If the base branch has them already, leave --pull-request out");
            }
            if (!number.matches()) {
                throw UserError.badInputLine(
                        "--pull-request takes the number or the URL of a pull request, such as 12, and not '" + text
                                + "'");
            }
            return Long.valueOf(number.group(1));
        });
    }
}
