package dev.holdpoint.devtools.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Imports an image into containerd. The digest is read from the list of images, because containerd 2 shortens names and
 * digests in the output of an import.
 *
 * @param ctr the words that start {@code ctr} for the namespace of Kubernetes
 */
record ImageImport(List<String> ctr) {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** Two imports of one name would move each other's tag. */
    private static final Map<String, Object> LOCKS = new ConcurrentHashMap<>();

    /**
     * @param tar as {@code ctr} sees it; its image is tagged {@code NAME:latest}
     * @return {@code NAME@sha256:…}
     */
    String run(String tar, String name) {
        String tag = name + ":latest";
        synchronized (LOCKS.computeIfAbsent(name, any -> new Object())) {
            // Otherwise the tag of an earlier import could be taken for this one's.
            images("rm", tag).run();
            images("import", tar).run();
            String listed = images("ls").run();
            String reference = name + "@"
                    + digest(listed, tag)
                            .orElseThrow(
                                    () -> new ClusterTrouble(
                                            "containerd imported " + tar + ", but does not list " + tag + ":\n"
                                                    + listed,
                                            "Check that the file is one image with that tag, as Jib or `docker save` writes it."));
            // On containerd 2, `import --digests` gives a tagged image no such name.
            images("tag", "--force", tag, reference).run();
            return reference;
        }
    }

    /** The columns are the reference, the media type and the digest. */
    private static Optional<String> digest(String listed, String reference) {
        return listed.lines()
                .map(line -> line.split("\\s+"))
                .filter(columns -> columns.length > 2 && columns[0].equals(reference))
                .map(columns -> columns[2])
                .findFirst();
    }

    private Command images(String... words) {
        List<String> all = new ArrayList<>(ctr);
        all.add("images");
        all.addAll(List.of(words));
        return Command.of(all).withUserEnvironment().within(LIMIT);
    }
}
