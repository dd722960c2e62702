package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.install.TofuFolder;
import dev.holdpoint.devtools.registry.CondaProvider;
import java.nio.file.Path;
import java.util.Map;

/**
 * The state that {@code examples/shop} had before Holdpoint. The real engine makes it, with a local backend in place of S3.
 *
 * @param root the project's root
 */
public record ExistingState(Path root, Cache cache, Progress progress) {

    /** Applies a stack in a copy of the example, and returns its folder there. */
    TofuFolder apply(Path engine, Path folder, String stack, String databasePassword) {
        Path copy = folder.resolve("before-holdpoint");
        FileTree.delete(copy);
        Command.of("cp", "-R", root.resolve("examples/shop").toString(), copy.toString())
                .run();
        TofuFolder laptop = new TofuFolder(
                engine, copy.resolve("live").resolve(stack), Map.of("TF_VAR_db_password", databasePassword));
        TextFile.write(laptop.module().resolve("backend_override.tf"), "terraform {\n  backend \"local\" {}\n}\n");
        laptop.init(CondaProvider.RANDOM, CondaProvider.RANDOM.install(cache, progress));
        laptop.tofu("apply", "-input=false", "-auto-approve", "-var-file=" + stack + ".tfvars")
                .run();
        return laptop;
    }
}
