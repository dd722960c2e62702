package dev.holdpoint.cli.adopt;

import dev.holdpoint.cli.host.LocalPaths;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.review.scan.ConfigurationParser;
import dev.holdpoint.settings.TextEncoding;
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
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The files of a checkout, listed once and read on demand. No link out of the checkout is followed. */
public final class RepositoryIndex {
    /** The scan refuses these folders whatever they contain, so one placeholder stands for their files. */
    private static final Set<String> ENGINE_FOLDERS = Set.of(".terraform", "terraform.d");

    private static final Pattern CONFIGURATION = Pattern.compile("[^.].*\\.(tf|tofu)(\\.json)?", Pattern.DOTALL);

    private enum Type {
        FILE,
        LINK,
        OTHER,
        PLACEHOLDER
    }

    private record Item(Path file, Type type) {}

    private final Path root;
    private final Set<String> ignored;
    private final NavigableMap<String, Item> items = new TreeMap<>();
    private final Set<String> nestedCheckouts = new TreeSet<>();
    private final Set<String> unreadable = new TreeSet<>();

    private UntrackedFiles workingCopy = UntrackedFiles.NONE;
    private Optional<RepositoryIndex> base = Optional.empty();

    private RepositoryIndex(Path root, Set<String> ignored) {
        this.ignored = ignored;
        this.root = root;
    }

    /** @param ignored files and folders that Git ignores, which the operator will never see */
    public static RepositoryIndex of(Path checkout, Set<String> ignored) throws IOException {
        RepositoryIndex index = new RepositoryIndex(checkout.toRealPath(), ignored);
        Files.walkFileTree(index.root, index.new Walk());
        return index;
    }

    /** Adds the files that a person has beside the repository's. They are in no listing, since runs will not see them. */
    public RepositoryIndex with(UntrackedFiles copy) {
        workingCopy = copy;
        return this;
    }

    /** Marks this checkout as a commit that is not merged into the given one. */
    public RepositoryIndex proposedOn(RepositoryIndex baseBranch) {
        base = Optional.of(baseBranch);
        return this;
    }

    /** Whether the base branch has no configuration in this folder yet. */
    boolean isProposed(String folder) {
        return base.filter(it -> it.paths().stream()
                        .noneMatch(path -> RepoPaths.parent(path).equals(folder)
                                && CONFIGURATION.matcher(RepoPaths.name(path)).matches()))
                .isPresent();
    }

    UntrackedFiles workingCopy() {
        return workingCopy;
    }

