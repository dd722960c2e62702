package dev.holdpoint.devtools.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Installs packages of conda-forge into the cache, each into an environment of its own. */
public final class Conda {
    private static final List<String> CLIENTS = List.of("micromamba", "mamba", "conda");
    private static final Duration INSTALL_LIMIT = Duration.ofMinutes(15);

    private final Path client;

    private Conda(Path client) {
        this.client = client;
    }

    /** The first conda client on the PATH; empty when there is none, or when {@code HOLDPOINT_TOOLS=go}. */
    public static Optional<Conda> find(Map<String, String> environment) {
        String source = environment.getOrDefault("HOLDPOINT_TOOLS", "");
        if (source.equals("go")) {
            return Optional.empty();
        }
        if (!source.isEmpty()) {
            throw new ClusterTrouble(
                    "HOLDPOINT_TOOLS=" + source + " is not a known source of tools",
                    "Set it to go to build the tools from Go modules, or unset it to take them from conda-forge.");
        }
        List<String> folders = Stream.of(environment.getOrDefault("PATH", "").split(":", -1))
                .filter(folder -> !folder.isEmpty())
                .toList();
        return CLIENTS.stream()
                .flatMap(name -> folders.stream().map(folder -> Path.of(folder, name)))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .map(file -> new Conda(file.toAbsolutePath()));
    }

    /**
     * Installs a package without its dependencies, unless the cache has it already.
     *
     * @return the folder of the environment
     */
    public Path install(String name, String version, Cache cache, Progress progress) {
        // These are Go programs that need the C library at most; Gitea uses the git of the machine.
        return install(name, version, List.of("--no-deps", name + "==" + version), cache, progress);
    }

    /** The same for a package that needs its dependencies. The version may be a prefix. */
    public Path installWithDependencies(String name, String version, Cache cache, Progress progress) {
        return install(name, version, List.of(name + "=" + version), cache, progress);
    }

    private Path install(String name, String version, List<String> request, Cache cache, Progress progress) {
        Path folder = cache.folder("tools", "conda");
        Path environment = folder.resolve(name + "-" + version);
        // An environment cannot be moved after its installation, so a marker file says that it is complete.
        Path complete = environment.resolve(".complete");
        if (!Files.exists(complete)) {
            CacheLock.alone(
                    folder.resolve("install.lock"),
                    () -> progress.say("another holdpoint is installing from conda-forge; waiting for it"),
                    () -> {
                        if (!Files.exists(complete)) {
                            progress.step(
                                    "installing " + name + " " + version + " from conda-forge",
                                    () -> create(environment, request));
                            TextFile.write(complete, "");
                        }
                    });
        }
        return environment;
    }

    private void create(Path environment, List<String> request) {
        FileTree.delete(environment);
        List<String> words = new ArrayList<>(List.of(
                client.toString(),
                "create",
                "--yes",
                "--quiet",
                "--prefix",
                environment.toString(),
                "--override-channels",
                "--channel",
                "conda-forge"));
        words.addAll(request);
        Command.Result result = Command.of(words).within(INSTALL_LIMIT).attempt();
        if (!result.ok()) {
            throw new ClusterTrouble(
                    client + " could not install " + request.getLast() + " from conda-forge: "
                            + result.output().strip(),
                    "Check that conda.anaconda.org is reachable and run the command again, or set HOLDPOINT_TOOLS=go"
                            + " to build the tools from Go modules (all but Gitea).");
        }
    }
}
