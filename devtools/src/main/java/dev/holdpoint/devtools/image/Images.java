package dev.holdpoint.devtools.image;

import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.TarImage;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.Pods;
import dev.holdpoint.devtools.cluster.ProcessImages;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.node.ContainerMain;
import dev.holdpoint.ports.run.BundledEngine;
import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The two images that an installation runs: Holdpoint's own (one jar and OpenTofu, roles by argument, user 65532) and the engine's
 * ({@code /engine/tofu} or {@code /engine/terraform}, copied out by the run pods' init container with that image's own {@code cp}).
 */
public final class Images {
    public static final String HOLDPOINT = "localhost/holdpoint";

    /** Non-root, as distroless images number it. */
    private static final String USER = "65532:65532";

    static final String JAR = "/app/holdpoint.jar";
    private static final String CLASSES = "/app/holdpoint.jsa";

    private final Path projectRoot;
    private final Cache cache;
    private final Progress progress;

    public Images(Path projectRoot, Cache cache, Progress progress) {
        this.projectRoot = projectRoot;
        this.cache = cache;
        this.progress = progress;
    }

    /** References by digest, as manifests must name them. */
    public record Imported(String holdpoint, Optional<String> engine) {}

    /** Builds what is not in the cache and makes it known to the cluster. Stacks that use the bundled engine need no engine image. */
    public Imported importTo(LocalCluster cluster, Optional<EngineProgram> engine) {
        if (cluster.pods() instanceof Pods.AsProcesses node) {
            return new Imported(
                    addHoldpoint(node.images(), jvmOf(cluster)),
                    engine.map(it ->
                            node.images().add("localhost/" + word(it), Map.of(it.inImage(), it.binary()), List.of())));
        }
        return new Imported(
                cluster.importImage(holdpoint(), HOLDPOINT),
                engine.map(it -> cluster.importImage(tar(it), "localhost/" + word(it))));
    }

    /** Builds the slow parts of Holdpoint's image for this cluster, which need not run yet. */
    public void buildFor(LocalCluster cluster) {
        if (cluster.pods() instanceof Pods.AsProcesses) {
            jvmOf(cluster);
        } else {
            holdpoint();
        }
    }

    /** The paths are relative to a pod's root folder, as the class archive records them. */
    private String addHoldpoint(ProcessImages images, Jvm jvm) {
        String main = "/app/node";
        List<String> words =
                new ArrayList<>(List.of(jvm.runtime().resolve("bin/java").toString()));
        words.addAll(options(CLASSES.substring(1), JAR.substring(1) + ":" + main.substring(1)));
        words.add(ContainerMain.class.getName());
        return images.add(
                HOLDPOINT,
                Map.of(
                        JAR,
                        jvm.jar(),
                        CLASSES,
                        jvm.classes(),
                        main,
                        projectRoot.resolve("devtools/target/classes"),
                        RunPaths.BUNDLED_ENGINE,
                        bundled().binary()),
                words);
    }

    /** Builds an image that has this folder as {@code /tools}, and returns its name by digest in the cluster. */
    public String importTools(LocalCluster cluster, Path tools, Path tar) {
        String name = "localhost/tools";
        JibContainerBuilder image = Jib.fromScratch().addFileEntriesLayer(Layers.tree("tools", tools, RunPaths.TOOLS));
        LocalImage.write(Optional.of(RegistryBase.forLocalCluster(cache, progress)), image, name, tar);
        return cluster.importImage(tar, name);
    }

    /** Tar of Holdpoint's image; only the jar's layer changes from build to build. */
    public Path holdpoint() {
        Path base = RegistryBase.forLocalCluster(cache, progress);
        Path tar = target(
                "holdpoint",
                Digest.of(jar(projectRoot)),
                new JavaRuntime(cache, progress).folder().getFileName().toString(),
                base.toString(),
                entrypoint().toString());
        if (!Files.exists(tar)) {
            JibContainerBuilder image = holdpoint(Jib.fromScratch());
            progress.step(
                    "building the image " + HOLDPOINT,
                    () -> LocalImage.write(Optional.of(base), image, HOLDPOINT, tar));
        }
        return tar;
    }

