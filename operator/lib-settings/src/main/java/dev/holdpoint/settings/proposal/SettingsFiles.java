package dev.holdpoint.settings.proposal;

import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsFile;
import dev.holdpoint.settings.TextEncoding;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The documents in the settings folder of one commit. Anyone may have written them.
 *
 * @param documents by {@link SettingsSet#key}; without those that are there twice
 * @param problems why a file or a document is left out
 */
public record SettingsFiles(SortedMap<String, Located> documents, List<String> problems) {
    public static final int MAX_FILES = 5000;
    public static final int MAX_BYTES = 1 << 20;

    /**
     * A document and its place.
     *
     * @param index in its file, from 0
     */
    public record Located(String path, int index, HasMetadata object) {}

    /** Whether a file of the repository is read as settings. */
    public static boolean isRead(String folder, String path) {
        return path.startsWith(folder + "/")
                && RepoPath.problem(path).isEmpty()
                && !path.contains("/.")
                && (path.endsWith(".yaml") || path.endsWith(".yml"));
    }

    /** Reads the entries of a folder, as {@code Repository.tree} lists them. */
    public static SettingsFiles read(String folder, List<TreeEntry> entries) {
        if (entries.size() > MAX_FILES) {
            return new SettingsFiles(
                    new TreeMap<>(),
                    List.of(folder + " has more than " + MAX_FILES + " files; put several documents into one"));
        }
        SortedMap<String, Located> documents = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        Set<String> twice = new HashSet<>();
        Set<String> folded = new HashSet<>();
        for (TreeEntry file : entries) {
            if (isRead(folder, file.rawPath()) && !folded.add(new RepoPath(file.rawPath()).folded())) {
                problems.add(file.rawPath() + " differs from another file's name only in case; rename it");
                continue;
            }
            List<HasMetadata> objects = isRead(folder, file.rawPath()) ? objects(file, problems) : List.of();
            for (int i = 0; i < objects.size(); i++) {
                String key = SettingsSet.key(objects.get(i));
                Located other = documents.put(key, new Located(file.rawPath(), i, objects.get(i)));
                if (other != null && twice.add(key)) {
                    problems.add(key + " is in both " + other.path() + " and " + file.rawPath() + "; keep one");
                }
            }
        }
        documents.keySet().removeAll(twice);
        return new SettingsFiles(documents, problems);
    }

    private static List<HasMetadata> objects(TreeEntry file, List<String> problems) {
        if (!file.isRegular() || file.content().length > MAX_BYTES) {
            problems.add(file.rawPath() + " must be a regular file of at most 1 MiB");
            return List.of();
        }
        try {
            switch (TextEncoding.decode(file.content())) {
                case Parsed.Bad<String>(var why) -> problems.add(file.rawPath() + ": " + why);
                case Parsed.Ok<String>(var text) -> {
                    CanonicalSettings texts = new CanonicalSettings();
                    // Labels, annotations and owners are not signed, so they are dropped.
                    return SettingsFile.read(file.rawPath(), text).stream()
                            .map(texts::document)
                            .map(texts::object)
                            .toList();
                }
            }
        } catch (SettingsFile.Unreadable e) {
            problems.add(e.getMessage());
        } catch (IllegalArgumentException | Stalled e) {
            problems.add(file.rawPath() + ": " + e.getMessage());
        }
        return List.of();
    }

    public List<HasMetadata> objects() {
        return documents.values().stream().map(Located::object).toList();
    }

    public Optional<Located> find(HasMetadata like) {
        return Optional.ofNullable(documents.get(SettingsSet.key(like)));
    }

    /** Whether the folder lacks this document, or has an older version. */
    public boolean isBehind(HasMetadata inForce) {
        return find(inForce)
                .filter(it -> SettingsSet.version(it.object()) >= SettingsSet.version(inForce))
                .isEmpty();
    }
}
