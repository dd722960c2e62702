package dev.holdpoint.cli.show;

import dev.holdpoint.cli.PullRequestName;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.review.derive.PreviewOrigin;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Looks at the remote for the current preview of a change.
 *
 * @param given the change or its pull request, as the user named it
 * @param stack if present, the preview must be of this stack
 * @param commit if present, the preview must be the plan of this commit
 */
record PreviewSearch(ChangeRemote remote, String given, Optional<String> stack, Optional<String> commit) {
    static final String REVIEW = "REVIEW.md";

    sealed interface Outcome {}

    record Found(ChangeId change, String head) implements Outcome {}

    record NotYet(String why) implements Outcome {}

    Outcome look() {
        List<ChangeId> changes = new ChangeResolver(remote.local(), remote.name(), note -> {}).allSoFar(given);
        // The stacks' branches appear one by one, and a check must not pass on the first alone.
        if (stack.isEmpty()
                && PullRequestName.parse(given).isPresent()
                && (changes.size() > 1 || changes.stream().anyMatch(ChangeResolver::isOneOfSeveral))) {
            throw UserError.badInput("this pull request has a plan for each of its stacks; choose one with --stack");
        }
        for (ChangeId change : changes) {
            Optional<Found> found = remote.fetch(RefNames.branch(change))
                    .map(head -> new Found(change, head))
                    .filter(it -> file(it, REVIEW).isPresent());
            Optional<PreviewOrigin> origin =
                    found.flatMap(it -> PreviewOrigin.read(remote.git().bytes("cat-file", "commit", it.head())));
            if (found.isPresent() && (stack.isEmpty() || stack.equals(origin.map(PreviewOrigin::stack)))) {
                return commit.isEmpty()
                                || origin.filter(it -> new PlannedCommits(remote).matches(it, commit.get()))
                                        .isPresent()
                        ? found.get()
                        : new NotYet("the plan of " + change + " is for "
                                + origin.map(it -> "commit " + it.source()).orElse("an unknown commit") + ", not for "
                                + commit.get());
            }
        }
        return new NotYet(remote.name() + " has no plan"
                + stack.map(name -> " of the stack " + name).orElse("") + " for " + given
                + ". The change is not planned yet, waits for permission, has ended, or does not exist");
    }

    Optional<String> file(Found preview, String name) {
        try {
            return remote.local()
                    .file(preview.head(), preview.change().folder() + name)
                    .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
        } catch (Clone.Odd e) {
            throw UserError.badInput("cannot read " + e.file() + ": " + e.getMessage());
        }
    }
}
