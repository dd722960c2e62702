package dev.holdpoint.cli.cdk;

import dev.holdpoint.cli.UserError;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files of an earlier export, which their endings tell from the user's own.
 *
 * @param files texts by file name
 */
public record ExportFolder(Path path, Map<String, String> files) {
    /** Every export has this file. No stack's name starts with an underscore. */
    public static final String PROVIDER = "_provider.cdk.tf";

    static final String CONFIGURATION = ".cdk.tf";
    static final String TEMPLATE = ".cdk-template.json";

    static ExportFolder read(Path path) throws IOException {
        Map<String, String> files = new TreeMap<>();
        if (Files.exists(path)) {
            try (DirectoryStream<Path> own =
                    Files.newDirectoryStream(path, "*{" + CONFIGURATION + "," + TEMPLATE + "}")) {
                own.forEach(file -> files.put(file.getFileName().toString(), CloudAssembly.text(file)));
            }
        }
        files.forEach((name, text) -> {
            if (name.endsWith(CONFIGURATION) && !text.contains(RootModuleText.HEADING)) {
                throw UserError.badInput(path.resolve(name)
                        + " was not written by an export; give it another ending than " + CONFIGURATION);
            }
        });
        return new ExportFolder(path, files);
    }

    boolean isNew() {
        return !files.containsKey(PROVIDER);
    }

    /** Empty if there is no such file. */
    String text(String name) {
        return files.getOrDefault(name, "");
    }

    /** The files to remove, then those to write, in case a file system ignores case. A final newline makes no difference. */
    List<String> differences(Map<String, String> wanted) {
        return Stream.concat(
                        files.keySet().stream().filter(name -> !wanted.containsKey(name)),
                        wanted.keySet().stream().filter(name -> !has(name, wanted.get(name))))
                .toList();
    }

    boolean has(String name, String text) {
        return text(name).stripTrailing().equals(text.stripTrailing());
    }

    void write(Map<String, String> wanted) throws IOException {
        Files.createDirectories(path);
        for (String name : differences(wanted)) {
            Files.deleteIfExists(path.resolve(name));
            if (wanted.containsKey(name)) {
                Files.writeString(path.resolve(name), wanted.get(name));
            }
        }
    }
}
