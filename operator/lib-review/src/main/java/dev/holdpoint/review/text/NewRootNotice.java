package dev.holdpoint.review.text;

import dev.holdpoint.api.RepositorySpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The comment on a pull request that adds, renames or deletes a root module. */
public final class NewRootNotice {
    public static final String MARKER = "<!-- holdpoint:new-root -->\n";
    public static final String ADDED = MARKER + "The new root module has a stack now.\n";
    public static final String RESOLVED =
            MARKER + "The stacks' settings now match the root modules of this pull request.\n";

    private static final int MAX_SHOWN = 10;

    private NewRootNotice() {}

    /** The command contains no text of the pull request's author. It names a commit, because a branch can move after it was read. */
    public static String needsStack(List<String> folders, RepositorySpec repository, String commit) {
        String names = folders.stream()
                        .limit(MAX_SHOWN)
                        .map(folder -> MarkdownText.code(folder.isEmpty() ? "." : folder))
                        .collect(Collectors.joining(", "))
                + (folders.size() > MAX_SHOWN ? " and " + (folders.size() - MAX_SHOWN) + " more" : "");
        String steps = repository.settingsPath == null
                ? "a person who signs the settings reads this diff, then runs this in the folder that `holdpoint init` wrote, and follows its steps:\n\n"
                        + MarkdownText.command("holdpoint init ."
                                + (repository.url.matches("https://[\\w.:/-]+") ? " --repo " + repository.url : "")
                                + " --commit " + commit)
                : "run this in a clone. It opens a pull request for the settings signers:\n\n"
                        + MarkdownText.command("holdpoint stack add --commit " + commit);
        return MARKER + "**New root module without a stack** · " + names
                + "\n\nHoldpoint plans only root modules that have a stack. To add it, " + steps
                + "\nHoldpoint then plans this pull request. If it should not manage this module, comment `/holdpoint withdraw` once no other stack has a plan here.\n";
    }

    /** By stack, the new folder of each root module that is renamed, or nothing for one that is deleted. */
    public static String removed(SortedMap<String, Optional<String>> roots) {
        return MARKER
                + roots.entrySet().stream()
                        .limit(MAX_SHOWN)
                        .map(it -> it.getValue()
                                .map(to -> renamed(it.getKey(), to))
                                .orElseGet(() -> deleted(it.getKey())))
                        .collect(Collectors.joining("\n"));
    }

    private static String renamed(String stack, String to) {
        return "**The root module of " + MarkdownText.code(stack) + " is renamed** to "
                + MarkdownText.code(to.isEmpty() ? "." : to)
                + "\n\nThe stack can move with it, and keeps its state and guards. Holdpoint plans this pull request once the settings signers have signed this:\n\n"
                + MarkdownText.command(
                        "holdpoint stack move " + stack + " " + (to.matches("\\w[-\\w./]{0,200}") ? to : "FOLDER"));
    }

    private static String deleted(String stack) {
        return "**The root module of " + MarkdownText.code(stack)
                + " is deleted**\n\nThis destroys nothing. To destroy its resources, first remove them in a pull request that keeps the folder and its providers."
                + " To manage them elsewhere, export the state with `holdpoint state pull " + stack
                + "`. Then retire the stack, after which this pull request can be merged:\n\n"
                + MarkdownText.command("holdpoint stack retire " + stack);
    }
}
