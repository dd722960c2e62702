package dev.holdpoint.e2e.forge;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.testing.Processes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Writes a long history of random files into a bare repository, for benchmarks. */
public final class LargeHistory {
    /** Of random bytes in each commit. */
    public static final int BYTES = 20_000;

    private LargeHistory() {}

    /** Creates the branch {@code archive}, and 1,000 branches and tags along it. Each commit rewrites one of 1,000 files. */
    public static void write(Path repository, int commits) throws IOException, InterruptedException {
        fastImport(repository, out -> {
            SplittableRandom random = new SplittableRandom(7);
            byte[] content = new byte[BYTES];
            int every = Math.max(1, commits / 500);
            for (int i = 0; i < commits; i++) {
                random.nextBytes(content);
                String path = "assets/" + i % 10 + "/" + i / 10 % 10 + "/" + i / 100 % 10;
                commit(out, "archive", "", path, content, 1_600_000_000L + i * 60L);
                if (i % every == 0) {
                    for (String ref : List.of("refs/heads/topic-", "refs/tags/v")) {
                        out.write(("reset " + ref + i + "\nfrom refs/heads/archive\n\n").getBytes(US_ASCII));
                    }
                }
            }
        });
    }

    /** Makes the history's last commit an ancestor of {@code main}. */
    public static void merge(Path repository, String history) {
        git(repository, "read-tree", "main");
        git(repository, "read-tree", "-i", "--prefix=assets/", history + ":assets");
        String merge = git(
                repository, "commit-tree", git(repository, "write-tree"), "-p", history, "-p", "main", "-m", "Merge");
        git(repository, "update-ref", "refs/heads/main", merge);
    }

    static String git(Path repository, String... words) {
        List<String> all = new ArrayList<>(List.of("git", "-c", "user.name=Ada", "-c", "user.email=ada@shop.example"));
        all.addAll(List.of(words));
        return Processes.must(repository, all.toArray(String[]::new)).strip();
    }

    static void commit(OutputStream out, String branch, String from, String path, byte[] content, long time)
            throws IOException {
        out.write(
                ("commit refs/heads/" + branch + "\ncommitter Ada <ada@shop.example> " + time + " +0000\ndata 5\nEdit\n"
                                + from + "M 100644 inline " + path + "\ndata " + content.length + "\n")
                        .getBytes(US_ASCII));
        out.write(content);
        out.write("\n\n".getBytes(US_ASCII));
    }

    interface Commands {
        void writeTo(OutputStream out) throws IOException;
    }

    static void fastImport(Path repository, Commands commands) throws IOException, InterruptedException {
        Process git = new ProcessBuilder("git", "-c", "core.compression=0", "fast-import", "--quiet", "--depth=0")
                .directory(repository.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (OutputStream out = new BufferedOutputStream(git.getOutputStream(), 1 << 16)) {
            commands.writeTo(out);
        }
        assertThat(git.waitFor()).as("the exit code of git fast-import").isZero();
    }
}
