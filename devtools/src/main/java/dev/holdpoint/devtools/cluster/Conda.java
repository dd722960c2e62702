package dev.holdpoint.devtools.cluster;

import java.io.IOException;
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
    private static final int ERROR_LINES = 12;

    /** Written when an environment is complete. The launcher reads and writes the same markers. */
    private static final String MARKER = ".complete";

    private final Path client;
    private final Path userHome;

    private Conda(Path client, Path userHome) {
        this.client = client;
        this.userHome = userHome;
    }

    /** The first conda client on the PATH; empty when there is none, or when {@code HOLDPOINT_TOOLS=go}. */
    public static Optional<Conda> find() {
        return find(UserEnvironment.variables());
    }

    /** The same for another environment than the user's. */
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
        Path userHome = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
        return CLIENTS.stream()
                .flatMap(name -> folders.stream().map(folder -> Path.of(folder, name)))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .map(file -> new Conda(file.toAbsolutePath(), userHome.toAbsolutePath()));
    }

    /**
     * Installs a package without its dependencies, unless the cache has it already.
     *
     * @return the folder of the environment
     */
    public Path install(String name, String version, Cache cache, Progress progress) {
        // These are Go programs that need the C library at most, and work in any folder. Gitea uses the git on the
        // PATH.
        Path environment = environment(name, version, cache);
        return install(environment, "", cache, progress, name + " " + version, "--no-deps", name + "==" + version);
    }

    /**
     * The same for a package that needs its dependencies. The version may be a prefix. Such programs have their folder
     * written into them, so a copy of the cache installs them again.
     */
    public Path installWithDependencies(String name, String version, Cache cache, Progress progress) {
        Path environment = environment(name, version, cache);
        return install(
                environment, environment.toString(), cache, progress, name + " " + version, name + "=" + version);
    }

    /** The same in any folder. Its files are no hard links into the cache, so they may get another owner. */
    public Path installOutsideCache(Path folder, String name, String version, Cache cache, Progress progress) {
        return install(
                folder, folder.toString(), cache, progress, name + " for another user", "--copy", name + "=" + version);
    }

    private static Path environment(String name, String version, Cache cache) {
        return cache.folder("tools", "conda").resolve(name + "-" + version);
    }

    /** @param validIn the only folder in which the environment works; empty for any */
    private Path install(
            Path environment, String validIn, Cache cache, Progress progress, String title, String... request) {
        if (!isInstalled(environment)) {
            CacheLock.alone(
                    environment.resolveSibling("install.lock"),
                    () -> progress.say("another holdpoint is installing from conda-forge; waiting for it"),
                    () -> {
                        if (!isInstalled(environment)) {
                            progress.step(
                                    "installing " + title + " from conda-forge",
                                    () -> create(environment, List.of(request), cache));
                            TextFile.write(environment.resolve(MARKER), validIn);
                        }
                    });
        }
        return environment;
    }

    private static boolean isInstalled(Path environment) {
        return TextFile.readIfThere(environment.resolve(MARKER))
                .filter(validIn -> validIn.isEmpty() || isSameFolder(Path.of(validIn), environment))
                .isPresent();
    }

    private static boolean isSameFolder(Path original, Path environment) {
        try {
            return Files.isSameFile(original, environment);
        } catch (IOException e) {
            // The original of a copied cache was removed, or belongs to another user.
            return false;
        }
    }

    private void create(Path environment, List<String> request, Cache cache) {
        FileTree.delete(environment);
        // Without --quiet, with which micromamba does not print its errors either.
        List<String> words = new ArrayList<>(List.of(
                client.toString(),
                "create",
                "--yes",
                "--prefix",
                environment.toString(),
                "--override-channels",
                "--channel",
                "conda-forge"));
        words.addAll(request);
        Command.Result result;
        try (CondaHome home = CondaHome.linkedTo(userHome)) {
            result = Command.of(words)
                    .withUserEnvironment()
                    .with(home.variables(cache))
                    .within(INSTALL_LIMIT)
                    .attempt();
        }
        if (!result.ok()) {
            throw new ClusterTrouble(
                    client + " could not install " + request.getLast() + " from conda-forge:\n"
                            + lastLines(result.output()),
                    "Check that conda-forge is reachable and that " + cache.root() + " has room, and run the command"
                            + " again. The client reads a proxy from https_proxy, and a mirror or a certificate"
                            + " authority from ~/.condarc.");
        }
    }

    /** The error follows the client's report of its progress. */
    private static String lastLines(String output) {
        List<String> lines = output.strip().lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - ERROR_LINES), lines.size()));
    }
}
