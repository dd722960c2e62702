package dev.holdpoint.cli.folder;

import dev.holdpoint.cli.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/** The files that come with the CLI: those of a release archive, or of a clone. */
public record Home(Path root) {
    /** @throws UserError if the CLI was not started by one of its launchers */
    public static Home ofLauncher() {
        String root = System.getProperty("holdpoint.home");
        if (root == null) {
            throw UserError.badInput(
                    "this command needs the Helm chart; run it from a release archive (bin/holdpoint) or a clone (./holdpoint)");
        }
        return new Home(Path.of(root));
    }

    public Path chart() {
        return root.resolve("charts/holdpoint");
    }

    /** Helm of the release archive. A clone has none. */
    public Optional<Path> helm() {
        return Optional.of(root.resolve("libexec/helm")).filter(Files::isExecutable);
    }

    /** The image of this release, by digest. A clone names none. */
    public Optional<String> image() {
        return release("image");
    }

    /** The processor architecture of an image, if it is this release's under any name and the release records it. */
    public Optional<String> architectureOf(String image) {
        return image().filter(own -> image.endsWith(own.substring(own.indexOf('@') + 1)))
                .flatMap(own -> release("architecture"));
    }

    private Optional<String> release(String property) {
        Path file = root.resolve("release.properties");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Properties release = new Properties();
        try (java.io.Reader reader = Files.newBufferedReader(file)) {
            release.load(reader);
        } catch (IOException e) {
            throw UserError.badInput("cannot read " + file + "; unpack the release archive again");
        }
        return Optional.ofNullable(release.getProperty(property)).filter(value -> !value.isBlank());
    }
}
