package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The input of the scan rules.
 *
 * @param files the whole tree
 * @param sources the configuration files that an engine loads and that were understood
 * @param policy what the stack allows
 * @param reached the folders of the root module and of the modules that it calls
 * @param modules all folders that have configuration
 */
record Configuration(
        SortedMap<RepoPath, byte[]> files,
        List<ConfigurationFile> sources,
        ScanPolicy policy,
        Set<String> reached,
        Set<String> modules) {

    Configuration(
            SortedMap<RepoPath, byte[]> files,
            List<ConfigurationFile> sources,
            ScanPolicy policy,
            Set<String> reached) {
        this(
                files,
                List.copyOf(sources),
                policy,
                reached,
                files.keySet().stream()
                        .filter(ConfigurationFile::isLoaded)
                        .map(ConfigurationFile::folder)
                        .collect(Collectors.toSet()));
    }

    /** Whether a folder has configuration. */
    boolean isModule(String folder) {
        return modules.contains(folder);
    }

    /** The configuration files that an engine loads, whether they were understood or not. */
    List<RepoPath> loaded() {
        return files.keySet().stream()
                .filter(path -> ConfigurationFile.isLoaded(path) && isBesideModule(path))
                .toList();
    }

    /** Whether a file is directly in a folder that an engine loads. */
    boolean isBesideModule(RepoPath path) {
        return reached.contains(ConfigurationFile.folder(path));
    }
}
