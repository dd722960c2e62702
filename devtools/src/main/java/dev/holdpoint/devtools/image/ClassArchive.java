package dev.holdpoint.devtools.image;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The classes that the roles and run pods load, as one archive that the JVM maps instead of parsing the jar. It holds for
 * one runtime, one jar (by name, size and time) and one set of flags; where one differs the JVM starts without it.
 *
 * @see <a href="https://openjdk.org/jeps/310">JEP 310: Application Class-Data Sharing</a>
 */
final class ClassArchive {
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final String REHEARSAL = "dev.holdpoint.app.main.CdsTraining";

    /**
     * The image's jar as seen from its working directory. The JVM resolves the path that the archive records, and while that fails, it
     * tries again for every class.
     */
    private static final String JAR = Images.JAR.substring(1);

    /**
     * Archived whether or not the training run loads them. That run applies one change without a forge, so it misses much of
     * what the roles and an apply pod's gate can do.
     */
    private static final Pattern ALWAYS = Pattern.compile(
            "(dev/holdpoint/(?!cli/|console/|mcp/)"
                    + "|org/eclipse/jgit/(transport/(http/|TransportHttp|Http|BasePack|Side)|revwalk/|internal/storage/file/)).*\\.class");

    private final Cache cache;
    private final Progress progress;

    ClassArchive(Cache cache, Progress progress) {
        this.cache = cache;
        this.progress = progress;
    }

    /** @param flags of the JVM as the image starts it */
    Path of(Path runtime, Path jar, List<String> flags) {
        String key = Digest.of(Digest.of(jar) + runtime.getFileName() + Runtime.version() + flags + ALWAYS + JAR)
                .substring(0, 16);
        Path folder = cache.folder("images").resolve("classes-" + key);
        if (!Files.isDirectory(folder)) {
            progress.step("making the archive of classes", () -> make(folder, runtime, jar, flags));
        }
        return folder.resolve("holdpoint.jsa");
    }

    /** The copy of the jar beside an archive. It has the time that the archive records. */
    static Path jarBeside(Path archive) {
        return archive.resolveSibling(JAR);
    }

    private static void make(Path folder, Path runtime, Path jar, List<String> flags) {
        Path unfinished = folder.resolveSibling(folder.getFileName() + ".unfinished");
        FileTree.delete(unfinished);
        try {
            Path copy = unfinished.resolve(JAR);
            Files.createDirectories(copy.getParent());
            Files.copy(jar, copy);
            ImageTime.set(copy);
            String classes = unfinished.resolve("classes").toString();
            java(
                    unfinished,
                    runtime,
                    flags,
                    List.of("-Xshare:off", "-XX:DumpLoadedClassList=" + classes, "-cp", JAR),
                    // The roles and run pods start programs of Linux, and run nowhere else.
                    OperatingSystem.ofThisMachine() == OperatingSystem.LINUX
                            ? List.of(REHEARSAL, "all")
                            : List.of(REHEARSAL));
            addUnloaded(Path.of(classes), copy);
            java(
                    unfinished,
                    runtime,
                    flags,
                    List.of(
                            "-Xshare:dump",
                            "-XX:SharedClassListFile=" + classes,
                            "-XX:SharedArchiveFile=" + unfinished.resolve("holdpoint.jsa"),
                            "-cp",
                            JAR),
                    List.of());
            Files.move(unfinished, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + folder, e);
        }
    }

    private static void addUnloaded(Path list, Path jar) throws IOException {
        Set<String> loaded = Files.readAllLines(list).stream()
                .map(line -> line.split(" ", -1)[0])
                .collect(Collectors.toSet());
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            List<String> more = zip.stream()
                    .map(ZipEntry::getName)
                    .filter(ALWAYS.asMatchPredicate())
                    .map(file -> file.substring(0, file.length() - ".class".length()))
                    .filter(name -> !loaded.contains(name) && !name.endsWith("package-info"))
                    .toList();
            Files.write(list, more, StandardOpenOption.APPEND);
        }
    }

    private static void java(Path folder, Path runtime, List<String> flags, List<String> more, List<String> main) {
        List<String> words = new ArrayList<>(List.of(runtime.resolve("bin/java").toString()));
        words.addAll(flags);
        words.add("-Duser.home=" + System.getProperty("user.home"));
        words.addAll(more);
        words.addAll(main);
        Command.of(words.toArray(String[]::new)).in(folder).within(PATIENCE).run();
    }
}
