package dev.holdpoint.cli.settings;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsFile;
import dev.holdpoint.settings.TextEncoding;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Reads the input of the settings commands. Every problem is reported as bad input, with the file and the field. */
public final class SettingsInput {
    private static final int MAX_BYTES = 4 << 20;

    private final CommandSpec spec;
    private final CanonicalSettings texts = new CanonicalSettings();

    public SettingsInput(CommandSpec spec) {
        this.spec = spec;
    }

    public byte[] bytes(Path file) {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw wrong(file + " has more than " + MAX_BYTES + " bytes");
            }
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            throw wrong("there is no file " + file);
        } catch (IOException e) {
            throw wrong("cannot read " + file + ": " + e.getMessage());
        }
    }

    public String text(Path file) {
        return switch (TextEncoding.decode(bytes(file))) {
            case Parsed.Ok<String>(var text) -> text;
            case Parsed.Bad<String>(var reason) -> throw wrong(file + ": " + reason);
        };
    }

    public List<HasMetadata> objects(Path file) {
        try {
            List<HasMetadata> objects = SettingsFile.read(file.toString(), text(file));
            if (objects.isEmpty()) {
                throw wrong(file + " has no document in it");
            }
            objects.forEach(texts::document);
            return objects;
        } catch (SettingsFile.Unreadable e) {
            throw wrong(e.getMessage());
        } catch (IllegalArgumentException e) {
            throw wrong(file + " has something that cannot be signed: " + e.getMessage());
        }
    }

    /** The one roster among these, if any. */
    Optional<ApproverRoster> roster(Path file, List<HasMetadata> objects) {
        List<ApproverRoster> rosters = objects.stream()
                .filter(ApproverRoster.class::isInstance)
                .map(ApproverRoster.class::cast)
                .toList();
        if (rosters.size() > 1) {
            throw wrong(file + " has " + rosters.size() + " rosters; an installation has one");
        }
        return rosters.stream().findFirst();
    }

    /** A file with exactly one roster. */
    public ApproverRoster roster(Path file) {
        return roster(file, objects(file)).orElseThrow(() -> wrong(file + " has no ApproverRoster in it"));
    }

    public Roster read(Path file, ApproverRoster object) {
        return switch (texts.roster(object)) {
            case Parsed.Ok<Roster>(var roster) -> roster;
            case Parsed.Bad<Roster>(var reason) -> throw wrong(file + " has no valid roster: " + reason);
        };
    }

    /** A SHA-256 from the command line, with or without what people write before it; empty when none was given. */
    public Optional<Sha256> digest(String option, String text) {
        if (text == null) {
            return Optional.empty();
        }
        return Optional.of(Sha256.tryParse(text.strip())
                .orElseThrow(() -> wrong(option + " is 64 lower-case hexadecimal digits")));
    }

    public CommandLine.ParameterException wrong(String message) {
        return new CommandLine.ParameterException(spec.commandLine(), message);
    }
}
