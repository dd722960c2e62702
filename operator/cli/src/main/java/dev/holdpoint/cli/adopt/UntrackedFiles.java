package dev.holdpoint.cli.adopt;

import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.review.scan.ConfigurationParser;
import dev.holdpoint.settings.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The variable files and states that a person's checkout has beside the repository's files.
 *
 * @param files from the root; Git ignores them or does not track them
 */
public record UntrackedFiles(Path root, SortedSet<String> files) {
    public static final UntrackedFiles NONE = new UntrackedFiles(Path.of(""), Collections.emptySortedSet());

    /** The file on this machine, whether Git tracks it or not. */
    Optional<Path> file(String path) {
        return equals(NONE)
                ? Optional.empty()
                : Optional.of(root.resolve(path).normalize()).filter(Files::isRegularFile);
    }

    /** The states among the files, without those that have no resources. */
    public List<Path> states() {
        return files.stream()
                .filter(path -> path.endsWith(".tfstate"))
                .map(root::resolve)
                .filter(file -> LocalState.read(file).isPresent())
                .toList();
    }

    /** Parses a variable file. The reason for a failure names the place and contains no value. */
    Parsed<Body> variables(String path) {
        try (InputStream in = Files.newInputStream(root.resolve(path))) {
            byte[] bytes = in.readNBytes(Tree.MAX_FILE + 1);
            if (bytes.length > Tree.MAX_FILE) {
                return new Parsed.Bad<>(path + " has more than " + Tree.MAX_FILE + " bytes");
            }
            return switch (TextEncoding.decode(bytes)) {
                case Parsed.Bad<String>(var reason) -> new Parsed.Bad<>(path + ": " + reason);
                case Parsed.Ok<String>(var text) ->
                    switch (ConfigurationParser.read(path, text + "\n")) {
                        case HclReading.Read(var body) -> new Parsed.Ok<>(body);
                        case HclReading.Bad(var at, var why) -> new Parsed.Bad<>(path + ":" + at.line() + ": " + why);
                    };
            };
        } catch (IOException e) {
            return new Parsed.Bad<>(path + " cannot be read");
        }
    }
}
