package dev.holdpoint.devtools.dev;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.dist.ReleaseBuilder;
import dev.holdpoint.devtools.dist.ReleaseBuilder.ImageTarget;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code dist}: builds a release. */
@Command(
        name = "dist",
        mixinStandardHelpOptions = true,
        description =
                "Builds a release: the CLI archive for this machine, the portable one, the image, the Helm chart, an SBOM and their checksums.",
        footer = "Prints the files that it wrote. Without --to and --image, the image is one of them.")
final class DistCommand implements Callable<Integer> {
    private static final Pattern BY_DIGEST = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._:/-]*@sha256:[0-9a-f]{64}");

    @Option(names = "--out", paramLabel = "DIR", description = "Where to write (default: target/dist in the clone).")
    private Path out;

    @Option(
            names = "--to",
            paramLabel = "REGISTRY/NAME[:TAG]",
            description = "Pushes the image, with the credentials of docker login or podman login. The archive and the"
                    + " chart then name it. The default tag is the version.")
    private String to;

    @Option(
            names = "--base",
            paramLabel = "NAME@sha256:...",
            description = "The base image, with glibc, CA certificates and /bin/cp. The default is a minimal Debian,"
                    + " which needs root and debootstrap.")
    private String base;

    @Option(
            names = "--image",
            paramLabel = "NAME@sha256:...",
            description = "Builds no image. The archive and the chart name this one.")
    private String image;

    @Option(names = "--portable", description = "Builds only the portable CLI archive, for any system with Java 21.")
    private boolean portable;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        ImageTarget target = target();
        Path root = Path.of(System.getProperty("holdpoint.root", "."));
        Cache cache = Cache.ofThisMachine();
        ReleaseBuilder builder = new ReleaseBuilder(root, cache, new Progress(System.err, cache));
        Path folder = out == null ? root.resolve("target/dist") : out;
        ReleaseBuilder.Result result =
                portable ? builder.buildPortable(Optional.ofNullable(image), folder) : builder.build(target, folder);

        PrintWriter files = spec.commandLine().getOut();
        result.files().forEach(files::println);
        files.flush();
        spec.commandLine()
                .getErr()
                .println(result.release()
                        .image()
                        .map(named -> "The release installs " + named)
                        .orElse(
                                portable
                                        ? "The archive names no image, so holdpoint init needs --image."
                                        : "The release names no image. Push the image file to a registry and pass its digest to"
                                                + " holdpoint init --image, or build the release with --to."));
        return 0;
    }

    private ImageTarget target() {
        requireDigest("--base", base);
        requireDigest("--image", image);
        if ((image != null || portable) && (to != null || base != null)) {
            throw new ParameterException(
                    spec.commandLine(),
                    (portable ? "--portable" : "--image") + " builds no image, so it excludes --to and --base");
        }
        if (image != null) {
            return new ImageTarget.Existing(image);
        }
        Optional<String> chosen = Optional.ofNullable(base);
        return to == null ? new ImageTarget.Archive(chosen) : new ImageTarget.Push(to, chosen);
    }

    private void requireDigest(String option, String value) {
        if (value != null && !BY_DIGEST.matcher(value).matches()) {
            throw new ParameterException(
                    spec.commandLine(),
                    option + " must be NAME@sha256:DIGEST, found '" + value
                            + "'; `docker buildx imagetools inspect NAME:TAG` prints the digest");
        }
    }
}
