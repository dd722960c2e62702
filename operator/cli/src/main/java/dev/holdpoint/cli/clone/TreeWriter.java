package dev.holdpoint.cli.clone;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes files into a Git tree without an index or a working tree. */
public record TreeWriter(GitWork git) {
    /** Returns the ID of a tree with these texts at their relative paths, and all else from the base tree or commit. */
    public String write(Optional<String> base, Map<Path, String> files) {
        List<String> entries = new ArrayList<>(list(base, "."));
        for (Path name :
                files.keySet().stream().map(it -> it.getName(0)).distinct().toList()) {
            List<String> old = list(base, name.toString());
            String object = files.containsKey(name)
                    ? "100644 blob " + git.valueFor(files.get(name), "hash-object", "-w", "--no-filters", "--stdin")
                    : "040000 tree "
                            + write(old.stream().findFirst().map(it -> it.split("\\s")[2]), below(name, files));
            entries.removeAll(old);
            entries.add(object + "\t\"" + name.toString().replaceAll("[\"\\\\]", "\\\\$0") + '"');
        }
        // A partial clone lacks the other files' objects.
        return git.valueFor(String.join("\n", entries), "mktree", "--missing");
    }

    private static Map<Path, String> below(Path folder, Map<Path, String> files) {
        return files.keySet().stream()
                .filter(it -> it.startsWith(folder))
                .collect(Collectors.toMap(folder::relativize, files::get));
    }

    /** With quoted names, which keep their bytes in any encoding. */
    private List<String> list(Optional<String> tree, String path) {
        return tree.stream()
                .flatMap(id -> git.run(
                                "-c",
                                "core.quotePath=true",
                                "--literal-pathspecs",
                                "ls-tree",
                                "--full-tree",
                                id,
                                "--",
                                path)
                        .lines())
                .toList();
    }
}
