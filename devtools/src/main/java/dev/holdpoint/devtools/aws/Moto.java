package dev.holdpoint.devtools.aws;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.CacheLock;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A fake AWS: {@code moto_server} from PyPI in a virtual environment below the cache folder. It keeps everything in
 * memory; its deletion protection of RDS and DynamoDB refuses as AWS does, ELB's and CloudFormation's does not.
 *
 * @param folder of the virtual environment
 */
public record Moto(Path folder) {
    /** Under this name it is remembered among the daemons of a cluster. */
    private static final String DAEMON = "moto";

    private static final String VERSION = "5.2.1";
    private static final Duration STARTS_WITHIN = Duration.ofSeconds(60);

    /** It takes a minute and a half of processor time: beside tests with clusters, five minutes were too few. */
    private static final Duration FETCHED_WITHIN = Duration.ofMinutes(20);

    /** The one in the cache, fetched when it is not there yet; empty where Python or PyPI is missing. */
    public static Optional<Moto> find(Cache cache, Progress progress) {
        Path folder = cache.folder("moto").resolve(VERSION);
        if (!Files.isDirectory(folder)) {
            CacheLock.alone(
                    folder.resolveSibling(VERSION + ".lock"),
                    () -> progress.say("waiting for another process that fetches moto"),
                    () -> install(folder, progress));
        }
        return Optional.of(new Moto(folder)).filter(any -> Files.isDirectory(folder));
    }

    private static void install(Path folder, Progress progress) {
        if (Files.isDirectory(folder)) {
            return;
        }
        Path unfinished = folder.resolveSibling(VERSION + ".unfinished");
        FileTree.delete(unfinished);
        Command.Result result =
                progress.step("fetching moto " + VERSION + " (a fake AWS) from PyPI", () -> fetch(unfinished));
        if (result.ok()) {
            move(unfinished, folder);
        } else {
            FileTree.delete(unfinished);
            progress.say("moto could not be installed: " + result.output().strip());
        }
    }

    /** What is said where there is none. */
    public static String missing() {
        return "no moto " + VERSION + ", and it could not be fetched (Python 3 with venv, and PyPI)";
    }

    private static Command.Result fetch(Path folder) {
        Command.Result created = Command.of("python3", "-m", "venv", folder.toString())
                .withUserEnvironment()
                .attempt();
        if (!created.ok()) {
            return created;
        }
        return Command.of(
                        folder.resolve("bin/python").toString(),
                        "-m",
                        "pip",
                        "install",
                        "--quiet",
                        "--disable-pip-version-check",
                        "moto[server]==" + VERSION)
                .withUserEnvironment()
                .with("PIP_NO_CACHE_DIR", "1")
                .within(FETCHED_WITHIN)
                .attempt();
    }

    private static void move(Path from, Path to) {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep " + to, e);
        }
    }

    /** Starts it among the daemons of a cluster unless it runs already; returns when it answers. */
    public void start(Daemons daemons, String address, int port) {
        start(daemons, address, port, List.of("-m", "moto.server", "-H", address, "-p", Integer.toString(port)));
    }

    /** The same with other arguments for Python, such as a script that wraps moto. */
    public void start(Daemons daemons, String address, int port, List<String> arguments) {
        if (daemons.alive(DAEMON).isEmpty()) {
            // the programs of a virtual environment that was moved name the place where it was made
            List<String> words =
                    new ArrayList<>(List.of(folder.resolve("bin/python").toString()));
            words.addAll(arguments);
            daemons.start(
                    DAEMON, words, Map.of("PYTHONDONTWRITEBYTECODE", "1", "MOTO_IAM_LOAD_MANAGED_POLICIES", "true"));
        }
        URI ready = URI.create("http://" + address + ":" + port + "/moto-api/");
        Wait.until("the fake AWS answers at " + ready, STARTS_WITHIN, () -> answers(ready));
    }

    private static boolean answers(URI uri) {
        try {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setConnectTimeout(1000);
            connection.setReadTimeout(5000);
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException e) {
            return false;
        }
    }
}
