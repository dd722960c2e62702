package dev.holdpoint.cli.folder;

import dev.holdpoint.cli.KnownFolders;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.core.digest.Sha256;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The folder that {@code init} writes and {@code install} reads. It contains no secret, and belongs in Git. */
public record InstallFolder(Path root) {
    /** The chart's values. */
    public Path values() {
        return root.resolve("values.yaml");
    }

    /** The fingerprint of the first roster, from the values. */
    public String rosterPin() {
        return chartValues().rosterPin().hex();
    }

    public ChartValues chartValues() {
        if (!Files.exists(values())) {
            throw UserError.badInput("there is no " + values() + "; name the folder that `holdpoint init` wrote");
        }
        return ChartValues.parse(values(), SettingsReader.text(values()));
    }

    /** The agents' service accounts, and who may issue their tokens. */
    public Path agents() {
        return root.resolve("agents.yaml");
    }

    /** Every YAML file below this folder contains signed settings. */
    public Path settings() {
        return root.resolve("settings");
    }

    public Path roster() {
        return settings().resolve("10-roster.yaml");
    }

    public Path repository() {
        return settings().resolve("20-repository.yaml");
    }

    public Path policy() {
        return settings().resolve("30-policy.yaml");
    }

    public Path stacks() {
        return settings().resolve("stacks");
    }

    public Path guards() {
        return settings().resolve("guards");
    }

    /** The current folder if it is one, and those that the user has installed from. */
    public static Stream<InstallFolder> known(Map<String, String> environment) {
        return Stream.concat(Stream.of(Path.of(".")), new KnownFolders(environment).all().stream())
                .map(InstallFolder::new)
                .filter(it -> Files.exists(it.values()));
    }

    /** The known folder of this installation. */
    public static Optional<InstallFolder> find(Sha256 pin, Map<String, String> environment) {
        return known(environment)
                .filter(it -> SettingsReader.text(it.values()).contains(pin.hex()))
                .findFirst();
    }
}
