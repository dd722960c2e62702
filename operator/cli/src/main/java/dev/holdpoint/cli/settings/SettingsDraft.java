package dev.holdpoint.cli.settings;

import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsFile;
import dev.holdpoint.settings.edit.DocumentSignatures;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * One document of an edited settings file, and the version that it must get.
 *
 * @param signed the version that was signed before the edit, if it can be found
 */
public record SettingsDraft(SettingsDocument document, Optional<SettingsDocument> signed, long version) {
    /** The search for the signed version stops after this many commits of the file. */
    private static final int MAX_COMMITS = 20;

    /**
     * @param before the file's documents before the editor ran
     * @param raise false to keep the version that is written
     */
    public static SettingsDraft of(Path file, SettingsDocument document, List<SettingsDocument> before, boolean raise) {
        long written = document.id().version();
        if (!DocumentSignatures.valid(document).isEmpty()) {
            return new SettingsDraft(document, Optional.empty(), written);
        }
        SettingsDocument opened = sameObject(before, document).orElse(document);
        Optional<SettingsDocument> signed =
                DocumentSignatures.valid(opened).isEmpty() ? committed(file, opened) : Optional.of(opened);
        // A draft that nobody has signed was never in force, so it needs no new version.
        Optional<SettingsDocument> replaced = signed.or(
                        () -> Optional.of(opened).filter(it -> !it.signatures().isEmpty()))
                .filter(it -> raise && !(signed.isPresent() && it.fingerprint().equals(document.fingerprint())));
        return new SettingsDraft(
                document,
                signed,
                Math.max(written, replaced.map(it -> it.id().version() + 1).orElse(written)));
    }

    /** Whether the version or the list of signatures must be rewritten. */
    public boolean needsRevision() {
        return version != document.id().version() || staleSignatures() > 0;
    }

    /** The document with its version, and without stale signatures. */
    public SettingsDocument revised() {
        CanonicalSettings texts = new CanonicalSettings();
        SettingsDocument next = texts.document(texts.unsigned(texts.object(document), version));
        return new SettingsDocument(next.id(), next.canonical(), DocumentSignatures.valid(document));
    }

    public int staleSignatures() {
        return document.signatures().size() - DocumentSignatures.valid(document).size();
    }

    private static Optional<SettingsDocument> sameObject(List<SettingsDocument> documents, SettingsDocument like) {
        return documents.stream()
                .filter(it -> it.id().kind().equals(like.id().kind())
                        && it.id().name().equals(like.id().name()))
                .findFirst();
    }

    /**
     * The committed version that the stale signatures were made for, or the newest signed one if they were removed. It
     * tells whether the person has raised the version already.
     */
    private static Optional<SettingsDocument> committed(Path file, SettingsDocument edited) {
        GitWork git = new GitWork(file.toAbsolutePath().getParent());
        String name = file.getFileName().toString();
        try {
            return git.attempt("--literal-pathspecs", "rev-list", "-n", String.valueOf(MAX_COMMITS), "HEAD", "--", name)
                    .output()
                    .lines()
                    .flatMap(commit ->
                            sameObject(
                                    documents(git.attempt("show", commit + ":./" + name)
                                            .output()),
                                    edited)
                                    .stream())
                    .filter(old -> !DocumentSignatures.valid(old).isEmpty())
                    .filter(old -> edited.signatures().isEmpty()
                            || !Collections.disjoint(old.signatures(), edited.signatures()))
                    .findFirst();
        } catch (Stalled withoutGit) {
            return Optional.empty();
        }
    }

    /** None of a text that is not valid settings. */
    public static List<SettingsDocument> documents(String text) {
        try {
            return SettingsFile.read("", text).stream()
                    .map(new CanonicalSettings()::document)
                    .toList();
        } catch (SettingsFile.Unreadable | IllegalArgumentException e) {
            return List.of();
        }
    }
}
