package dev.holdpoint.cli.cutover;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.folder.WriteBackFiles;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.ports.backend.S3Backend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Edits the modules of roles that {@code init} wrote, for write-back. An installation with roles of its own has none. */
record RoleModules(List<AwsModule> all, String engine) {
    static RoleModules of(Optional<InstallFolder> folder, String engine) {
        return new RoleModules(folder.map(AwsModule::all).orElse(List.of()), engine);
    }

    /** Returns whether the first module, which has the attestor's role, was edited. */
    boolean allowAttestor(String stack, S3Backend backend) {
        return write(WriteBackFiles.forAttestor(all.getFirst(), Map.of(stack, backend)));
    }

    /** Denies these states to the roles of every stack. Returns the commands that apply the modules which were edited. */
    List<String> deny(Map<String, S3Backend> states) {
        List<String> commands = new ArrayList<>();
        for (AwsModule module : all) {
            if (!states.isEmpty() && write(WriteBackFiles.denials(module, module.stacks(), states))) {
                commands.add(module.applyCommand(engine));
            }
        }
        return commands;
    }

    /** What to remove so that runs can read a state again, and the commands that apply that. */
    List<String> howToAllow(Map<String, S3Backend> states) {
        List<String> lines = new ArrayList<>();
        for (AwsModule module : all) {
            int before = lines.size();
            states.forEach((stack, backend) -> {
                Path denial = WriteBackFiles.denial(module, stack);
                if (Files.exists(denial)) {
                    lines.add("Delete " + denial);
                }
                Path own = module.stackFile(stack);
                if (Files.exists(own) && SettingsReader.text(own).contains(":s3:::" + backend.path() + "\"")) {
                    lines.add("Remove the line with " + backend.path() + " from " + own
                            + ", and from the files of the stacks that read its outputs");
                }
            });
            if (lines.size() > before) {
                lines.add(module.applyCommand(engine));
            }
        }
        return lines;
    }

    private static boolean write(Map<Path, String> files) {
        boolean edited = false;
        for (Map.Entry<Path, String> entry : files.entrySet()) {
            Path file = entry.getKey();
            try {
                if (!Files.exists(file)
                        || !SettingsReader.text(file)
                                .strip()
                                .equals(entry.getValue().strip())) {
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, entry.getValue());
                    edited = true;
                }
            } catch (IOException e) {
                throw UserError.badInput("cannot write " + file + ": " + e.getMessage());
            }
        }
        return edited;
    }
}