    /**
     * Pushes Holdpoint's image to a registry.
     *
     * @param to where to, as {@code docker push} takes it
     * @param base an image with glibc and certificate authorities, such as a Java runtime's, by digest; without one,
     *     Debian's smallest set of packages
     * @return its name by digest, as manifests must name it
     */
    public String push(String to, Optional<String> base) {
        return push(holdpoint(from(base)), to);
    }

    /** As {@link #push}, with the folder as {@code /licenses}. The version is the tag unless {@code to} has one. */
    public String pushRelease(String to, String version, Optional<String> base, Path licenses) {
        boolean tagged = to.substring(to.lastIndexOf('/') + 1).contains(":");
        return push(release(version, base, licenses), tagged ? to : to + ":" + version);
    }

    /** Writes the image of {@link #pushRelease} as {@code docker save} would. */
    public Path writeRelease(Path tar, String version, Optional<String> base, Path licenses) {
        JibContainerBuilder image = release(version, base, licenses);
        return progress.step(
                "writing the image",
                () -> new ImageOutput(cache).write(image, "holdpoint:" + version, tar, base.map(Registries::pinned)));
    }

    private JibContainerBuilder release(String version, Optional<String> base, Path licenses) {
        return holdpoint(from(base))
                .addFileEntriesLayer(Layers.tree("licenses", licenses, "/licenses"))
                .addLabel("org.opencontainers.image.title", "Holdpoint")
                .addLabel("org.opencontainers.image.version", version);
    }

    /**
     * Pushes the image that runs take their engine from.
     *
     * @param to as for {@link #push}
     * @param base as for {@link #push}; it must have {@code /bin/cp}
     * @return what a stack's {@code engine} says of it
     */
    public String pushEngine(EngineProgram engine, String to, Optional<String> base) {
        return "engine: {name: " + engine.name() + ", version: " + engine.version() + ", image: \""
                + push(engine(from(base), engine), to) + "\", sha256: " + Digest.of(engine.binary()) + "}";
    }

    private JibContainerBuilder from(Optional<String> base) {
        OperatingSystem.requireLinuxForImage();
        return base.map(Registries::pinned)
                .map(Registries::base)
                .orElseGet(() -> Jib.from(TarImage.at(new DebianBase(cache, progress).tar())));
    }

    private String push(JibContainerBuilder image, String to) {
        ImageReference target = Registries.reference(to);
        AtomicReference<String> pushed = new AtomicReference<>();
        progress.step("pushing the image " + to, () -> pushed.set(new ImageOutput(cache).push(image, target)));
        return pushed.get();
    }

    private static JibContainerBuilder engine(JibContainerBuilder base, EngineProgram engine) {
        return base.addFileEntriesLayer(Layers.file("engine", engine.binary(), engine.inImage()))
                .setUser(USER)
                .setEntrypoint(engine.inImage());
    }

    /** The jar with its runtime and class archive. The JVM maps the archive only when it is started with the flags. */
    public record Jvm(Path runtime, Path jar, Path classes, List<String> flags) {}

    /** Builds the parts that are not in the cache. */
    public Jvm jvm() {
        return jvm(new JavaRuntime(cache, progress).folder());
    }

    /** The one that this cluster's pods use. A process node uses the JDK of this process. */
    public Jvm jvmOf(LocalCluster cluster) {
        return cluster.pods() instanceof Pods.AsProcesses ? jvm(Path.of(System.getProperty("java.home"))) : jvm();
    }

    private Jvm jvm(Path runtime) {
        Path classes = new ClassArchive(cache, progress).of(runtime, jar(projectRoot), flags());
        return new Jvm(runtime, ClassArchive.jarBeside(classes), classes, flags());
    }

