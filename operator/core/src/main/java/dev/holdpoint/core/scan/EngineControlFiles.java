package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Scan rule against files that would control the engine itself: its data folder, its plugin mirror, its CLI
 * configuration, or a local state (which {@code init} offers to migrate). The dependency lock file is allowed: existing
 * repositories rightly have one, and a run replaces it with the stack's own before the engine starts.
 */
final class EngineControlFiles implements ScanRule {
    private static final Set<String> FOLDERS = Set.of(".terraform", "terraform.d", "terraform.tfstate.d");
    private static final Set<String> SETTINGS =
            Set.of(".terraformrc", "terraform.rc", ".tofurc", "tofu.rc", ".opentofu", "credentials.tfrc.json");
    private static final String LOCK = ".terraform.lock.hcl";

    @Override
    public void judge(Configuration all, Notes notes) {
        for (RepoPath path : all.files().keySet()) {
            List<String> segments = path.segments().stream()
                    .map(s -> s.toLowerCase(Locale.ROOT))
                    .toList();
            String name = segments.getLast();
            Place place = Place.of(path);
            if (segments.stream().anyMatch(FOLDERS::contains)) {
                notes.refuse(
                        "scan-engine-folder",
                        place,
                        "folders named .terraform and terraform.d bring programs and settings that the engine obeys.",
                        "Remove the folder from the tree and list it in .gitignore.");
            } else if (SETTINGS.contains(name) || name.endsWith(".tfrc")) {
                notes.refuse(
                        "scan-engine-settings",
                        place,
                        "the engine's command line settings belong to the operator.",
                        "Remove the file; providers are listed in the stack.");
            } else if (all.isBesideModule(path) && (name.endsWith(".tfstate") || name.contains(".tfstate."))) {
                notes.refuse(
                        "scan-state-file",
                        place,
                        "a state beside the configuration would be offered to the backend in place of the registered one.",
                        "Remove the file; a platform engineer can import it with `holdpoint state import`.");
            } else if (all.isBesideModule(path) && name.equals(LOCK)) {
                notes.record(
                        "scan-lock-file", place, "a dependency lock; it selects the versions of downloaded providers.");
            }
        }
    }
}
