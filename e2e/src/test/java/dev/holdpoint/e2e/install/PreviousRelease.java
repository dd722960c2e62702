package dev.holdpoint.e2e.install;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.Images;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An earlier release, built once from its commit into the cache.
 *
 * @param root its source tree
 */
public record PreviousRelease(Path root) {
    public static final String LATEST = "2181a60769582149f8c6c9a6126bce40d8ab5b06";
    static final int LATEST_PREVIEW_FORMAT = 17;
    public static final String FIRST = "f4f5efe1dcc19fb515f152283f1f41468f131469";

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** That release has no command that writes its image to a file, so this calls its image builder. */
    private static final String IMAGE_BUILDER = """
            import dev.holdpoint.MODULE.cluster.*;
            import dev.holdpoint.MODULE.image.Images;
            import java.nio.file.Path;

            class BuildImage {
                public static void main(String[] args) {
                    Cache cache = Cache.ofThisMachine();
                    System.out.println(new Images(Path.of(args[0]), cache, new Progress(System.out, cache)).holdpoint());
                }
            }
            """;

    /** A shallow clone lacks the commit. */
    public static boolean isIn(Path clone, String commit) {
        return Command.of("git", "cat-file", "-e", commit).in(clone).attempt().ok();
    }

    public static PreviousRelease build(Path clone, String commit, Cache cache, Progress progress) {
        Path root = cache.folder("releases").resolve(commit);
        Path complete = root.resolve(".complete");
        if (!Files.exists(complete)) {
            FileTree.delete(root);
            progress.step(
                    "building the previous release", () -> compile(clone, commit, cache.folder("releases", commit)));
            TextFile.write(complete, "");
        }
        return new PreviousRelease(root);
    }

    private static void compile(Path clone, String commit, Path root) {
        Command.of("git", "archive", "--output", root.resolve("source.tar").toString(), commit)
                .in(clone)
                .run();
        Command.of("tar", "-xf", "source.tar").in(root).run();
        // Another timestamp gives the release an image of its own, even if the product has not changed since.
        Command.of(
                        "mvn",
                        "-q",
                        "-B",
                        "-ntp",
                        "-Dmaven.test.skip=true",
                        "-Dspotless.check.skip=true",
                        "-Dproject.build.outputTimestamp=2026-01-01T00:00:00Z",
                        "package")
                .in(root)
                .with("JAVA_HOME", System.getProperty("java.home"))
                .within(Duration.ofMinutes(30))
                .run();
    }

    /** The image as a tar file. */
    public Path image() {
        // The first releases had the image builder in e2e.
        String module = Files.isDirectory(root.resolve("devtools")) ? "devtools" : "e2e";
        String classpath = root.resolve(module + "/target/classes") + ":"
                + TextFile.readIfThere(root.resolve(module + "/target/classpath.txt"))
                        .orElseThrow();
        Path source = TextFile.write(root.resolve("BuildImage.java"), IMAGE_BUILDER.replace("MODULE", module));
        String printed = Command.of(
                        JAVA, "-XX:TieredStopAtLevel=1", "-cp", classpath, source.toString(), root.toString())
                .within(Duration.ofMinutes(30))
                .run();
        return Path.of(printed.lines().toList().getLast());
    }

    /** Runs that release's CLI and returns its output. */
    String cli(String... words) {
        List<String> line = new ArrayList<>(List.of(
                JAVA, "-XX:TieredStopAtLevel=1", "-jar", Images.jar(root).toString()));
        line.addAll(List.of(words));
        return Command.of(line).run();
    }

    /** A shell script that starts that release's CLI, with its own chart. */
    String launcher() {
        return "#!/bin/sh\nexec '%s' -XX:TieredStopAtLevel=1 '-Dholdpoint.home=%s' -jar '%s' \"$@\"\n"
                .formatted(JAVA, root, Images.jar(root));
    }

    String read(String file) {
        return TextFile.readIfThere(root.resolve(file)).orElseThrow();
    }
}