    private JibContainerBuilder holdpoint(JibContainerBuilder base) {
        Jvm jvm = jvm();
        return base.addFileEntriesLayer(Layers.tree("runtime", jvm.runtime(), "/opt/java"))
                .addFileEntriesLayer(Layers.file("opentofu", bundled().binary(), RunPaths.BUNDLED_ENGINE))
                .addFileEntriesLayer(Layers.file("jar", jvm.jar(), JAR))
                .addFileEntriesLayer(Layers.file("classes", jvm.classes(), CLASSES))
                .setEnvironment(Map.of("HOME", "/tmp", "LANG", "C.UTF-8"))
                .setUser(USER)
                .setEntrypoint(entrypoint());
    }

    private Path tar(EngineProgram engine) {
        Path base = RegistryBase.forLocalCluster(cache, progress);
        Path tar = target(word(engine), Digest.of(engine.binary()), base.toString());
        String name = "localhost/" + word(engine);
        if (!Files.exists(tar)) {
            progress.step(
                    "building the image " + name,
                    () -> LocalImage.write(Optional.of(base), engine(Jib.fromScratch(), engine), name, tar));
        }
        return tar;
    }

    private static String word(EngineProgram engine) {
        return engine.name().name().toLowerCase(Locale.ROOT);
    }

    /**
     * One core and 200 MB are the aim: the serial collector, the quick compiler alone (a run pod lives for seconds, and
     * starting takes half the processor time), small object headers, and a heap that is given back.
     */
    private static List<String> flags() {
        List<String> words = new ArrayList<>(List.of(
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:MinHeapFreeRatio=10",
                "-XX:MaxHeapFreeRatio=10",
                // Else the first full collection gives nothing back, and a role at rest has no second one.
                "-XX:-ShrinkHeapInSteps",
                // Maps the class archive at its own address. Relocating it gives every JVM a private copy of 35 MB.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0",
                "-XX:+ExitOnOutOfMemoryError"));
        if (Runtime.version().feature() >= 25) {
            words.add("-XX:+UseCompactObjectHeaders");
        }
        if (Runtime.version().feature() >= 25 && OperatingSystem.ofThisMachine() == OperatingSystem.LINUX) {
            // Returns the compiler's and the collector's freed native memory to the operating system.
            words.add("-XX:TrimNativeHeapInterval=30000");
        }
        return words;
    }

    private EngineProgram bundled() {
        return EngineProgram.openTofu(new GoTools(projectRoot, cache, progress));
    }

    private List<String> entrypoint() {
        List<String> words = new ArrayList<>(List.of("/opt/java/bin/java"));
        words.addAll(options(CLASSES, JAR));
        words.add("dev.holdpoint.app.main.Holdpoint");
        return words;
    }

    private List<String> options(String classArchive, String classPath) {
        EngineProgram engine = bundled();
        List<String> words = new ArrayList<>(flags());
        words.add(new BundledEngine(engine.version(), Digest.of(engine.binary())).jvmOption());
        words.addAll(List.of("-Xshare:auto", "-XX:SharedArchiveFile=" + classArchive, "-cp", classPath));
        return words;
    }

    private Path target(String image, String... inputs) {
        String key = Digest.of(String.join("\n", inputs)).substring(0, 16);
        return cache.folder("images").resolve(image + "-" + key + ".tar");
    }

    /** The one jar of this project, as its last build left it. */
    public static Path jar(Path projectRoot) {
        Path folder = projectRoot.resolve("operator/app/target");
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, "holdpoint-app-*-all.jar")) {
            var found = jars.iterator();
            if (found.hasNext()) {
                return found.next();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot look into " + folder, e);
        }
        throw new ClusterTrouble(
                "there is no holdpoint-app-*-all.jar in " + folder,
                "Run ./holdpoint, which builds it, or mvn package.");
    }
}
