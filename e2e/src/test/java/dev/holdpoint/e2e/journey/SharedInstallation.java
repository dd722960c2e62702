package dev.holdpoint.e2e.journey;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The installation that the journeys share, made by {@code init} and {@code install} with their defaults. With {@code -Dholdpoint.keep=true}
 * it outlives the run, and later runs use it for as long as the product and the repository's files stay the same.
 *
 * @param folder for what later runs must know of it
 */
public record SharedInstallation(TeamSite site, Path folder) implements AutoCloseable {
    /** The repository's first commit, with a folder for each journey. */
    static final Path FILES = TeamSite.ROOT.resolve("e2e/src/test/resources/journeys");

    private static final boolean KEPT = Boolean.getBoolean("holdpoint.keep");
    private static final String NAME = KEPT ? "journeys" : EmptyCluster.SHARED;

    static SharedInstallation start() throws IOException {
        InstalledCluster.trouble().ifPresent(why -> abort(why));
        Path folder = Cache.ofThisMachine().folder("clusters", NAME, "journeys");
        String build = buildDigest();
        if (KEPT) {
            EmptyCluster earlier = EmptyCluster.named(NAME);
            if (earlier.cluster().status().running()
                    && TextFile.readIfThere(folder.resolve("build")).equals(Optional.of(build))) {
                return new SharedInstallation(new TeamSite(NAME, FILES), folder);
            }
            System.err.println("The cluster " + NAME + " does not run this build, so it is created again.");
            earlier.close();
        }
        SharedInstallation installation = new SharedInstallation(new TeamSite(NAME, FILES), folder);
        try {
            TextFile.write(folder.resolve("install.log"), installation.site.installForThree());
        } catch (IOException | RuntimeException e) {
            installation.site.describe();
            installation.close();
            throw e;
        }
        TextFile.write(folder.resolve("build"), build);
        return installation;
    }

    private static String buildDigest() throws IOException {
        StringBuilder digests = new StringBuilder();
        for (Path part : List.of(Images.jar(TeamSite.ROOT), TeamSite.ROOT.resolve("charts"), FILES)) {
            try (Stream<Path> files = Files.walk(part)) {
                files.filter(Files::isRegularFile).sorted().forEach(file -> digests.append(Digest.of(file)));
            }
        }
        return Digest.of(digests.toString());
    }

    /** The output of {@code holdpoint install}. */
    String installOutput() throws IOException {
        return Files.readString(folder.resolve("install.log"));
    }

    /** The name itself on first use in this installation, and afterwards with a number that is new. */
    public String unused(String name) {
        Path counter = folder.resolve("uses").resolve(name);
        int use = TextFile.readIfThere(counter).map(Integer::parseInt).orElse(0) + 1;
        TextFile.write(counter, Integer.toString(use));
        return use == 1 ? name : name + use;
    }

    @Override
    public void close() {
        if (!KEPT) {
            site.close();
        }
    }
}
