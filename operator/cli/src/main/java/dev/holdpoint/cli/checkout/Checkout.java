package dev.holdpoint.cli.checkout;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.adopt.CheckoutStatus;
import dev.holdpoint.cli.adopt.RepositoryIndex;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A repository on this machine, and a root module in it.
 *
 * @param path of the root module, from the root of the repository
 */
public record Checkout(Path root, String path) {
    /**
     * Finds the repository around a root module: by the stack's path if the folder ends with it, else by the nearest {@code .git}. Without
     * either, the folder is the repository.
     *
     * @param stackPath null if unknown
     */
    public static Checkout around(Path folder, String stackPath) throws IOException {
        Path real = folder.toRealPath();
        boolean named = stackPath != null && !stackPath.isEmpty() && real.endsWith(stackPath);
        for (Path root = real; root != null; root = root.getParent()) {
            if (named ? root.resolve(stackPath).equals(real) : Files.exists(root.resolve(".git"))) {
                return new Checkout(root, LocalPaths.relative(root, real));
            }
        }
        return new Checkout(real, "");
    }

    /**
     * Reads the inputs of the stack whose {@code path} is this root module.
     *
     * @param all false to leave out the engine's own folders, and broken links and large files that no engine loads
     */
    public Tree.Reading inputs(StackSpec stack, boolean all) throws IOException {
        // The operator never sees ignored files, such as the .terraform folder of a working copy.
        Set<String> ignored =
                all && stack.capabilities != null ? CheckoutStatus.of(root).ignored() : Set.of();
        Function<String, List<TreeEntry>> files =
                ignored.isEmpty() ? at -> FolderTree.list(root, at, all) : RepositoryIndex.of(root, ignored)::list;
        try {
            return StaticScan.inputs(files, stack).tree();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** A path of the repository as seen from the root module. Places that are no files stay as they are. */
    String fromModule(String file) {
        if (path.isEmpty() || file.startsWith("(") || file.startsWith("spec.")) {
            return file;
        }
        String up = "";
        for (String folder = path + "/"; !folder.isEmpty(); up += "../") {
            if (file.startsWith(folder)) {
                return up + file.substring(folder.length());
            }
            folder = folder.substring(0, folder.lastIndexOf('/', folder.length() - 2) + 1);
        }
        return up + file;
    }
}
