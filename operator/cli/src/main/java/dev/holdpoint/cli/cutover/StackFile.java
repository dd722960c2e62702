package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.route.SettingsRoute;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.settings.proposal.SettingsSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file of a stack, and its next version.
 *
 * @param applied the version in the cluster
 * @param known finds the installation's folder if the file is not in it
 */
record StackFile(
        DocumentEditor editor,
        InfrastructureStack applied,
        InfrastructureStack next,
        String howToEdit,
        Supplier<Optional<InstallFolder>> known) {
    static StackFile of(SettingsRoute route, InfrastructureStack applied, InfrastructureStack next, Workplace user) {
        DocumentEditor editor =
                route.editor(route.current().counterpart(applied).orElse(applied));
        return new StackFile(editor, applied, next, route.howToEdit(editor), user::folder);
    }

    /** The folder that {@code init} wrote; empty for settings that are kept in another way. */
    Optional<InstallFolder> folder() {
        return Stream.iterate(editor.file().toAbsolutePath().normalize().getParent(), Objects::nonNull, Path::getParent)
                .map(InstallFolder::new)
                .filter(it -> editor.buffer().isFromDisk()
                        && Files.exists(it.values())
                        && editor.file().toAbsolutePath().normalize().startsWith(it.settings()))
                .findFirst()
                .or(known);
    }

    StackSpec spec() {
        return ((InfrastructureStack) editor.object()).getSpec();
    }

    /** A signature covers the whole stack, so the file may have no other edits than those of a cutover. */
    void requireNoOtherEdits() {
        if (isEdited() && !isWritten()) {
            throw UserError.badInput(
                    editor.file() + " differs from version " + applied.getSpec().version
                            + " of the stack in the cluster."
                            + " Update the folder from Git or with `holdpoint settings pull`, or apply or revert its edits first.");
        }
    }

    /** The title of the pull request that edits these stacks. */
    static String title(String verb, List<String> stacks) {
        return verb + " the stack " + stacks.getFirst()
                + (stacks.size() == 1 ? "" : " and " + (stacks.size() - 1) + " more");
    }

    String name() {
        return applied.getMetadata().getName();
    }

    /** Writes the next versions, and signs them at once. Keeps a version that a file has already, with its signatures. */
    static void sign(List<StackFile> files, Supplier<UserKey> key) {
        files.forEach(StackFile::requireNoOtherEdits);
        files.stream().filter(it -> !it.isWritten()).forEach(it -> it.editor.draft(it.next));
        List<DocumentEditor> open = files.stream()
                .map(StackFile::editor)
                .filter(it -> !it.missing().isEmpty())
                .toList();
        if (!open.isEmpty()) {
            UserKey own = key.get();
            List<DocumentEditor> unsigned =
                    open.stream().filter(it -> !it.isSignedBy(own)).toList();
            if (!unsigned.isEmpty()) {
                DocumentEditor.signAll(unsigned, own);
            }
        }
    }

    /** The next versions that have {@code spec.backend}, by name. */
    static Map<String, StackSpec> writingBack(List<StackFile> files) {
        return files.stream()
                .filter(it -> it.next.getSpec().backend != null)
                .collect(Collectors.toMap(StackFile::name, it -> it.next.getSpec()));
    }

    boolean isEdited() {
        return !SettingsSet.same(editor.object(), applied);
    }

    boolean isWritten() {
        return SettingsSet.same(editor.object(), next);
    }
}
