package dev.holdpoint.cli.settings;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.List;

/** {@link SettingsReader} as an object, for the edit of a repository's file. */
public final class SettingsInput {
    public String text(Path file) {
        return SettingsReader.text(file);
    }

    public List<HasMetadata> objects(Path file) {
        return SettingsReader.objects(file);
    }
}
