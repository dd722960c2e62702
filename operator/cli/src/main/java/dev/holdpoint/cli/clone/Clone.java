package dev.holdpoint.cli.clone;

import dev.holdpoint.cli.host.ProgramCall;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.Stalled;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a local clone's objects byte for byte with the git command. The repository's filters, hooks and attributes are
 * not used.
 */
public final class Clone {
    private static final Pattern TREE_LINE =
            Pattern.compile("([0-7]{6}) (\\S+) ([0-9a-f]{40,64})\t(.*)", Pattern.DOTALL);
    private static final Pattern BLOB_LINE = Pattern.compile("[0-9a-f]+ (\\S+) ([0-9]+)");
    private static final int MAX_LINE = 256;

    private final Path folder;
    private final GitWork git;

    public Clone(Path folder) {
        this(folder, Map.of());
    }

    /** Runs Git with these variables. */
    public Clone(Path folder, Map<String, String> environment) {
        this.folder = folder;
        this.git = new GitWork(folder, environment);
    }

    /** Something in the clone is not as it should be. */
    public static final class Odd extends Exception {
        private static final long serialVersionUID = 1L;

        private final String file;

        Odd(String file, String why) {
            super(why);
            this.file = file;
        }

        public String file() {
            return file;
        }
    }

    public GitWork git() {
        return git;
    }

    public Path folder() {
        return folder;
    }

    /** The commit of the ledger's branch: the remote's as last fetched, else the clone's own; empty without one. */
    public Optional<String> ledger(String remote) {
        String name = RefNames.LEDGER_BRANCH;
        return commit("refs/remotes/" + remote + "/" + name).or(() -> commit(RefNames.LEDGER));
    }

    /** The commit that a full ref points at. */
    public Optional<String> commit(String ref) {
        return git.find("rev-parse", "-q", "--verify", ref + "^{commit}");
    }

    /** A tag object as it stands; empty when there is none, or it is not annotated. */
    public Optional<byte[]> tag(String ref) throws Odd {
        return named(ref + "^{tag}", ref, "tag");
    }

    /** A regular file of a commit. */
    public Optional<byte[]> file(String commit, String path) throws Odd {
        return named(commit + ":" + path, path, "blob");
    }

    private Optional<byte[]> named(String revision, String name, String type) throws Odd {
        Optional<String> id = git.find("rev-parse", "-q", "--verify", revision);
        return id.isEmpty()
                ? Optional.empty()
                : Optional.of(objects(Map.of(name, id.get()), type).get(name));
    }

    /** All files of a commit, by path. */
    public Map<String, byte[]> files(String commit) throws Odd {
        Map<String, String> ids = new LinkedHashMap<>();
        for (String line : git.run("--no-replace-objects", "ls-tree", "-r", "-z", "--full-tree", commit)
                .split("\0")) {
            Matcher entry = TREE_LINE.matcher(line);
            if (entry.matches()) {
                if (!entry.group(1).equals("100644")) {
                    throw new Odd(entry.group(4), "it is no regular file");
                }
                ids.put(entry.group(4), entry.group(3));
            } else if (!line.isEmpty()) {
                throw new Odd(line, "it does not belong in a ledger");
            }
        }
        return objects(ids, "blob");
    }

    /** The entries at or below a path of a commit, as {@code Repository.tree} lists them. */
    public List<TreeEntry> tree(String commit, String path) {
        List<String[]> rows = Stream.of(git.run(
                                "--no-replace-objects",
                                "--literal-pathspecs",
                                "ls-tree",
                                "-r",
                                "-l",
                                "-z",
                                "--full-tree",
                                commit,
                                "--",
                                path.isEmpty() ? "." : path)
                        .split("\0"))
                .filter(line -> !line.isEmpty())
                .limit(Tree.MAX_FILES + 1L)
                .map(line -> line.split(" +|\t", 5))
                .toList();
        try {
            Map<String, byte[]> contents = objects(
                    rows.stream()
                            .filter(row -> row[1].equals("blob") && Long.parseLong(row[3]) <= Tree.MAX_FILE)
                            .collect(Collectors.toMap(
                                    row -> row[4], row -> row[2], (first, second) -> first, LinkedHashMap::new)),
                    "blob");
            byte[] unread = new byte[contents.size() == rows.size() ? 0 : Tree.MAX_FILE + 1];
            return rows.stream()
                    .map(row ->
                            new TreeEntry(row[4], Integer.parseInt(row[0], 8), contents.getOrDefault(row[4], unread)))
                    .toList();
        } catch (Odd e) {
            throw new Stalled("cannot read the commit " + commit + " in this clone; fetch it again: " + e.getMessage());
        }
    }

    private Map<String, byte[]> objects(Map<String, String> ids, String type) throws Odd {
        List<String> command = List.of("git", "-C", folder.toString(), "--no-replace-objects", "cat-file", "--batch");
        try {
            Process process = new ProgramCall(command).input(String.join("\n", ids.values()) + "\n").stream();
            try (var in = new DataInputStream(new BufferedInputStream(process.getInputStream()))) {
                Map<String, byte[]> objects = new TreeMap<>();
                for (String path : ids.keySet()) {
                    objects.put(path, object(in, path, type));
                }
                return objects;
            } finally {
                process.destroy();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("git cat-file broke off", e);
        }
    }

    private static byte[] object(DataInputStream in, String path, String type) throws IOException, Odd {
        String line = line(in);
        Matcher header = BLOB_LINE.matcher(line);
        if (!header.matches() || !header.group(1).equals(type)) {
            throw new Odd(path, "git has no " + type + " there");
        }
        long size = Long.parseLong(header.group(2));
        if (size > Tree.MAX_FILE) {
            throw new Odd(path, "it has " + size + " bytes, at most " + Tree.MAX_FILE + " are read");
        }
        byte[] content = in.readNBytes((int) size);
        in.readByte();
        return content;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c >= 0 && c != '\n' && line.length() < MAX_LINE; c = in.read()) {
            line.append((char) c);
        }
        return line.toString();
    }
}
