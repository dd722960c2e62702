package dev.holdpoint.cli.checkout;

import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads a folder on disk as Git would store it. Links are reported as links and not followed. Files that Git never
 * tracks are omitted, and the engine's own folders are listed but not read.
 */
final class FolderTree {
    private static final Set<String> NOT_READ = Set.of(".terraform", "terraform.d");
    private static final Pattern CONFIGURATION = Pattern.compile("\\.(tf|tofu|tfvars)(\\.json)?$");

    private FolderTree() {}

    /** Lists a path of a checkout as {@code Repository.tree} lists one of a commit. */
    static List<TreeEntry> list(Path root, String path, boolean engines) {
        try {
            Path at = root;
            for (String name : path.isEmpty() ? new String[0] : path.split("/", -1)) {
                at = at.resolve(name);
                if (!Files.isDirectory(at, LinkOption.NOFOLLOW_LINKS)) {
                    return Files.exists(at, LinkOption.NOFOLLOW_LINKS)
                            ? List.of(entry(
                                    LocalPaths.relative(root, at),
                                    at,
                                    Files.readAttributes(at, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)))
                            : List.of();
                }
            }
            return entries(root, at, engines, true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The files of a module from another repository.
     *
     * @param engines false to leave out the engine's own folders, and links and large files that no engine loads
     */
    static List<TreeEntry> entries(Path folder, boolean engines) throws IOException {
        return entries(folder, folder, engines, false);
    }

    /** @param links whether links that lead to a file or folder beside them in the checkout are always listed */
    private static List<TreeEntry> entries(Path root, Path folder, boolean engines, boolean links) throws IOException {
        List<TreeEntry> entries = new ArrayList<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path at, BasicFileAttributes attributes) {
                String name = at.equals(folder) ? "" : at.getFileName().toString();
                if (NOT_READ.contains(name)) {
                    if (engines) {
                        entries.add(
                                new TreeEntry(LocalPaths.relative(root, at) + "/any", TreeEntry.REGULAR, new byte[0]));
                    }
                    return FileVisitResult.SKIP_SUBTREE;
                }
                return name.equals(".git") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path at, BasicFileAttributes attributes) throws IOException {
                boolean beside = !engines
                        && !(links && attributes.isSymbolicLink() && staysInside(root, at))
                        && !CONFIGURATION.matcher(at.toString()).find()
                        && (!attributes.isRegularFile() || attributes.size() > Tree.MAX_FILE);
                if (!beside && !at.getFileName().toString().equals(".git")) {
                    entries.add(entry(LocalPaths.relative(root, at), at, attributes));
                }
                return entries.size() > Tree.MAX_FILES ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
            }
        });
        return entries;
    }

    private static boolean staysInside(Path root, Path link) throws IOException {
        return Files.exists(link)
                && !Files.readSymbolicLink(link).isAbsolute()
                && link.toRealPath().startsWith(root)
                && !link.startsWith(link.toRealPath());
    }

    private static TreeEntry entry(String raw, Path file, BasicFileAttributes attributes) throws IOException {
        if (!attributes.isRegularFile()) {
            String target = attributes.isSymbolicLink() ? LocalPaths.withSlashes(Files.readSymbolicLink(file)) : "";
            return new TreeEntry(raw, TreeEntry.LINK, target.getBytes(StandardCharsets.UTF_8));
        }
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            return new TreeEntry(raw, TreeEntry.REGULAR, in.readNBytes(Tree.MAX_FILE + 1));
        }
    }
}
