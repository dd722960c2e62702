package dev.holdpoint.cli.checkout;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.change.EditScope;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.InputPaths;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.review.scan.StackScope;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A stack's files in a checkout, read as the operator would read them. */
public record StackCheckout(Path root, StackSpec stack) {
    /** Whether the stack's configuration uses one of these files, or would if it existed. */
    public boolean usesAny(Collection<String> paths) {
        InputPaths used = StaticScan.inputs(path -> FolderTree.list(root, path, false), stack)
                .used();
        return paths.stream().anyMatch(used::contains);
    }

    /** The folders in which these edits may be. The base is not at hand, so the operator checks each module's folder again. */
    public EditScope scope(Collection<String> edited) {
        Function<String, List<TreeEntry>> files = path -> FolderTree.list(root, path, false);
        EditScope scope = StackScope.of(stack, edited, files, files);
        // The checkout may have the rename already, and the files that it removes belong to the change.
        Stream<String> former = Stream.ofNullable(stack.movedFrom)
                .filter(old -> edited.stream()
                        .anyMatch(path -> RepoPath.isWithin(path, old) && !Files.exists(root.resolve(path))));
        return new EditScope(
                scope.stackPath(),
                Stream.concat(scope.sharedPaths().stream(), former).toList());
    }

    /** What the scan refuses, a line each. Nothing is downloaded, so modules from elsewhere are left to the operator. */
    public List<String> refusals() {
        try {
            return new CheckoutScan(new ModuleFolders(), true)
                            .of(
                                    new Checkout(root, Objects.requireNonNullElse(stack.path, "")),
                                    Optional.of(stack),
                                    Optional.empty())
                            .report()
                            .refused()
                            .stream()
                            .map(ScanFinding::text)
                            .toList();
        } catch (IOException e) {
            throw UserError.badInput("cannot read the stack's files in " + root + ": " + e.getMessage());
        }
    }
}
