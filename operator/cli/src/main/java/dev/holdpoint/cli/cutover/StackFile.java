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

    /** Writes and signs the next version. Keeps one that the file has already, with its signatures. */
    void sign(Supplier<UserKey> key) {
        requireNoOtherEdits();
        if (!isWritten()) {
            editor.revise(enforcing(), key.get());
        } else if (!editor.missing().isEmpty() && !editor.isSignedBy(key.get())) {
            editor.sign(key.get());
        }
    }

    private boolean isWritten() {
        return SettingsSet.same(editor.object(), enforcing());
    }

    /** Plans no longer get the backend's credentials. */
    InfrastructureStack enforcing() {
        StackSpec spec = Mappers.JSON.convertValue(SettingsYaml.tree(applied.getSpec()), StackSpec.class);
        spec.version++;
        spec.observe = null;
        spec.existingState = existingState.orElse(null);
        StackSecrets secrets = spec.secrets;
        if (secrets != null
                && secrets.planEnv != null
                && secrets.planEnv.removeIf(it -> it.name.startsWith(StateBackend.SECRET_PREFIX))) {
            secrets.planEnv = secrets.planEnv.isEmpty() ? null : secrets.planEnv;
            spec.secrets = SettingsYaml.tree(secrets).isEmpty() ? null : secrets;
        }
        InfrastructureStack next = new InfrastructureStack();
        next.getMetadata().setName(applied.getMetadata().getName());
        next.setSpec(spec);
        return next;
    }
}
