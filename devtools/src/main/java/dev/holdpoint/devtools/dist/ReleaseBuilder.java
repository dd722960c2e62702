package dev.holdpoint.devtools.dist;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Digest;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the files of a release in a staging folder, so that a failed build leaves the output folder as it was. */
public final class ReleaseBuilder {
    /** Where the release's image goes. A base is named by digest; without one, a minimal Debian is built. */
    public sealed interface ImageTarget {
        /** Into a tar file of the release. */
        record Archive(Optional<String> base) implements ImageTarget {}

        /** Into a registry. */
        record Push(String to, Optional<String> base) implements ImageTarget {}

        /** Nowhere, because it is in a registry already. */
        record Existing(String image) implements ImageTarget {}
    }

    /** The written files, {@code SHA256SUMS} last. */
    public record Result(ReleaseInfo release, List<Path> files) {}

    private final Path root;
    private final Cache cache;
    private final Progress progress;

    public ReleaseBuilder(Path projectRoot, Cache cache, Progress progress) {
        this.root = projectRoot.toAbsolutePath();
        this.cache = cache;
        this.progress = progress;
    }

    public Result build(ImageTarget target, Path folder) {
        if (!(target instanceof ImageTarget.Existing)) {
            OperatingSystem.requireLinuxForImage();
        }
        return write(folder, staging -> stage(target, staging));
    }

    /** Builds only the portable archive, which needs neither Linux nor a conda client. */
    public Result buildPortable(Optional<String> image, Path folder) {
        return write(folder, staging -> {
            ReleaseInfo release = new ReleaseInfo(ReleaseInfo.of(root, image).version(), image, Optional.empty());
            return withChecksums(release, List.of(portable(release, sbom(staging), staging)), staging);
        });
    }

    private static Result write(Path folder, Function<Path, Result> stage) {
        try {
            Path staging = Files.createTempDirectory(Files.createDirectories(folder.toAbsolutePath()), ".unfinished");
            try {
                Result staged = stage.apply(staging);
                List<Path> files = new ArrayList<>();
                for (Path file : staged.files()) {
                    files.add(Files.move(file, folder.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE));
                }
                return new Result(staged.release(), files);
            } finally {
                FileTree.delete(staging);
            }
        } catch (IOException e) {
            throw new ClusterTrouble(
                    "cannot write the release into " + folder + ": " + e, "Name a writable folder with --out.", e);
        }
    }

    private Result stage(ImageTarget target, Path staging) {
        Licenses.requireConda();
        GoTools tools = new GoTools(root, cache, progress);
        Path helm = tools.binary(GoTool.HELM);
        Path tofu = tools.binary(GoTool.TOFU);
        ReleaseInfo unnamed = ReleaseInfo.of(root, Optional.empty());

        Sbom sbom = sbom(staging);
        JavaRuntime runtime = new JavaRuntime(cache, progress);
        sbom.addRuntime(runtime.jdk());
        sbom.addProgram(helm);
        sbom.addProgram(tofu);
        List<Path> files = new ArrayList<>(List.of(sbom.write(staging.resolve(unnamed.name() + ".cdx.json"))));

        Images images = new Images(root, cache, progress);
        Path licenses = staging.resolve("licenses");
        FileCopies.copy(root.resolve("LICENSE"), licenses.resolve("LICENSE"));
        Licenses.copyOfRuntime(runtime, licenses.resolve("java"));
        Licenses.copyOfProgram(tofu, licenses.resolve("opentofu"));
        Licenses.copyOfLibraries(sbom.libraries(), licenses.resolve("libraries"));
        Optional<String> image = switch (target) {
            case ImageTarget.Existing(String existing) -> Optional.of(existing);
            case ImageTarget.Push(String to, Optional<String> base) ->
                Optional.of(images.pushRelease(to, unnamed.version(), base, licenses));
            case ImageTarget.Archive(Optional<String> base) -> {
                Path tar = staging.resolve(unnamed.name() + "-image-linux-" + Architecture.ofThisMachine() + ".tar");
                files.add(images.writeRelease(tar, unnamed.version(), base, licenses));
                yield Optional.empty();
            }
        };

        ReleaseInfo release = target instanceof ImageTarget.Existing
                ? new ReleaseInfo(unnamed.version(), image, Optional.empty())
                : ReleaseInfo.of(root, image);
        CliArchive cli = new CliArchive(root, cache, progress);
        Path home = cli.assemble(release, staging);
        FileCopies.copy(licenses.resolve("libraries"), home.resolve("licenses/libraries"));
        files.add(cli.pack(home, staging));
        files.add(portable(release, sbom, staging));
        files.add(ReleaseChart.pack(helm, home.resolve("charts/holdpoint"), release, staging));
        return withChecksums(release, files, staging);
    }

    private Sbom sbom(Path staging) {
        return progress.step("listing the libraries", () -> Sbom.ofJar(root, staging.resolve("maven")));
    }

    private Path portable(ReleaseInfo release, Sbom sbom, Path staging) {
        return progress.step(
                "packing the portable archive", () -> PortableArchive.write(root, release, sbom.libraries(), staging));
    }

    private static Result withChecksums(ReleaseInfo release, List<Path> files, Path staging) {
        Path sums = TextFile.write(staging.resolve("SHA256SUMS"), checksums(files));
        return new Result(
                release, Stream.concat(files.stream(), Stream.of(sums)).toList());
    }

    /** In the format of {@code sha256sum}. */
    private static String checksums(List<Path> files) {
        return files.stream()
                .sorted()
                .map(file -> Digest.of(file) + "  " + file.getFileName() + "\n")
                .collect(Collectors.joining());
    }
}
