package dev.holdpoint.cli.route;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.SettingsFolder;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the file of a cluster's settings object in the user's folders. A command edits it there, so that the next {@code install} agrees
 * with the cluster.
 *
 * @param named the folder or file of {@code --dir}
 * @param roster the cluster's
 * @param read the files so far, so that edits of two documents in one file add up
 */
record DocumentSearch(
        Optional<Path> named, Map<String, String> environment, ApproverRoster roster, Map<Path, SettingsBuffer> read) {
    /** Searches the folders in order, and skips those of other installations. */
    public Optional<DocumentEditor> find(Class<? extends HasMetadata> kind, String name) {
        List<Path> folders = named.map(List::of)
                .orElseGet(() -> InstallFolder.known(environment)
                        .map(it -> it.settings().normalize())
                        .filter(Files::isDirectory)
                        .toList());
        for (Path folder : folders) {
            Optional<DocumentEditor> found = Optional.empty();
            boolean otherRoster = false;
            for (Path file : SettingsFolder.files(folder)) {
                SettingsBuffer buffer = read.computeIfAbsent(file, SettingsBuffer::read);
                List<HasMetadata> objects = buffer.objects();
                for (int i = 0; i < objects.size(); i++) {
                    HasMetadata object = objects.get(i);
                    otherRoster |= object instanceof ApproverRoster && !SettingsSet.same(object, roster);
                    if (kind.isInstance(object)
                            && name.equals(object.getMetadata().getName())) {
                        found = Optional.of(new DocumentEditor(buffer, i, roster));
                    }
                }
            }
            if (found.isPresent() && !otherRoster) {
                return found;
            }
        }
        return Optional.empty();
    }
}
