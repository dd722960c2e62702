package dev.holdpoint.cli.agent;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.FileAccess;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Collects edits to files, so that none is written unless all can be edited. A project's files have relative names, and the user's have absolute ones. */
final class ConfigFiles {
    /** A file's content has a form that cannot be edited safely. The message gives the cause. */
    static final class NotEditable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NotEditable(String cause) {
            super(cause);
        }
    }

    private static final String BOM = "\uFEFF";

    private final Path folder;
    private final Map<String, String> changed = new LinkedHashMap<>();

    ConfigFiles(Path folder) {
        this.folder = folder;
    }

    boolean exists(String name) {
        return Files.exists(folder.resolve(name));
    }

    boolean isLink(String name) {
        return Files.isSymbolicLink(folder.resolve(name));
    }

    Path path(String name) {
        return folder.resolve(name);
    }

    /** The text with the edits so far, without a byte order mark; empty if there is no such file. */
    String text(String name) {
        return (changed.containsKey(name) ? changed.get(name) : read(name)).replaceFirst("^" + BOM, "");
    }

    /** The same for a file that must be valid JSON. */
    JsonConfig json(String name) {
        JsonConfig config = new JsonConfig(text(name));
        try {
            config.at("");
        } catch (NotEditable e) {
            throw UserError.badInput(name + ": " + e.getMessage());
        }
        return config;
    }

    /** The edit gets the text without a byte order mark and with LF line ends; the file keeps its own. */
    void edit(String name, UnaryOperator<String> edit) {
        String stored = changed.containsKey(name) ? changed.get(name) : read(name);
        String mark = stored.startsWith(BOM) ? BOM : "";
        String before = stored.substring(mark.length()).replaceAll("\r\n?", "\n");
        String lineEnd =
                stored.contains("\r\n") ? "\r\n" : stored.contains("\r") && !stored.contains("\n") ? "\r" : "\n";
        try {
            String after = edit.apply(before);
            if (!after.equals(before)) {
                if (!Path.of(name).isAbsolute()) {
                    refuseOutside(name);
                }
                changed.put(name, mark + after.replace("\n", lineEnd));
            }
        } catch (NotEditable e) {
            throw UserError.badInput(name + ": " + e.getMessage()
                    + ". Nothing was written. Correct the file, or add this by hand:\n\n" + edit.apply(""));
        }
    }

    /** A link may lead to a person's global settings, and a cloned repository can bring such a link. */
    private void refuseOutside(String name) {
        Path existing = folder.toAbsolutePath().resolve(name);
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        try {
            Path real = existing.toRealPath();
            if (!real.startsWith(folder.toRealPath())) {
                throw new NotEditable("a link leads out of the project, to " + real);
            }
        } catch (IOException e) {
            throw new NotEditable("the link " + existing.getFileName() + " leads to no file");
        }
    }

    /** The new text of each file that changes. */
    Map<String, String> changed() {
        return changed;
    }

    void write(String name) {
        Path file = folder.resolve(name);
        try {
            FileAccess.write(file, changed.get(name));
        } catch (IOException e) {
            throw UserError.badInput("cannot write " + file + "; check its folder and permissions, and run this again");
        }
    }

    private String read(String name) {
        try {
            String text = exists(name) ? Files.readString(folder.resolve(name)) : "";
            if (text.indexOf('\0') >= 0) {
                throw new CharacterCodingException();
            }
            return text;
        } catch (CharacterCodingException e) {
            throw UserError.badInput(name + " is not UTF-8; save it as UTF-8. Nothing was written.");
        } catch (IOException e) {
            throw UserError.badInput("cannot read " + name + "; check its permissions. Nothing was written.");
        }
    }
}
