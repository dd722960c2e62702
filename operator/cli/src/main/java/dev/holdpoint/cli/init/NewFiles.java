package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.FileAccess;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Creates a set of files, all or none. It replaces only those that are added with {@link #update}. */
final class NewFiles {
    private final Map<Path, String> texts = new LinkedHashMap<>();
    private final Map<Path, String> replaced = new LinkedHashMap<>();
    private final Set<Path> secret = new HashSet<>();

    void add(Map<Path, String> files) {
        texts.putAll(files);
    }

    /** Files that may replace an earlier version which Holdpoint generated. */
    void update(Map<Path, String> files) {
        files.forEach((file, text) ->
                (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) ? replaced : texts).put(file, text));
    }

    /** Files that only their owner may read, in a folder that only the owner may enter. */
    void addSecret(Map<Path, String> files) {
        add(files);
        secret.addAll(files.keySet());
    }

    static void demandAbsent(Collection<Path> files, String remedy) {
        files.stream()
                .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                .findFirst()
                .ifPresent(file -> {
                    throw UserError.badInputLine(file + " exists, and init overwrites nothing; " + remedy);
                });
    }

    void write() {
        List<Path> created = new ArrayList<>();
        for (Map.Entry<Path, String> entry : texts.entrySet()) {
            Path file = entry.getKey();
            try {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        && Files.readString(file).equals(entry.getValue())) {
                    continue;
                }
                created.add(secret.contains(file) ? FileAccess.createPrivate(file) : create(file));
                Files.writeString(file, entry.getValue());
            } catch (IOException e) {
                List<Path> left =
                        created.stream().filter(one -> !one.toFile().delete()).toList();
                throw UserError.badInputLine("cannot write " + file + ": " + cause(e)
                        + (left.isEmpty() ? "; nothing was written" : "; delete " + left + " before you try again"));
            }
        }
        replaced.forEach((file, text) -> {
            try {
                Files.writeString(file, text);
            } catch (IOException e) {
                throw UserError.badInputLine(
                        "cannot write " + file + ": " + cause(e) + "; delete " + created + " before you try again");
            }
        });
    }

    private static Path create(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        return Files.createFile(file);
    }

    private static String cause(IOException failure) {
        return switch (failure) {
            case AccessDeniedException denied -> "permission denied";
            case FileAlreadyExistsException exists -> exists.getFile() + " is in the way";
            default -> failure.getMessage();
        };
    }
}
