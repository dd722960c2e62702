package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * OpenTofu leaves out {@code x.tf} where {@code x.tofu} exists: reviewers read one file, the engine another.
 * A stack with capabilities may have both if its engine is known to read one of them.
 */
final class ShadowedFiles implements ScanRule {
    @Override
    public void judge(Configuration all, Notes notes) {
        if (all.policy().capabilities().enabled()
                && !all.policy().capabilities().oldOpenTofu()) {
            return;
        }
        Map<String, RepoPath> plain = new HashMap<>();
        for (RepoPath path : all.loaded()) {
            if (ConfigurationFile.ending(path).filter(e -> e.startsWith(".tf")).isPresent()) {
                plain.put(ConfigurationFile.folder(path) + "/" + stem(path), path);
            }
        }
        for (RepoPath path : all.loaded()) {
            RepoPath hidden = plain.get(ConfigurationFile.folder(path) + "/" + stem(path));
            if (hidden != null && isTofu(path)) {
                notes.refuse(
                        "scan-shadowed-file",
                        Place.of(path),
                        "OpenTofu reads it in place of " + Place.quoted(hidden.text()) + ", Terraform does not.",
                        "Keep one of the two files.");
            }
        }
    }

    /** The name of a configuration file without its ending, in lower case; empty for any other file. */
    static String stem(RepoPath path) {
        String name = path.segments().getLast().toLowerCase(Locale.ROOT);
        return ConfigurationFile.ending(path)
                .map(ending -> name.substring(0, name.length() - ending.length()))
                .orElse("");
    }

    static boolean isTofu(RepoPath path) {
        return ConfigurationFile.ending(path).filter(e -> e.startsWith(".tofu")).isPresent();
    }
}
