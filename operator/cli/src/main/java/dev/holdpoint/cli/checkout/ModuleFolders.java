package dev.holdpoint.cli.checkout;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.LocalModuleDownloads;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModuleRequest;
import dev.holdpoint.ports.NotYet;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The modules that a stack shares, as folders on this machine. */
public final class ModuleFolders {
    @Option(
            names = "--module",
            paramLabel = "NAME=DIR",
            description =
                    "where a module lies that the stack lists, from the root of its package (a clone at its commit, or what"
                            + " `init` left in .terraform/modules); may be given several times")
    private Map<String, Path> folders = new LinkedHashMap<>();

    public boolean isEmpty() {
        return folders.isEmpty();
    }

    private Optional<Function<StackSpec, ModulePackage.Supply>> downloads = Optional.empty();

    public void downloadFrom(ModulePackage.Supply supply) {
        downloads = Optional.of(stack -> supply);
    }

    /** The same as {@link #with(Tree, StackSpec, boolean, boolean)}, with downloads. */
    public Tree.Reading with(Tree own, StackSpec stack, boolean all) {
        return with(own, stack, all, false);
    }

    /**
     * A tree with the modules that it calls.
     *
     * @param all whether links and large files beside a configuration count, too
     * @param offline whether to leave out the modules that a stack with {@code moduleDownloads} does not list
     * @ when one that the stack lists is called and not given: nothing is judged without it
     */
    public Tree.Reading with(Tree own, StackSpec stack, boolean all, boolean offline) {
        Map<String, List<TreeEntry>> given = new LinkedHashMap<>();
        for (Map.Entry<String, Path> one : folders.entrySet()) {
            given.put(one.getKey(), entries(one.getValue(), all));
        }
        Set<String> missing = new TreeSet<>();
        Tree.Reading reading;
        try {
            reading = StaticScan.whole(
                    own,
                    stack,
                    module -> {
                        if (!given.containsKey(module.name)) {
                            missing.add(module.name + " (" + module.source + ")");
                        }
                        return given.getOrDefault(module.name, List.of());
                    },
                    request -> offline ? Optional.empty() : download(stack, request));
        } catch (Stalled | Unavailable | NotYet e) {
            throw UserError.badInput("not judged: a module cannot be downloaded: " + e.getMessage());
        }
        if (!missing.isEmpty()) {
            throw UserError.badInput("not judged: modules from elsewhere are called whose files are not at hand: "
                    + String.join(", ", missing) + "; say where each lies with --module NAME=DIR");
        }
        return reading;
    }

    private Optional<ModulePackage> download(StackSpec stack, ModuleRequest request) {
        if (downloads.isEmpty()) {
            downloads = Optional.of(new LocalModuleDownloads(System.getenv())::of);
        }
        return downloads.get().apply(stack).get(request);
    }

    private static List<TreeEntry> entries(Path folder, boolean all) {
        if (!Files.isDirectory(folder)) {
            throw UserError.badInput(folder + " is no folder");
        }
        try {
            return FolderTree.entries(folder.toRealPath(), all);
        } catch (IOException e) {
            throw UserError.badInput("cannot read " + folder + ": " + e.getMessage());
        }
    }
}
