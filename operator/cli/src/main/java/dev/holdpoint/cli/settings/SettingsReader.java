package dev.holdpoint.cli.settings;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.InputFiles;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsFile;
import dev.holdpoint.settings.TextEncoding;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the input of the settings commands. Every problem is reported as bad input, with the file and the field. */
public final class SettingsReader {
    private static final int MAX_BYTES = 4 << 20;

    private static final CanonicalSettings TEXTS = new CanonicalSettings();

    private SettingsReader() {}

    public static byte[] bytes(Path file) {
        return InputFiles.bytes(file, MAX_BYTES);
    }

    public static String text(Path file) {
        return TextEncoding.decode(bytes(file)).orThrow(reason -> UserError.badInput(file + ": " + reason));
    }

    public static List<HasMetadata> objects(Path file) {
        return objects(file, text(file));
    }

    public static List<HasMetadata> objects(Path file, String text) {
        try {
            List<HasMetadata> objects = SettingsFile.read(file.toString(), text);
            if (objects.isEmpty()) {
                throw UserError.badInput(file + " has no document in it");
            }
            objects.forEach(TEXTS::document);
            return objects;
        } catch (SettingsFile.Unreadable e) {
            throw UserError.badInput(e.getMessage());
        } catch (IllegalArgumentException e) {
            throw UserError.badInput(file + " has something that cannot be signed: " + e.getMessage());
        }
    }

    /** The one roster among these, if any. */
    public static Optional<ApproverRoster> roster(Path file, List<HasMetadata> objects) {
        List<ApproverRoster> rosters = objects.stream()
                .filter(ApproverRoster.class::isInstance)
                .map(ApproverRoster.class::cast)
                .toList();
        if (rosters.size() > 1) {
            throw UserError.badInput(file + " has " + rosters.size() + " rosters; an installation has one");
        }
        return rosters.stream().findFirst();
    }

    /** A file with exactly one roster. */
    public static ApproverRoster roster(Path file) {
        return roster(file, objects(file)).orElseThrow(() -> UserError.badInput(file + " has no ApproverRoster in it"));
    }

    public static Roster read(Path file) {
        return read(file, roster(file));
    }

    public static Roster read(Path file, ApproverRoster object) {
        return TEXTS.roster(object).orThrow(reason -> UserError.badInput(file + " has no valid roster: " + reason));
    }

    /** A SHA-256 from the command line, with or without what people write before it; empty when none was given. */
    public static Optional<Sha256> digest(String option, String text) {
        if (text == null) {
            return Optional.empty();
        }
        return Optional.of(Sha256.tryParse(text.strip())
                .orElseThrow(() -> UserError.badInput(option + " is 64 lower-case hexadecimal digits")));
    }
}
