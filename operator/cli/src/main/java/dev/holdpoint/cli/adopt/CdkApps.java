package dev.holdpoint.cli.adopt;

import dev.holdpoint.cli.cdk.ExportFolder;
import dev.holdpoint.core.change.RepoPath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Connects CDK apps with their exports. An export belongs to the nearest {@code cdk.json} in or above its folder. */
record CdkApps(RepositoryIndex index, RootDiscovery found) {

    private static final String APP_FILE = "cdk.json";

    /** One note for each app without an export. */
    List<String> notes() {
        Set<String> exported =
                found.roots().stream().flatMap(root -> appOf(root).stream()).collect(Collectors.toSet());
        return index.paths().stream()
                .filter(path -> RepoPaths.name(path).equals(APP_FILE))
                .filter(path -> found.isOwn(RepoPaths.parent(path)) && !exported.contains(RepoPaths.parent(path)))
                .map(
                        path -> path
                                + " is a CDK app, and its folder has no export. Run `cdk synth` and `holdpoint cdk export cdk.out --to deploy` there, commit the result, and run this command again.")
                .toList();
    }

    /** The source of a stack's app, so that one change can contain an edit together with its export. */
    Stream<String> sharedPaths(StackDraft draft) {
        String root = draft.spec.path;
        Optional<String> app = appOf(root);
        if (isExport(root)) {
            draft.notes.add(
                    "This is the export of a CDK app, so it has no state to import. Its first change imports the deployed stacks: `holdpoint propose --reapply --stack "
                            + draft.name + "`.");
        }
        if (!isExport(root) || app.equals(Optional.of(root))) {
            return Stream.empty();
        }
        draft.notes.add("Check that sharedPaths lists the app's source, or an agent's changes leave it out.");
        return app.stream().flatMap(folder -> folder.isEmpty() ? topLevel() : Stream.of(folder));
    }

    /** The repository's root cannot be shared as a whole. Hidden entries, such as CI workflows, are no part of an app. */
    private Stream<String> topLevel() {
        return index.paths().stream()
                .filter(path -> path.matches("[^.].*[/.].+") && found.isOwn(RepoPaths.parent(path)))
                .map(path -> RepoPaths.segments(path).getFirst())
                .distinct()
                .filter(entry -> RepoPath.problem(entry).isEmpty()
                        && found.roots().stream().noneMatch(root -> RepoPath.isWithin(root, entry)));
    }

    private boolean isExport(String root) {
        return index.has(RepoPaths.child(root, ExportFolder.PROVIDER));
    }

    private Optional<String> appOf(String root) {
        return RepoPaths.upwards(root).stream()
                .filter(folder -> isExport(root) && index.has(RepoPaths.child(folder, APP_FILE)))
                .findFirst();
    }
}
