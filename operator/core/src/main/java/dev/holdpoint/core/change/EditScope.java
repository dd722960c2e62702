package dev.holdpoint.core.change;

import java.util.List;
import java.util.stream.Stream;

/**
 * The folders in which a change may edit files.
 *
 * @param stackPath folder of the root module; empty for the root of the repository
 * @param sharedPaths further folders and files that the signed stack lists
 */
public record EditScope(String stackPath, List<String> sharedPaths) {
    public EditScope {
        sharedPaths = sharedPaths.stream()
                .map(path -> path.replaceFirst("^\\./", "").replaceFirst("/$", ""))
                .toList();
    }

    /** The stack's folder, then the shared ones. */
    public List<String> folders() {
        return Stream.concat(Stream.of(stackPath), sharedPaths.stream()).toList();
    }

    /** Whether a file is in one of the folders, or is listed itself by a name with an extension, such as {@code root.hcl}. */
    public boolean contains(RepoPath path) {
        return folders().stream().anyMatch(path::isUnder)
                || (sharedPaths.contains(path.text())
                        && path.segments().getLast().indexOf('.') > 0);
    }

    /**
     * Whether a file belongs to the root module of another stack rather than to this one. Stacks with the same folder share it. A stack
     * whose folder contains this one's has only the files directly in its folder.
     */
    public boolean belongsTo(String otherRoot, String file) {
        if (otherRoot.equals(stackPath) || !RepoPath.isWithin(file, otherRoot)) {
            return false;
        }
        return !RepoPath.isWithin(stackPath, otherRoot) || file.indexOf('/', otherRoot.length() + 1) < 0;
    }

    /** This scope with the folders of another stack. */
    public EditScope and(EditScope other) {
        return new EditScope(
                stackPath,
                Stream.concat(sharedPaths.stream(), other.folders().stream())
                        .distinct()
                        .toList());
    }
}
