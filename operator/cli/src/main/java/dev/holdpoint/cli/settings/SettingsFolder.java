package dev.holdpoint.cli.settings;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.LocalPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The settings files that a path names: the file itself, or the YAML files below a folder. */
public final class SettingsFolder {
    private static final int MAX_FILES = 10_000;

    private SettingsFolder() {}

    /** In the order of their paths. For the folder that {@code init} writes, these are the files of its {@code settings}. */
    public static List<Path> files(Path path) {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        Path folder = Files.exists(path.resolve("values.yaml")) && Files.isDirectory(path.resolve("settings"))
                ? path.resolve("settings")
                : path;
        try (Stream<Path> all = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            List<Path> files = all.map(folder::relativize)
                    .filter(SettingsFolder::isSettings)
                    .map(folder::resolve)
                    .filter(Files::isRegularFile)
                    .limit(MAX_FILES + 1)
                    .sorted()
                    .toList();
            if (files.isEmpty() || files.size() > MAX_FILES) {
                throw UserError.badInput(folder + " has " + (files.isEmpty() ? "no" : "more than " + MAX_FILES)
                        + " YAML files; name the folder with the settings");
            }
            return files;
        } catch (IOException | UncheckedIOException e) {
            throw UserError.badInput("cannot read the folder " + folder + ": " + e.getMessage());
        }
    }

    private static boolean isSettings(Path relative) {
        String path = "/" + LocalPaths.withSlashes(relative);
        return !path.contains("/.") && (path.endsWith(".yaml") || path.endsWith(".yml"));
    }
}
