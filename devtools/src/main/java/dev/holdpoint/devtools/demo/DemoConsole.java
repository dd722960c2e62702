package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Runs the console beside the demo's cluster, on loopback, so that its address works without a port forward. */
public final class DemoConsole {
    private static final String NAME = "console";
    private static final Pattern ADDRESS = Pattern.compile("The console is at (\\S+)\n");

    private DemoConsole() {}

    /**
     * Starts the console, or restarts it, and returns its address.
     *
     * @param guests the cluster's other processes, which end when the cluster is stopped
     */
    public static String start(DemoSite site, Daemons guests) {
        guests.stop(NAME, Duration.ofSeconds(5));
        Path credentials = site.folder().resolve("console-git");
        try {
            Files.createDirectories(credentials);
            Files.deleteIfExists(guests.log(NAME));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map.of("url", site.gitUrl(), "username", "reader", "password", site.password("reader"))
                .forEach((key, value) -> TextFile.write(credentials.resolve(key), value));
        guests.start(
                NAME,
                List.of(
                        site.holdpoint().toAbsolutePath().toString(),
                        "console",
                        "--port=0",
                        "--kubeconfig=" + site.cluster().adminKubeconfig(),
                        "--root=" + site.rosterRoot(),
                        "--credentials=" + credentials),
                Map.of());
        Wait.until(
                "the console has started",
                Duration.ofMinutes(2),
                () -> address(guests).isPresent() || guests.alive(NAME).isEmpty());
        return address(guests)
                .orElseThrow(() -> new ClusterTrouble("the console did not start", "See " + guests.log(NAME) + "."));
    }

    private static Optional<String> address(Daemons guests) {
        return TextFile.readIfThere(guests.log(NAME))
                .flatMap(log -> ADDRESS.matcher(log).results().findFirst())
                .map(found -> found.group(1));
    }
}
