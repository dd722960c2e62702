package dev.holdpoint.devtools.dist;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.Architecture;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.image.JavaRuntime;
import dev.holdpoint.devtools.image.OperatingSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The CLI with its own Java runtime, Helm and the chart, from the jar of the last build. It needs no Maven. */
public final class CliArchive {
    /** Messages of the CLI and the docs name files in these folders. */
    private static final List<String> FROM_CHECKOUT = List.of("LICENSE", "crds", "docs", "manifests");

    private final Path root;
    private final Cache cache;
    private final Progress progress;

    public CliArchive(Path projectRoot, Cache cache, Progress progress) {
        this.root = projectRoot;
        this.cache = cache;
        this.progress = progress;
    }

    /** Writes {@code holdpoint-VERSION-OS-ARCH.tar.gz} into the folder. It unpacks to {@code holdpoint-VERSION}. */
    public Path write(ReleaseInfo release, Path folder) {
        try {
            Path staging = Files.createTempDirectory(Files.createDirectories(folder), ".unfinished");
            try {
                return pack(assemble(release, staging), folder);
            } finally {
                FileTree.delete(staging);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write into " + folder, e);
        }
    }

    /** Writes the archive's files below the folder, and returns their root. */
    Path assemble(ReleaseInfo release, Path folder) {
        Licenses.requireConda();
        Path home = folder.resolve(release.name());
        Path helm = new GoTools(root, cache, progress).binary(GoTool.HELM);
        Licenses.copyOfProgram(helm, home.resolve("licenses/helm"));
        FileCopies.copy(helm, home.resolve("libexec/helm"));

        Images.Jvm jvm = new Images(root, cache, progress).jvm();
        Licenses.copyOfRuntime(new JavaRuntime(cache, progress), home.resolve("licenses/java"));
        FileCopies.copy(jvm.runtime(), home.resolve("runtime"));
        FileCopies.copy(jvm.classes(), home.resolve("lib/holdpoint.jsa"));
        Launchers.withRuntime(home.resolve("bin"), jvm.flags());
        copyCommonFiles(root, release, home);
        return home;
    }

    /** Copies the files that are the same for every system. */
    static void copyCommonFiles(Path root, ReleaseInfo release, Path home) {
        FileCopies.copy(Images.jar(root), home.resolve("lib/holdpoint.jar"));
        FROM_CHECKOUT.forEach(name -> FileCopies.copy(root.resolve(name), home.resolve(name)));
        ReleaseChart.copy(root, release, home.resolve("charts/holdpoint"));
        TextFile.write(home.resolve("release.properties"), release.properties());
    }

    /** Writes the archive of an assembled folder. The same files give the same bytes. */
    Path pack(Path home, Path folder) {
        String name = home.getFileName() + "-" + OperatingSystem.ofThisMachine() + "-" + Architecture.ofThisMachine();
        Path archive = folder.toAbsolutePath().resolve(name + ".tar.gz");
        return progress.step("packing the CLI archive", () -> Archives.tarGz(home, archive));
    }
}
