package dev.holdpoint.review.text;

import java.util.List;
import java.util.stream.Collectors;

/** The comment on a pull request that adds a root module. */
public final class NewRootNotice {
    public static final String MARKER = "<!-- holdpoint:new-root -->\n";
    public static final String ADDED = MARKER + "The new root module has a stack now.\n";

    private static final int MAX_SHOWN = 10;

    private NewRootNotice() {}

    /** The command contains no text of the pull request's author. It names a commit, because a branch can move after it was read. */
    public static String needsStack(List<String> folders, String repository, String commit) {
        String names = folders.stream()
                        .limit(MAX_SHOWN)
                        .map(folder -> MarkdownText.code(folder.isEmpty() ? "." : folder))
                        .collect(Collectors.joining(", "))
                + (folders.size() > MAX_SHOWN ? " and " + (folders.size() - MAX_SHOWN) + " more" : "");
        return MARKER
                + """
                **New root module without a stack** · %s

                Holdpoint plans only root modules that have a stack. To add it, a person who signs the settings reads this diff, then runs this in the folder that `holdpoint init` wrote:

                ```sh
                holdpoint init .%s --commit %s
                ```

                That command prints the steps that install the stack. Holdpoint then plans this pull request. If it should not manage this module, comment `/holdpoint withdraw` once no other stack has a plan here.
                """.formatted(names, repository.matches("https://[\\w.:/-]+") ? " --repo " + repository : "", commit);
    }
}
