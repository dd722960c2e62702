package dev.holdpoint.e2e.forge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** GitHub's OpenAPI descriptions, which npm fetches into the cache at the first use. */
final class GitHubDescriptionFiles {
    static final String GITHUB_COM = "api.github.com.json";

    /** The oldest Enterprise Server that the package describes. */
    static final String ENTERPRISE_SERVER = "ghes-3.17.json";

    private static final String VERSION = "24.0.0";
    private static final String SHA256 = "947ca03fcac48ad091aced18dae7a94ad1a75ebcdfa5d6f82dd80b3711e37c8a";
    private static final ObjectMapper JSON = new ObjectMapper();

    private GitHubDescriptionFiles() {}

    /** False on a machine that has neither the files nor npm. */
    static boolean available() {
        return Files.exists(folder().resolve(ENTERPRISE_SERVER))
                || Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "npm")));
    }

    static synchronized JsonNode read(String name) {
        try {
            if (!Files.exists(folder().resolve(name))) {
                fetch();
            }
            return JSON.readTree(folder().resolve(name).toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path folder() {
        return Cache.ofThisMachine().folder("tools", "octokit-openapi-" + VERSION);
    }

    private static void fetch() throws IOException {
        Path work = Files.createTempDirectory(folder(), "download");
        try {
            Command.of("npm", "pack", "--ignore-scripts", "--silent", "@octokit/openapi@" + VERSION)
                    .in(work)
                    .within(Duration.ofMinutes(10))
                    .run();
            Path archive = work.resolve("octokit-openapi-" + VERSION + ".tgz");
            if (!Digest.of(archive).equals(SHA256)) {
                throw new IllegalStateException("@octokit/openapi " + VERSION + " does not have the SHA-256 " + SHA256
                        + "; check the registry that npm is configured with");
            }
            String generated = "package/generated/";
            Command.of("tar", "xzf", archive.toString(), generated + GITHUB_COM, generated + ENTERPRISE_SERVER)
                    .in(work)
                    .run();
            for (String name : List.of(GITHUB_COM, ENTERPRISE_SERVER)) {
                ObjectNode description = (ObjectNode)
                        JSON.readTree(work.resolve(generated + name).toFile());
                description
                        .retain("paths", "components")
                        .withObject("/components")
                        .remove("examples");
                removeProse(description);
                JSON.writeValue(work.resolve(name).toFile(), description);
                Files.move(work.resolve(name), folder().resolve(name), StandardCopyOption.ATOMIC_MOVE);
            }
        } finally {
            FileTree.delete(work);
        }
    }

    /** Most of the file is text for people, which would be parsed again in every test run. */
    private static void removeProse(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(List.of("examples", "externalDocs", "x-github-breaking-changes"));
            if (object.path("description").isTextual()) {
                object.remove("description");
            }
        }
        node.forEach(GitHubDescriptionFiles::removeProse);
    }
}
