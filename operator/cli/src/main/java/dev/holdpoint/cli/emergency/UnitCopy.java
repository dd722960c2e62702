package dev.holdpoint.cli.emergency;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.cli.host.FileAccess;
import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.core.scan.terragrunt.TerragruntUnit;
import dev.holdpoint.review.derive.UnitRoleText;
import dev.holdpoint.review.scan.AwsRoleOverride;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The copy of the checkout in which on-call's Terragrunt runs. No flag of Terragrunt turns {@code iam_role} off, so the copy lacks it,
 * as that of a run does. Each command refreshes the copy first, and thus sees uncommitted edits.
 */
final class UnitCopy {
    static final String REFRESH = "--refresh-unit";
    static final String PROVIDERS = "--override-providers";

    private final Path checkout;
    private final Path folder;
    private final Path added;
    private final Path copy;

    UnitCopy(Path checkout, Path folder) {
        this.checkout = checkout;
        this.folder = folder;
        added = folder.resolve("added");
        copy = folder.resolve("repository");
    }

    /**
     * Returns the shell function that takes the place of {@code terragrunt}.
     *
     * @param files the overrides and the stand-ins for dependencies, by path from the repository's root
     */
    String write(SignedStack stack, Map<String, String> files) throws IOException {
        delete(added);
        Files.createDirectories(folder);
        // The copy gets plan files, which contain secrets.
        FileAccess.restrictToOwner(folder);
        for (Map.Entry<String, String> file : files.entrySet()) {
            if (Files.isDirectory(checkout.resolve(file.getKey()).getParent())) {
                Path path = added.resolve(file.getKey());
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.getValue());
            }
        }
        String name = ShellWord.of(stack.name());
        // Terragrunt passes remote_state as arguments, which would win over the override file.
        Path engine = program("engine", """
            #!/bin/sh
            set -e
            if [ -e %s ]; then
              for word do
                shift
                case $word in -backend-config=*) ;; *) set -- "$@" "$word" ;; esac
              done
              </dev/null holdpoint stack sign-in %s --override-providers
            fi
            exec %s "$@"
            """.formatted(BackendFile.OVERRIDE, name, stack.engine()));
        Path terragrunt = program("terragrunt", """
            #!/bin/sh
            set -e
            holdpoint stack sign-in %s --refresh-unit --repo %s
            unit=%s
            [ "$(pwd -P)" = "$(cd "$unit" && pwd -P)" ] || { echo "This shell has the emergency login of $unit. Run terragrunt there." >&2; exit 2; }
            cd %s
            export TG_TF_PATH=%s
            exec terragrunt "$@"
            """.formatted(
                        name,
                        ShellWord.of(checkout),
                        ShellWord.of(checkout.resolve(stack.folder())),
                        ShellWord.of(copy.resolve(stack.folder())),
                        ShellWord.of(engine)));
        return "terragrunt() { " + ShellWord.of(terragrunt) + " \"$@\"; }\n";
    }

    private Path program(String name, String text) throws IOException {
        return FileAccess.restrictToOwner(Files.writeString(folder.resolve(name), text));
    }

    /** Replaces the copied files, and keeps those that Terragrunt and the engine wrote. */
    void refresh() throws IOException {
        if (!Files.isDirectory(added)) {
            throw UserError.badInputLine("this clone has no emergency login for the unit; sign in again");
        }
        Path list = folder.resolve("copied");
        for (String file : names(Files.exists(list) ? Files.readString(list) : "")) {
            Files.deleteIfExists(copy.resolve(file));
        }
        Map<String, Path> sources = new TreeMap<>();
        for (String listed : names(new GitWork(checkout).value("ls-files", "-z", "-co", "--exclude-standard"))) {
            // Git lists a submodule as one path.
            for (Path file : files(checkout.resolve(listed))) {
                Path name = checkout.relativize(file);
                if (!name.endsWith(".git") && !Files.exists(added.resolve(name).resolveSibling(TerragruntUnit.FILE))) {
                    sources.put(LocalPaths.withSlashes(name), file);
                }
            }
        }
        files(added).forEach(it -> sources.put(LocalPaths.relative(added, it), it));
        Files.writeString(list, String.join("\0", sources.keySet()));
        for (Map.Entry<String, Path> source : sources.entrySet()) {
            Path target = copy.resolve(source.getKey());
            Files.createDirectories(target.getParent());
            Files.copy(
                    source.getValue(),
                    target,
                    LinkOption.NOFOLLOW_LINKS,
                    StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.COPY_ATTRIBUTES);
            if (source.getKey().endsWith(".hcl") && Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) {
                removeRole(target);
            }
        }
        // Terragrunt asks Git for the repository's root.
        new GitWork(copy).value("init", "--quiet");
    }

    private static void removeRole(Path file) throws IOException {
        Optional<String> text = UnitRoleText.withoutRole(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        if (text.isPresent()) {
            Files.delete(file);
            Files.writeString(file, text.orElseThrow());
        }
    }

    /** Overrides the roles in the engine's folder, whose files Terragrunt has just downloaded or generated. */
    static void overrideProviders(Path module) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(module, "*.{tf,tofu,tf.json,tofu.json}")) {
            for (Path file : all) {
                files.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
        Optional<byte[]> roles = AwsRoleOverride.ofGenerated(
                files,
                files.keySet().stream()
                        .filter(it -> !it.matches("holdpoint_.*_override\\.tf"))
                        .toList());
        Path override = module.resolve(AwsRoleOverride.GENERATED);
        Files.deleteIfExists(override);
        if (roles.isPresent()) {
            Files.write(override, roles.get());
        }
    }

    void remove() throws IOException {
        for (Path file : files(copy)) {
            if (file.endsWith("errored.tfstate")) {
                throw UserError.badInputLine("deleted the credentials, but " + file
                        + " is a state that an apply could not store; move it elsewhere, and run this again");
            }
        }
        delete(folder);
    }

    private static List<String> names(String separated) {
        return Stream.of(separated.split("\0", -1)).filter(it -> !it.isEmpty()).toList();
    }

    private static List<Path> files(Path top) throws IOException {
        return below(top).stream()
                .filter(it -> !Files.isDirectory(it, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    private static void delete(Path top) throws IOException {
        for (Path path : below(top)) {
            Files.delete(path);
        }
    }

    /** A folder comes after its contents. */
    private static List<Path> below(Path top) throws IOException {
        if (!Files.exists(top, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(top)) {
            return all.sorted(Comparator.reverseOrder()).toList();
        }
    }
}
