package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Finds Go when a program has to be built. A machine without a recent Go gets the toolchain that Go itself would fetch,
 * as a module from the module proxy (https://go.dev/doc/toolchain#download), pinned by the digest of its archive.
 */
final class GoToolchain {
    private static final String VERSION = "1.26.8";
    private static final int OLDEST_MINOR = 26;
    private static final Pattern RELEASE = Pattern.compile("^go1\\.([0-9]+)");

    /** By {@code os.arch} of Java: Go's name for it, and SHA-256 of the archive that the checksum database vouched for. */
    private static final Map<String, String[]> ARCHIVES = Map.of(
            "amd64", new String[] {"amd64", "30c2b1bf7dcc88d3eb0a1364e47ddd9128edb3110a30e8a0ef61cd5856b31de7"},
            "aarch64", new String[] {"arm64", "02b36b6787b3ac767668f630e2998df45a3b1f9ffee08d1bf3ef6487cd658d99"});

    private GoToolchain() {}

    /** The {@code go} of the PATH if it is recent enough, else the one in the cache, which is fetched on first use. */
    static String program(Cache cache, Progress progress) {
        if (version("go").isPresent()) {
            return "go";
        }
        Path folder = cache.folder("tools").resolve("go");
        Path own = folder.resolve("bin/go");
        CacheLock.alone(
                folder.resolveSibling("go.lock"),
                () -> progress.say("another holdpoint is fetching Go; waiting for it"),
                () -> {
                    if (!Files.isExecutable(own)) {
                        progress.step("fetching Go " + VERSION + " (70 MB)", () -> fetchOrExplain(folder));
                    }
                });
        if (version(own.toString()).isEmpty()) {
            throw new ClusterTrouble("the Go in " + folder + " does not run", "Remove that folder and try again.");
        }
        return own.toString();
    }

    /** As {@code go1.26.8}; empty when the program is missing or too old. */
    static Optional<String> version(String program) {
        Command.Result go = Command.of(program, "env", "GOVERSION")
                .with("GOTOOLCHAIN", "local")
                .attempt();
        Matcher release = RELEASE.matcher(go.output());
        return go.ok() && release.find() && Integer.parseInt(release.group(1)) >= OLDEST_MINOR
                ? Optional.of(go.output().strip())
                : Optional.empty();
    }

    private static void fetchOrExplain(Path folder) {
        String remedy = "Install Go 1.26 or newer (https://go.dev/dl) and put `go` on the PATH.";
        try {
            FileTree.delete(folder);
            fetch(folder);
        } catch (IOException e) {
            throw new ClusterTrouble("Go could not be fetched: " + e, remedy, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterTrouble("interrupted while Go was fetched", remedy, e);
        }
    }

    private static void fetch(Path folder) throws IOException, InterruptedException {
        String[] archive = ARCHIVES.get(System.getProperty("os.arch"));
        if (archive == null) {
            throw new IOException("no Go is known for " + System.getProperty("os.arch"));
        }
        Files.createDirectories(folder.getParent());
        Path zip = Files.createTempFile(folder.getParent(), "go", ".zip");
        Path unpacked = Files.createTempDirectory(folder.getParent(), "go");
        try {
            URI from = URI.create(
                    proxy() + "/golang.org/toolchain/@v/v0.0.1-go" + VERSION + ".linux-" + archive[0] + ".zip");
            HttpResponse<Path> answer = HttpClient.newBuilder()
                    .followRedirects(HttpClient.Redirect.NORMAL)
                    .build()
                    .send(HttpRequest.newBuilder(from).build(), HttpResponse.BodyHandlers.ofFile(zip));
            if (answer.statusCode() != 200) {
                throw new IOException(from + " answered " + answer.statusCode());
            }
            if (!Digest.of(zip).equals(archive[1])) {
                throw new IOException(from + " is not the archive that is expected: " + Digest.of(zip));
            }
            unpack(zip, unpacked);
            Files.move(unpacked, folder, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(zip);
            FileTree.delete(unpacked);
        }
    }

    /** The first of {@code GOPROXY}, as Go reads it; {@code direct} and {@code off} are no address. */
    private static String proxy() {
        return Optional.ofNullable(UserEnvironment.variables().get("GOPROXY"))
                .map(list -> list.split("[,|]")[0])
                .filter(first -> first.startsWith("http"))
                .map(first -> first.replaceFirst("/+$", ""))
                .orElse("https://proxy.golang.org");
    }

    /** Without the folder of the module; archives of modules know no permissions. */
    private static void unpack(Path zip, Path folder) throws IOException {
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                String name = entry.getName().substring(entry.getName().indexOf('/', "golang.org/".length()) + 1);
                Path file = folder.resolve(name).normalize();
                if (!file.startsWith(folder)) {
                    throw new IOException("the archive reaches outside: " + name);
                }
                Files.createDirectories(file.getParent());
                Files.copy(in, file);
                if (name.startsWith("bin/") || name.startsWith("pkg/tool/")) {
                    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
                }
            }
        }
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
