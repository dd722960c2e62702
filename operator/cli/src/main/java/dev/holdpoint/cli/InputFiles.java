package dev.holdpoint.cli;

import dev.holdpoint.settings.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Reads the files named on the command line. Every failure is a {@link UserError} that names the file. */
public final class InputFiles {
    private static final int MOST_BYTES = 256 << 20;

    private InputFiles() {}

    /** The only object of a kind in a file. */
    public static <T> SpecFile<T> spec(Path file, String kind, Class<T> type) {
        List<SpecFile<T>> all = specs(file, kind, type);
        if (all.size() > 1) {
            throw UserError.badInput(
                    file + " contains " + all.size() + " objects of kind " + kind + "; give a file with one");
        }
        return all.getFirst();
    }

    public static <T> List<SpecFile<T>> specs(Path file, String kind, Class<T> type) {
        return SpecFile.read(text(file), kind, type).orThrow(reason -> UserError.badInput(file + ": " + reason));
    }

    public static String text(Path file) {
        return TextEncoding.decode(bytes(file)).orThrow(reason -> UserError.badInput(file + ": " + reason));
    }

    public static byte[] bytes(Path file) {
        return bytes(file, MOST_BYTES);
    }

    public static byte[] bytes(Path file, int most) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(most + 1);
            if (bytes.length > most) {
                throw UserError.badInput(file + " has more than " + most + " bytes");
            }
            return bytes;
        } catch (IOException e) {
            throw unreadable(file.toString(), e);
        }
    }

    public static UserError unreadable(String file, IOException problem) {
        return UserError.badInput(
                switch (problem) {
                    case NoSuchFileException none -> "there is no file " + file;
                    case AccessDeniedException denied -> "you may not read " + file;
                    case CharacterCodingException coding -> file + " is not valid UTF-16; save it as UTF-8";
                    case IOException other -> "cannot read " + file + ": " + other.getMessage();
                });
    }
}
