package dev.holdpoint.providercache;

import dev.holdpoint.core.plan.ProgramLock;
import dev.holdpoint.ports.FolderRemoval;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes downloaded programs available in a run pod, by links to their verified copies. */
final class ProgramLinks {
    private final PackageClient packages;
    private final RunPaths paths;

    ProgramLinks(PackageClient packages, RunPaths paths) {
        this.packages = packages;
        this.paths = paths;
    }

    /** Replaces the links of an earlier assignment. */
    void install(ProgramLock lock) {
        try {
            FolderRemoval.delete(paths.programs());
            for (ProgramLock.Pin pin : lock.pins()) {
                Path link =
                        pin.program() == ProgramLock.Program.TERRAGRUNT ? paths.terragrunt() : paths.downloadedEngine();
                Path binary = verified(pin);
                Files.createDirectories(paths.programs());
                Files.createSymbolicLink(link, binary);
            }
        } catch (IOException e) {
            throw new Unavailable("cannot copy a program from the provider cache: " + e.getMessage(), e);
        }
    }

    private Path verified(ProgramLock.Pin pin) throws IOException {
        String name = PackageHash.folderName(pin.h1());
        try {
            packages.copy(name);
        } catch (IOException e) {
            throw new IOException(pin.text() + ": " + e.getMessage(), e);
        }
        Path folder = paths.downloads().resolve(name);
        if (!Files.isDirectory(folder)) {
            throw new IOException("the cache does not have " + pin.text());
        }
        return folder.resolve(pin.program().fileName());
    }
}
