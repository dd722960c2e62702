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
 * @param sources the configuration files in it that were understood, by path
 * @param policy what the stack allows
 * @param folders those that hold configuration
 */
record Configuration(
        SortedMap<RepoPath, byte[]> files, List<ConfigurationFile> sources, ScanPolicy policy, Set<String> folders) {
    Configuration(SortedMap<RepoPath, byte[]> files, List<ConfigurationFile> sources, ScanPolicy policy) {
        this(
                files,
                List.copyOf(sources),
                policy,
                files.keySet().stream()
                        .filter(path -> ConfigurationFile.ending(path).isPresent())
                        .map(ConfigurationFile::folder)
                        .collect(Collectors.toSet()));
    }

    /** Whether a folder holds configuration. */
    boolean isModule(String folder) {
        return folders.contains(folder);
    }
}
