package dev.holdpoint.e2e.demo;

import dev.holdpoint.e2e.cluster.Cache;
import dev.holdpoint.e2e.cluster.Command;
import dev.holdpoint.e2e.cluster.FileTree;
import dev.holdpoint.e2e.cluster.Progress;
import dev.holdpoint.e2e.cluster.TextFile;
import dev.holdpoint.e2e.registry.CondaProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The state that the example's team had before Holdpoint. The real engine makes it, with a local backend in place of S3.
 *
 * @param root the project's root
 */
public record ExistingState(Path root, Cache cache, Progress progress) {

    /** Applies live/prod in a copy of the example, and returns the file with the output of {@code state pull}. */
    Path pull(Path engine, Path folder, String databasePassword) {
        Path copy = folder.resolve("before-holdpoint");
        FileTree.delete(copy);
        Command.of("cp", "-R", root.resolve("examples/shop").toString(), copy.toString())
                .run();
        Path module = copy.resolve("live/prod");
        TextFile.write(module.resolve("backend_override.tf"), "terraform {\n  backend \"local\" {}\n}\n");
        CondaProvider random = CondaProvider.RANDOM;
        Path unpacked = random.install(cache, progress);
        Path plugins = copy.resolve("plugins");
        Path version = plugins.resolve("registry.opentofu.org")
                .resolve(random.source())
                .resolve(random.version());
        try {
            Files.createSymbolicLink(Files.createDirectories(version).resolve(unpacked.getFileName()), unpacked);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot link the provider into " + plugins, e);
        }
        Command.of(engine.toString(), "init", "-input=false", "-plugin-dir=" + plugins)
                .in(module)
                .run();
        Command.of(engine.toString(), "apply", "-input=false", "-auto-approve", "-var-file=prod.tfvars")
                .with("TF_VAR_db_password", databasePassword)
                .in(module)
                .run();
        return TextFile.write(
                folder.resolve("prod.tfstate"),
                Command.of(engine.toString(), "state", "pull").in(module).run());
    }
}
