package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.settings.edit.SettingsYaml;
import dev.holdpoint.settings.proposal.SettingsSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The file of an observing stack, and its next version, which enforces.
 *
 * @param applied the observing version in the cluster
 * @param known finds the installation's folder if the file is not in it
 * @param existingState the backend's address; empty if the backend has nothing to import
 */
record StackFile(
        DocumentEditor editor,
        InfrastructureStack applied,
        Optional<String> existingState,
        String howToEdit,
        Supplier<Optional<InstallFolder>> known) {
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
        if (!SettingsSet.same(editor.object(), applied) && !isWritten()) {
            throw UserError.badInput(editor.file() + " differs from version " + applied.getSpec().version
                    + " of the stack in the cluster."
                    + " Update the folder from Git, or apply or revert its edits first.");
        }
    }

    String name() {
        return applied.getMetadata().getName();
    }

    /** Writes the next versions, and signs them at once. Keeps a version that a file has already, with its signatures. */
    static void sign(List<StackFile> files, Supplier<UserKey> key) {
        files.forEach(StackFile::requireNoOtherEdits);
        files.stream().filter(it -> !it.isWritten()).forEach(it -> it.editor.draft(it.enforcing()));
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

    private boolean isWritten() {
        return SettingsSet.same(editor.object(), enforcing());
    }

    static boolean hasSecretArguments(StackSpec spec) {
        return spec.secrets != null
                && spec.secrets.planEnv != null
                && spec.secrets.planEnv.stream().anyMatch(it -> it.name.startsWith(StateBackend.SECRET_PREFIX));
    }

    /** Plans no longer get the backend's credentials. */
    InfrastructureStack enforcing() {
        StackSpec spec = Mappers.JSON.convertValue(SettingsYaml.tree(applied.getSpec()), StackSpec.class);
        spec.version++;
        spec.observe = null;
        spec.existingState = existingState.orElse(null);
        StackSecrets secrets = spec.secrets;
        if (hasSecretArguments(spec)) {
            secrets.planEnv.removeIf(it -> it.name.startsWith(StateBackend.SECRET_PREFIX));
            secrets.planEnv = secrets.planEnv.isEmpty() ? null : secrets.planEnv;
            spec.secrets = SettingsYaml.tree(secrets).isEmpty() ? null : secrets;
        }
        InfrastructureStack next = new InfrastructureStack();
        next.getMetadata().setName(applied.getMetadata().getName());
        next.setSpec(spec);
        return next;
    }
}
