package dev.holdpoint.cli.agent;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.cli.host.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The program that an agent's settings start.
 *
 * @param name {@code holdpoint}, or an absolute path
 * @param chosen whether the user named it with {@code --command}
 */
record HoldpointProgram(String name, boolean chosen, Programs programs) {
    /** A hook whose program is missing blocks every command, so that is an error here. */
    static HoldpointProgram of(Optional<Path> command, Programs programs) {
        String name = command.map(file -> file.toAbsolutePath().normalize().toString())
                .orElse("holdpoint");
        if (isMissing(name, programs)) {
            throw UserError.badInput(
                    command.isPresent()
                            ? "--command: " + command.get() + " is not an executable file"
                            : "`holdpoint` is not on the PATH, so the hook would block every command; link it into a folder of"
                                    + " the PATH, or give its location with --command");
        }
        return new HoldpointProgram(name, command.isPresent(), programs);
    }

    /** Whether this program takes the place of the one in an existing entry. */
    boolean replaces(String old) {
        return !old.equals(name) && (chosen || isMissing(old, programs));
    }

    /** False for a relative path or a variable, which only the agent can resolve. */
    static boolean isMissing(String name, Programs programs) {
        return name.equals("holdpoint")
                ? programs.find(name).isEmpty()
                : LocalPaths.parse(name)
                        .filter(file -> file.isAbsolute() && !(Files.isRegularFile(file) && Files.isExecutable(file)))
                        .isPresent();
    }
}
