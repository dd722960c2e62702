package dev.holdpoint.e2e.demo;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.Images;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Somebody else's machine: a copy of the built tree and its tools in a home with a space in its path. Under root, it
 * belongs to uid 65534, or to a root without the capabilities of a privileged container.
 */
final class OtherMachine implements AutoCloseable {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();
    private static final Duration LIMIT = Duration.ofMinutes(15);

    private final Path folder;
    private final Map<String, String> environment = new HashMap<>();
    private final List<String> prefix;

    static boolean isRoot() {
        return Command.of("id", "-u").run().strip().equals("0");
    }

    static OtherMachine ofOrdinaryUser() throws IOException {
        return new OtherMachine(
                isRoot() ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups") : List.of());
    }

    /** As under Docker's default profile, which also denies user namespaces. */
    static OtherMachine ofRootInContainer() throws IOException {
        OtherMachine machine = new OtherMachine(List.of("setpriv", "--bounding-set=-net_admin,-sys_admin"));
        TextFile.script(
                machine.home().resolve("bin/unshare"), "#!/bin/sh\necho 'Operation not permitted' >&2\nexit 1\n");
        return machine;
    }

    private OtherMachine(List<String> prefix) throws IOException {
        this.prefix = prefix;
        // Private, and not below a folder of JUnit's, which uid 65534 cannot enter.
        this.folder = Files.createTempDirectory(Path.of("/var/tmp"), "holdpoint-machine");
        Path tree = Files.createDirectories(tree());
        copy(tree, "holdpoint", "pom.xml", "crds", "charts", "manifests", "examples", "devtools");
        copy(tree, ROOT.relativize(Images.jar(ROOT)).toString());
        List<String> libraries = new ArrayList<>();
        Path lib = Files.createDirectories(home().resolve(".m2"));
        for (String jar : Files.readString(ROOT.resolve("devtools/target/classpath.txt"))
                .strip()
                .split(":")) {
            libraries.add(Files.copy(Path.of(jar), lib.resolve(libraries.size() + ".jar"))
                    .toString());
        }
        TextFile.write(tree.resolve("devtools/target/classpath.txt"), String.join(":", libraries));
        copyTools();
        Command.of("touch", tree.resolve("devtools/target/.launcher-stamp").toString())
                .run();
        environment.put("HOME", home().toString());
        environment.put("HOLDPOINT_CACHE", cache().toString());
        environment.put("HOLDPOINT_JAVA_HOME", jdk().toString());
        environment.put("PATH", home().resolve("bin") + ":" + System.getenv("PATH"));
    }

    private static void copy(Path tree, String... paths) {
        Command.of(Stream.concat(Stream.of("cp", "-R", "--parents", "-t", tree.toString()), Stream.of(paths))
                        .toList())
                .in(ROOT)
                .run();
    }

    /** Those that the demo needs and this machine's cache has. The demo downloads the others. */
    private void copyTools() throws IOException {
        Path tools = Files.createDirectories(cache().resolve("tools/conda"));
        String needed =
                "{kubernetes-server,kubernetes-client,etcd,opentofu,gitea,minio-server,terraform-provider-random,"
                        + "terraform-provider-postgresql}-*";
        try (DirectoryStream<Path> found =
                Files.newDirectoryStream(Cache.ofThisMachine().folder("tools", "conda"), needed)) {
            found.forEach(tool -> Command.of("cp", "-R", "--reflink=auto", tool.toString(), tools.toString())
                    .run());
        }
    }

    private Path jdk() {
        Path own = Path.of(System.getProperty("java.home"));
        if (as("test", "-x", own.resolve("bin/java").toString()).attempt().ok()) {
            return own;
        }
        // In conda-forge's JDK, lib/jvm has links into the environment around it.
        Path whole = own.endsWith("lib/jvm") ? own.getParent().getParent() : own;
        Command.of("cp", "-R", whole.toString(), folder.resolve("jdk").toString())
                .run();
        return folder.resolve("jdk").resolve(whole.relativize(own));
    }

    Path home() {
        return folder.resolve("my home");
    }

    Path cache() {
        return home().resolve(".cache/holdpoint");
    }

    private Path tree() {
        return home().resolve("my clone");
    }

    /** Sets variables for all later commands, and gives the machine's user every file that was written so far. */
    void logIn(Map<String, String> variables) {
        environment.putAll(variables);
        if (prefix.contains("--reuid=65534")) {
            Command.of("chown", "-hR", "65534:65534", folder.toString()).run();
        }
    }

    /** A script that the user types in the clone. */
    Command shell(String script) {
        return as("bash", "-e", "-O", "expand_aliases", "-c", script)
                .in(tree())
                .with(environment)
                .within(LIMIT);
    }

    private Command as(String... words) {
        return Command.of(Stream.concat(prefix.stream(), Stream.of(words)).toList());
    }

    /** Every file of the home outside the cache and the clone's build output, with its size and time. */
    String files() {
        return Command.of(
                        "find",
                        home().toString(),
                        "-mindepth",
                        "1",
                        "(",
                        "-path",
                        cache().getParent().toString(),
                        "-o",
                        "-name",
                        "target",
                        ")",
                        "-prune",
                        "-o",
                        "!",
                        "-type",
                        "d",
                        "-printf",
                        "%p %s %T@\\n",
                        "-o",
                        "-print")
                .run()
                .lines()
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    /** The /proc folders of the processes that work in this machine's files, or were started from them. */
    List<Path> processes() throws IOException {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            return StreamSupport.stream(all.spliterator(), false)
                    .filter(process -> Stream.of("cwd", "exe")
                            .map(link -> target(process.resolve(link)))
                            .anyMatch(path -> path.startsWith(folder.toString()) || path.startsWith("/tmp/holdpoint-")))
                    .toList();
        }
    }

    /** The addresses on which those processes listen, as the kernel prints them. */
    List<String> listeningAddresses() throws IOException {
        Set<String> open = processes().stream()
                .flatMap(process ->
                        Stream.ofNullable(process.resolve("fd").toFile().listFiles()))
                .flatMap(Stream::of)
                .map(fd -> target(fd.toPath()))
                .collect(Collectors.toSet());
        return Stream.of("/proc/net/tcp", "/proc/net/tcp6")
                .flatMap(
                        table -> TextFile.readIfThere(Path.of(table)).orElse("").lines())
                .map(row -> row.strip().split("\\s+"))
                .filter(row -> row[3].equals("0A") && open.contains("socket:[" + row[9] + "]"))
                .map(row -> row[1])
                .toList();
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public void close() {
        shell("./holdpoint dev down --name=demo").run();
        FileTree.delete(folder);
    }
}
