package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.TreeEntry;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a commit from before a root module's rename as if the folder had its new name, so that the two can be compared. */
public record MovedRoot(String from, String to) {
    /** Whether these files contain the root module or Terragrunt unit of this folder. */
    public static boolean hasRoot(List<TreeEntry> files, String folder) {
        return files.stream()
                .map(TreeEntry::rawPath)
                .filter(path -> RepoPath.isWithin(path, folder))
                .map(path -> FileSelection.moved(path, folder, ""))
                .anyMatch(name -> !name.contains("/")
                        && (ConfigurationFile.isConfiguration(name) || name.equals("terragrunt.hcl")));
    }

    /** Reads the inputs with {@code reader}, from the old folder if the new one has no root module. */
    public StackInputs read(
            Function<String, List<TreeEntry>> repository,
            Function<Function<String, List<TreeEntry>>, StackInputs> reader) {
        if (hasRoot(repository.apply(to), to)) {
            return reader.apply(repository);
        }
        List<TreeEntry> moved = repository.apply(from).stream()
                .filter(it -> RepoPath.isWithin(it.rawPath(), from) && !RepoPath.isSettings(it.rawPath()))
                .map(it -> new TreeEntry(FileSelection.moved(it.rawPath(), from, to), it.mode(), it.content()))
                .toList();
        StackInputs inputs = reader.apply(path -> Stream.concat(
                        repository.apply(path).stream().filter(it -> !RepoPath.isWithin(it.rawPath(), to)),
                        moved.stream()
                                .filter(it ->
                                        RepoPath.isWithin(it.rawPath(), path) || RepoPath.isWithin(path, it.rawPath())))
                .toList());
        return new StackInputs(inputs.tree(), inBoth(inputs.paths()), inBoth(inputs.used()));
    }

    private InputPaths inBoth(InputPaths paths) {
        return paths.and(new InputPaths(
                List.of(new InputPaths.Read(from, file -> paths.contains(FileSelection.moved(file, from, to))))));
    }
}
