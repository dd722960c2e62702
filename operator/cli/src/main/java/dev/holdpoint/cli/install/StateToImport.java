package dev.holdpoint.cli.install;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.cli.host.Programs;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.review.text.ImportCommandLine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A stack without stored state that is known to have state elsewhere.
 *
 * @param file the local state file, if {@code init} found one on this machine
 */
record StateToImport(InfrastructureStack stack, Optional<Path> file) {
    static Optional<StateToImport> of(InfrastructureStack stack, PrivateFolder local) {
        Optional<Path> file = Optional.of(local.statePointer(stack.getMetadata().getName()))
                .filter(Files::exists)
                .flatMap(pointer -> SettingsReader.text(pointer)
                        .lines()
                        .filter(line -> !line.isBlank())
                        .findFirst())
                .map(Path::of);
        // Removing existingState from the stack is how a user says that there is nothing to import.
        return stack.getSpec().existingState == null ? Optional.empty() : Optional.of(new StateToImport(stack, file));
    }

    String name() {
        return stack.getMetadata().getName();
    }

    String command() {
        return file.filter(Files::exists)
                .map(it -> ImportCommandLine.ofFile(name(), it.toString()))
                .orElseGet(() -> commandFor(stack));
    }

    /** The import from the repository's root, with an engine that this machine has. */
    static String commandFor(InfrastructureStack stack) {
        return ImportCommandLine.of(
                stack.getMetadata().getName(),
                stack.getSpec(),
                program -> Programs.ofProcess().find(program).isPresent());
    }
}
