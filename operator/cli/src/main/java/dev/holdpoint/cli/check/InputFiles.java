package dev.holdpoint.cli.check;

import dev.holdpoint.cli.check.PlanOptions.BadInput;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.settings.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Reads the files named on the command line. Every failure is a {@link BadInput} that names the file. */
public final class InputFiles {
    private static final int MOST_BYTES = 256 << 20;

    private InputFiles() {}

    /** The only object of a kind in a file. */
    public static <T> SpecFile<T> spec(Path file, String kind, Class<T> type) throws BadInput {
        List<SpecFile<T>> all = specs(file, kind, type);
        if (all.size() > 1) {
            throw new BadInput(
                    file + " contains " + all.size() + " objects of kind " + kind + "; give a file with one");
        }
        return all.getFirst();
    }

    static <T> List<SpecFile<T>> specs(Path file, String kind, Class<T> type) throws BadInput {
        return switch (SpecFile.read(text(file), kind, type)) {
            case Parsed.Ok<List<SpecFile<T>>>(var read) -> read;
            case Parsed.Bad<List<SpecFile<T>>>(var reason) -> throw new BadInput(file + ": " + reason);
        };
    }

    public static String text(Path file) throws BadInput {
        return switch (TextEncoding.decode(bytes(file))) {
            case Parsed.Ok<String>(var text) -> text;
            case Parsed.Bad<String>(var reason) -> throw new BadInput(file + ": " + reason);
        };
    }

    static byte[] bytes(Path file) throws BadInput {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw new BadInput(file + " has more than " + MOST_BYTES + " bytes");
            }
            return bytes;
        } catch (IOException e) {
            throw unreadable(file.toString(), e);
        }
    }

    static BadInput unreadable(String file, IOException problem) {
        return new BadInput(
                switch (problem) {
                    case NoSuchFileException none -> "there is no file " + file;
                    case AccessDeniedException denied -> "you may not read " + file;
                    case CharacterCodingException coding -> file + " is not valid UTF-16; save it as UTF-8";
                    case IOException other -> "cannot read " + file + ": " + other.getMessage();
                });
    }
}
