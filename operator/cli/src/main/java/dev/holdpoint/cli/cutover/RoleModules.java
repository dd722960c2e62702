package dev.holdpoint.cli.cutover;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.AwsAccounts;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.folder.WriteBackFiles;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.ports.backend.S3Backend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Edits the modules of roles that {@code init} wrote, for write-back. An installation with roles of its own has none. */
record RoleModules(List<AwsModule> all, String engine) {
    static RoleModules of(Optional<InstallFolder> folder, String engine) {
        return new RoleModules(folder.map(AwsModule::all).orElse(List.of()), engine);
    }

    AwsAccounts accounts() {
        return AwsAccounts.of(all);
    }

    /** Gives the attestor access to these states. Returns the modules that were edited. */
    List<AwsModule> allowAttestor(Map<String, S3Backend> states) {
        return edit(WriteBackFiles.grants(accounts(), states));
    }

    /** Also denies them to the roles of every stack. Returns the commands that apply the modules which were edited. */
    List<String> update(Map<String, S3Backend> states) {
        Map<Path, String> files = new LinkedHashMap<>(WriteBackFiles.grants(accounts(), states));
        files.putAll(denials(states));
        return edit(files).stream().map(it -> it.applyCommand(engine)).toList();
    }

    /** The files that {@link #update} would write for the denial. */
    Map<Path, String> denials(Map<String, S3Backend> states) {
        return states.isEmpty() ? Map.of() : WriteBackFiles.denials(accounts(), AwsModule::stacks, states);
    }

    private List<AwsModule> edit(Map<Path, String> files) {
        files.forEach(RoleModules::write);
        return all.stream()
                .filter(module -> files.keySet().stream().anyMatch(it -> it.startsWith(module.root())))
                .toList();
    }

    /** What to remove so that runs can read a state again, and the commands that apply that. */
    List<String> howToAllow(Map<String, S3Backend> states) {
        List<String> lines = new ArrayList<>();
        for (AwsModule module : all) {
            int before = lines.size();
            states.forEach((stack, backend) -> {
                WriteBackFiles.denialsOf(module, backend).forEach(denial -> lines.add("Delete " + denial));
                // The first release listed the denied states in each stack's file.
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

    static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw UserError.badInput("cannot write " + file + ": " + e.getMessage());
        }
    }
}
