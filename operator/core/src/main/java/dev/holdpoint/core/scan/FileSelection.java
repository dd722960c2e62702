package dev.holdpoint.core.scan;

import java.util.Collection;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Which files at or below a path are inputs of a stack.
 *
 * @param module whether the path is a module's folder
 * @param suffix only files whose names end with it
 * @param required for which files the stack is refused if they cannot be read; others are left out
 */
record FileSelection(String path, boolean module, String suffix, Required required) {

    enum Required {
        ALL,
        CONFIGURATION,
        NONE
    }

    FileSelection(String path, boolean module, String suffix) {
        this(path, module, suffix, module ? Required.CONFIGURATION : Required.ALL);
    }

    static FileSelection optional(String path, String suffix) {
        return new FileSelection(path, false, suffix, Required.NONE);
    }

    static FileSelection all(String path) {
        return new FileSelection(path, false, "");
    }

    /**
     * Of a module's folder, leaves out variable files, hidden folders, and subfolders with configuration of their own (examples, tests,
     * other modules).
     *
     * @param listed the paths that exist
     */
    Predicate<String> scope(Collection<String> listed) {
        if (!module) {
            return file -> true;
        }
        Set<String> nested = listed.stream()
                .filter(ConfigurationFile::isConfiguration)
                .map(FileSelection::parent)
                .collect(Collectors.toSet());
        return file -> {
            if (ConfigurationScan.isVariables(file)) {
                return false;
            }
            for (String folder = parent(file); folder.length() > path.length(); folder = parent(folder)) {
                if (ConfigurationFile.isConfiguration(file)
                        || nested.contains(folder)
                        || folder.startsWith(".", folder.lastIndexOf('/') + 1)) {
                    return false;
                }
            }
            return true;
        };
    }

    /** Whether the stack is refused if this file cannot be read.  */
    boolean requires(String file) {
        return file.endsWith(suffix)
                && switch (required) {
                    case ALL -> true;
                    case CONFIGURATION -> file.equals(path) || ConfigurationFile.isConfiguration(file);
                    case NONE -> false;
                };
    }

    /** The same file, seen below another folder. */
    static String moved(String file, String from, String to) {
        String rest = from.isEmpty() ? "/" + file : file.substring(from.length());
        return to.isEmpty() && !rest.isEmpty() ? rest.substring(1) : to + rest;
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(path.lastIndexOf('/'), 0));
    }
}
