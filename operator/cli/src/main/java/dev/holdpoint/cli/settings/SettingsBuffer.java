package dev.holdpoint.cli.settings;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.FileAccess;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.edit.SettingsRewrite;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A settings file in memory. A command reads it once, so it signs what it has checked and shown, whatever happens on the disk. */
public final class SettingsBuffer {
    private final Path file;
    private final Optional<String> onDisk;
    private String text;
    private List<HasMetadata> objects;

    private SettingsBuffer(Path file, Optional<String> onDisk, String text) {
        this.file = file;
        this.onDisk = onDisk;
        setText(text);
    }

    public static SettingsBuffer read(Path file) {
        String text = SettingsReader.text(file);
        return new SettingsBuffer(file, Optional.of(text), text);
    }

    /** A file, or the files below a folder. */
    public static List<SettingsBuffer> readAll(Path path) {
        return SettingsFolder.files(path).stream().map(SettingsBuffer::read).toList();
    }

    /** A file that is new, or is in a commit. */
    public static SettingsBuffer of(Path file, String text) {
        return new SettingsBuffer(file, Optional.empty(), text);
    }

    public Path file() {
        return file;
    }

    public boolean isFromDisk() {
        return onDisk.isPresent();
    }

    public String text() {
        return text;
    }

    /** Copies, which the caller may edit. */
    public List<HasMetadata> objects() {
        return SettingsReader.objects(file, text);
    }

    public List<SettingsDocument> documents() {
        return objects.stream().map(new CanonicalSettings()::document).toList();
    }

    /** Gives the documents with these indexes other specs and signatures. */
    public void replace(Map<Integer, SettingsDocument> next) {
        setText(SettingsRewrite.of(text, next).orThrow(why -> UserError.badInput(file + ": " + why)));
    }

    void append(String documents) {
        setText(text
                + ((text.endsWith("\n") ? "" : "\n") + "---\n" + documents)
                        .replaceAll("\r?\n", text.contains("\r\n") ? "\r\n" : "\n"));
    }

    private void setText(String next) {
        objects = SettingsReader.objects(file, next);
        text = next;
    }

    /** Writes the edited files as UTF-8, each all or nothing. Writes none if somebody else has edited one of them. */
    public static void save(Collection<SettingsBuffer> buffers) {
        List<SettingsBuffer> edited = buffers.stream()
                .distinct()
                .filter(it -> !it.onDisk.equals(Optional.of(it.text)))
                .toList();
        for (SettingsBuffer one : edited) {
            if (!Optional.of(one.file)
                    .filter(Files::exists)
                    .map(SettingsReader::text)
                    .equals(one.onDisk)) {
                throw UserError.badInput("nothing was written: " + one.file
                        + (one.isFromDisk() ? " was edited meanwhile. Read it" : " exists already. Rename it")
                        + ", and run this command again");
            }
        }
        edited.forEach(SettingsBuffer::write);
    }

    private void write() {
        try {
            FileAccess.write(file, text);
        } catch (IOException e) {
            throw UserError.badInput("cannot write " + file
                    + ", which is as it was; check the free space, and that you can write to its folder");
        }
    }
}
