package dev.holdpoint.cli.settings;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.InputFiles;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.settings.CanonicalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The roster under which an edited settings file must be signed.
 *
 * @param basis why this roster was chosen
 *
 */
public record EditSigners(SettingsDocument document, Roster roster, Basis basis) {
    public enum Basis {
        /** It is taken to be in force. */
        IN_FORCE,
        /** It is a first roster that is itself being signed, by all its members. */
        FIRST,
        /** It is the edited roster, whose previous version was not found. It only helps to find the caller's key. */
        EDITED
    }

    /** A folder with more files is not searched for the roster. */
    private static final int MAX_FILES = 2000;

    /**
     * The roster that was named; for an edit of the roster, its previous version; else the only one in the file, its
     * folder or the folder above.
     */
    public static Optional<EditSigners> find(Optional<Path> named, Path file, List<SettingsDraft> drafts) {
        if (named.isPresent()) {
            ApproverRoster object = SettingsReader.roster(named.get());
            return Optional.of(new EditSigners(
                    new CanonicalSettings().document(object),
                    SettingsReader.read(named.get(), object),
                    Basis.IN_FORCE));
        }
        Optional<SettingsDraft> own =
                drafts.stream().filter(draft -> isRoster(draft.document())).findFirst();
        if (own.isPresent()) {
            return of(own.get());
        }
        Path folder = file.toAbsolutePath().normalize().getParent();
        return only(folder)
                .or(() -> Optional.ofNullable(folder.getParent()).flatMap(EditSigners::only))
                .flatMap(it -> of(it, Basis.IN_FORCE));
    }

    private static Optional<EditSigners> of(SettingsDraft roster) {
        if (roster.version() == 1) {
            return of(roster.document(), Basis.FIRST);
        }
        return roster.signed()
                .filter(it -> it.id().version() < roster.version())
                .flatMap(it -> of(it, Basis.IN_FORCE))
                .or(() -> of(roster.document(), Basis.EDITED));
    }

    private static Optional<EditSigners> of(SettingsDocument document, Basis basis) {
        return new CanonicalSettings().roster(document).ok().map(roster -> new EditSigners(document, roster, basis));
    }

    private static boolean isRoster(SettingsDocument document) {
        return document.id().kind().equals(SignaturePolicy.ROSTER);
    }

    private static Optional<SettingsDocument> only(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            List<SettingsDocument> rosters = files.limit(MAX_FILES)
                    .filter(file -> file.toString().matches(".*\\.ya?ml") && Files.isRegularFile(file))
                    .flatMap(EditSigners::rosters)
                    .toList();
            return rosters.size() == 1 ? Optional.of(rosters.getFirst()) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Other YAML files may be beside the settings, so one that cannot be read is no error. */
    private static Stream<SettingsDocument> rosters(Path file) {
        try {
            String text = InputFiles.text(file);
            return text.contains(SignaturePolicy.ROSTER)
                    ? SettingsDraft.documents(text).stream().filter(EditSigners::isRoster)
                    : Stream.empty();
        } catch (UserError e) {
            return Stream.empty();
        }
    }

    /** The user's key in {@code ~/.ssh} whose signature counts. */
    public Optional<UserKey> ownKey(Map<String, String> environment) {
        return UserKey.all(environment).stream()
                .filter(own -> accepts(own.key()))
                .findFirst();
    }

    /** Whether a signature with this key counts. */
    public boolean accepts(SshPublicKey key) {
        return basis == Basis.FIRST ? roster.nameOf(key).isPresent() : roster.signsSettings(key);
    }

    /** Which signatures this document lacks; empty if it has enough. */
    public List<String> missing(SettingsDocument edited) {
        return standing(edited) instanceof Standing.NotInForce(var reasons) ? reasons : List.of();
    }

    private Standing standing(SettingsDocument edited) {
        if (!isRoster(edited)) {
            return SignaturePolicy.settings(edited, Optional.empty(), roster);
        }
        Roster next = new CanonicalSettings().roster(edited).orThrow();
        return basis == Basis.FIRST
                ? SignaturePolicy.firstRoster(edited, next, edited.fingerprint())
                : SignaturePolicy.nextRoster(edited, next, document, roster);
    }
}
