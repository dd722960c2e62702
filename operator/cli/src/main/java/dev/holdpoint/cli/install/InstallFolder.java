package dev.holdpoint.cli.install;

import dev.holdpoint.cli.settings.SettingsInput;
import java.nio.file.Path;

/** The folder that {@code init} writes and {@code install} reads. It contains no secret, and belongs in Git. */
public record InstallFolder(Path root) {
    /** The chart's values. */
    public Path values() {
        return root.resolve("values.yaml");
    }

    /** The fingerprint of the first roster, from the values. */
    public String rosterPin(SettingsInput files) {
        return ChartValues.parse(values(), files.text(values())).rosterPin().hex();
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
}
