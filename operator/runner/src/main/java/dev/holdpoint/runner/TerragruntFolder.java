package dev.holdpoint.runner;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.review.derive.UnitRoleText;
import dev.holdpoint.review.scan.TerragruntFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The copy of the repository in which Terragrunt renders a unit. It has only the files that the scan evaluated, so that
 * Terragrunt finds no other code. A unit with programs gets all its inputs, which its capabilities cover.
 */
final class TerragruntFolder {

    /** Terragrunt asks Git for the repository's root, and a run has no checkout. */
    private static final String GIT = """
            #!/bin/sh
            if [ "$*" = "rev-parse --show-toplevel" ]; then echo "$HOLDPOINT_REPOSITORY"; exit 0; fi
            echo "A Holdpoint run has no Git checkout." >&2
            exit 128
            """;

    private final RunPaths paths;

    TerragruntFolder(RunPaths paths) {
        this.paths = paths;
    }

    Path root() {
        return paths.work().resolve("terragrunt/repository");
    }

    /** The folder with the stand-in for {@code git}. */
    Path programs() {
        return paths.work().resolve("terragrunt/bin");
    }

    void lay(UnitManifest unit) throws IOException, TerragruntFailure {
        for (String file : unit.rendering().wholeTree()
                ? committed(unit)
                : unit.rendering().files()) {
            Path target = root().resolve(file);
            Files.createDirectories(target.getParent());
            Files.copy(paths.tree().resolve(file), target, StandardCopyOption.COPY_ATTRIBUTES);
        }
        for (String file : unit.rendering().code()) {
            withoutRole(root().resolve(file));
        }
        for (String folder : unit.rendering().folders()) {
            Files.createDirectories(root().resolve(folder));
        }
        for (Map.Entry<String, String> dependency : unit.dependencies().entrySet()) {
            stub(Files.createDirectories(root().resolve(dependency.getKey())), dependency.getValue());
        }
        // Enough of a repository for a real git, which a tools image puts before the stand-in.
        Files.createDirectories(root().resolve(".git/objects"));
        Files.createDirectories(root().resolve(".git/refs"));
        Files.writeString(root().resolve(".git/HEAD"), "ref: refs/heads/main\n");
        Path git = Files.writeString(Files.createDirectories(programs()).resolve("git"), GIT);
        Files.setPosixFilePermissions(git, PosixFilePermissions.fromString("r-xr-xr-x"));
        for (String name : unit.rendering().unfound()) {
            requireAbsentAbove(name);
        }
    }

    /** The run's own role takes the place of {@code iam_role}. */
    private static void withoutRole(Path file) throws IOException {
        Optional<String> text = UnitRoleText.withoutRole(Files.readString(file));
        if (text.isPresent()) {
            Files.delete(file);
            Files.writeString(file, text.orElseThrow());
        }
    }

    private void requireAbsentAbove(String name) throws TerragruntFailure {
        for (Path above = root().getParent(); above != null; above = above.getParent()) {
            if (Files.exists(above.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                throw new TerragruntFailure(
                        "find_in_parent_folders would find \"" + name + "\" outside the repository",
                        "Add it to a parent folder of the unit, or search for another name.");
            }
        }
    }

    private List<String> committed(UnitManifest unit) throws IOException {
        try (Stream<Path> all = Files.walk(paths.tree())) {
            return all.filter(Files::isRegularFile)
                    .map(file -> paths.tree().relativize(file).toString())
                    .filter(file -> !unit.origins().containsKey(file)
                            && unit.dependencies().keySet().stream().noneMatch(it -> RepoPath.isWithin(file, it)))
                    .toList();
        }
    }

    /** An empty unit with the pinned outputs takes the place of a dependency, so none of that unit's code runs. */
    private void stub(Path folder, String stack) throws IOException {
        Files.writeString(folder.resolve(TerragruntUnit.FILE), "");
        Files.writeString(folder.resolve("main.tf"), "");
        if (!stack.isEmpty()) {
            Files.copy(WorkDir.upstreamState(paths, stack), folder.resolve("terraform.tfstate"));
        }
    }
}