    /** A file of the person's working copy, or else of this checkout, that neither is a link nor is in a linked folder. */
    Optional<Path> untrackedFile(String path) {
        return workingCopy
                .file(path)
                .or(() -> RepoPaths.upwards(path).stream()
                        .filter(ignored::contains)
                        .findFirst()
                        .map(any -> root.resolve(path)))
                .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        && !Files.isSymbolicLink(file.getParent()));
    }

    /** Whether only the working copy has this file. */
    boolean isLocal(String path) {
        return !has(path) && workingCopy.files().contains(path);
    }

    private final class Walk extends SimpleFileVisitor<Path> {

        @Override
        public FileVisitResult preVisitDirectory(Path at, BasicFileAttributes attributes) {
            String path = path(at);
            if (isLeftOut(path)) {
                return FileVisitResult.SKIP_SUBTREE;
            }
            if (ENGINE_FOLDERS.contains(RepoPaths.name(path))) {
                items.put(path + "/any", new Item(at, Type.PLACEHOLDER));
                return FileVisitResult.SKIP_SUBTREE;
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path at, BasicFileAttributes attributes) {
            String path = path(at);
            if (!isLeftOut(path)) {
                Type other = attributes.isSymbolicLink() ? Type.LINK : Type.OTHER;
                items.put(path, new Item(at, attributes.isRegularFile() ? Type.FILE : other));
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path at, IOException failure) throws IOException {
            if (at.equals(root)) {
                throw failure;
            }
            if (!ignored.contains(path(at))) {
                unreadable.add(path(at));
            }
            return FileVisitResult.CONTINUE;
        }

        private boolean isLeftOut(String path) {
            boolean git = RepoPaths.name(path).equals(".git");
            if (git && path.contains("/")) {
                nestedCheckouts.add(RepoPaths.parent(path));
            }
            return git || ignored.contains(path);
        }
    }

    /** A URI keeps the bytes of a name, which {@code toString} loses where the locale is C. */
    private String path(Path file) {
        String path = LocalPaths.relative(root, file);
        return path.chars().allMatch(c -> c < 0x80)
                ? path
                : root.toUri().relativize(file.toUri()).getPath().replaceFirst("/$", "");
    }

    String name() {
        return root.getFileName() == null ? "" : root.getFileName().toString();
    }

    /** All files and links, sorted. */
    public Set<String> paths() {
        return items.keySet();
    }

    boolean has(String path) {
        return items.containsKey(path);
    }

    /** Whether a file exists, even if Git ignores it. */
    boolean isOnDisk(String path) {
        return has(path) || ignored.contains(path);
    }

    /** Submodules and other clones inside the checkout. */
    Set<String> nestedCheckouts() {
        return nestedCheckouts;
    }

    /** Files and folders that this user may not read. */
    Set<String> unreadable() {
        return unreadable;
    }

    static boolean isConfiguration(String path) {
        return CONFIGURATION.matcher(RepoPaths.name(path)).matches();
    }

    /** The file that a path is or links to; empty if there is none inside the checkout. */
    Optional<String> real(String path) {
        Item item = items.get(path);
        if (item == null || item.type() != Type.LINK) {
            return Optional.of(path).filter(any -> item != null && item.type() == Type.FILE);
        }
        try {
            Path target = item.file().toRealPath();
            return target.startsWith(root) ? real(path(target)) : Optional.empty();
        } catch (IOException e) {
            // The scan reports a broken link if a stack needs it.
            return Optional.empty();
        }
    }

    /** The text of a file or the reason why it has none; empty if there is no such file. */
    public Optional<Parsed<String>> text(String path) {
        return real(path).map(file -> {
            try {
                byte[] bytes = entry(file, items.get(file)).content();
                return bytes.length > Tree.MAX_FILE
                        ? new Parsed.Bad<>("it has more than " + Tree.MAX_FILE + " bytes")
                        : TextEncoding.decode(bytes);
            } catch (UncheckedIOException e) {
                unreadable.add(file);
                return new Parsed.Bad<>("it cannot be read");
            }
        });
    }

    /** A parsed HCL or JSON file; empty if it is missing or unreadable, which the scan reports. */
    Optional<Body> body(String path) {
        if (isLocal(path)) {
            return workingCopy.variables(path) instanceof Parsed.Ok<Body>(var body)
                    ? Optional.of(body)
                    : Optional.empty();
        }
        return text(path)
                .flatMap(text -> text instanceof Parsed.Ok<String>(var ok)
                        ? ConfigurationParser.parse(path, ok)
                        : Optional.empty());
    }

    /** Lists a path as {@code Repository.tree} lists one of a commit. */
    public List<TreeEntry> list(String path) {
        for (String at : RepoPaths.upwards(path)) {
            if (items.containsKey(at)) {
                return List.of(entry(at, items.get(at)));
            }
        }
        List<TreeEntry> entries = new ArrayList<>();
        // '0' is the character after '/'.
        for (var item : (path.isEmpty() ? items : items.subMap(path + "/", path + "0")).entrySet()) {
            entries.add(entry(item.getKey(), item.getValue()));
            if (entries.size() > Tree.MAX_FILES) {
                break;
            }
        }
        return entries;
    }

    private static TreeEntry entry(String path, Item item) {
        try {
            return switch (item.type()) {
                case PLACEHOLDER -> new TreeEntry(path, TreeEntry.REGULAR, new byte[0]);
                case OTHER -> new TreeEntry(path, TreeEntry.LINK, new byte[0]);
                case LINK ->
                    new TreeEntry(
                            path,
                            TreeEntry.LINK,
                            LocalPaths.withSlashes(Files.readSymbolicLink(item.file()))
                                    .getBytes(StandardCharsets.UTF_8));
                case FILE -> {
                    try (InputStream in = Files.newInputStream(item.file(), LinkOption.NOFOLLOW_LINKS)) {
                        yield new TreeEntry(path, TreeEntry.REGULAR, in.readNBytes(Tree.MAX_FILE + 1));
                    }
                }
            };
        } catch (IOException e) {
            throw new UncheckedIOException(path, e);
        }
    }
}
