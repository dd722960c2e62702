package dev.holdpoint.cli.folder;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.List;

/** The values and settings of an installation's folder, for commands other than {@code install}. */
public final class FolderContents {
    private final ChartValues values;
    private final FolderSettings settings;

    public FolderContents(InstallFolder folder) {
        values = folder.chartValues();
        settings = FolderSettings.read(folder.settings());
    }

    public Sha256 rosterPin() {
        return values.rosterPin();
    }

    /** The public key that encrypts states; empty if they are not encrypted. */
    public String statesKey() {
        return values.statesKey();
    }

    /** Whether the roles accept only keys that a KMS encrypted. */
    public boolean usesKms() {
        return values.usesKms();
    }

    public <T> List<T> all(Class<T> kind) {
        return settings.all(kind);
    }

    /** The file that contains one of these settings. */
    public Path fileOf(HasMetadata object) {
        return settings.documents().stream()
                .filter(document -> document.id().equals(SettingsSet.key(object)))
                .findFirst()
                .orElseThrow()
                .file();
    }
}
