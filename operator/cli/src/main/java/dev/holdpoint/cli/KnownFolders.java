package dev.holdpoint.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The installation folders that this user has installed from, so that a command pasted elsewhere can find them. */
public record KnownFolders(Map<String, String> environment) {
    /** The latest first, then {@code ~/holdpoint}; only those that still have settings. */
    public List<Path> all() {
        try {
            return read();
        } catch (IOException e) {
            throw UserError.badInput(
                    "cannot read the list of your folders (" + e.getMessage() + "); correct or delete " + file());
        }
    }

    private List<Path> read() throws IOException {
        List<String> lines = Files.exists(file()) ? Files.readAllLines(file()) : List.of();
        return Stream.concat(lines.stream().map(Path::of), Stream.of(home().resolve("holdpoint")))
                .filter(folder -> Files.isDirectory(folder.resolve("settings")))
                .distinct()
                .toList();
    }

    /** @return why the folder could not be noted, for a warning */
    public Optional<String> remember(Path folder) {
        try {
            Files.createDirectories(file().getParent());
            Files.write(
                    file(),
                    Stream.concat(Stream.of(folder.toRealPath()), read().stream())
                            .distinct()
                            .map(Path::toString)
                            .toList());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot note this folder in " + file() + ": " + e.getMessage());
        }
    }

    private Path file() {
        String config = environment.getOrDefault("XDG_CONFIG_HOME", "");
        return (config.isEmpty() ? home().resolve(".config") : Path.of(config)).resolve("holdpoint/folders");
    }

    private Path home() {
        return Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
    }
}
