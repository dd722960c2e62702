package dev.holdpoint.git;

import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.eclipse.jgit.internal.storage.file.PackIndex;
import org.eclipse.jgit.util.FS;

/** A repository with a scripted history, which real Git serves over SSH. */
final class ServedHistory implements AutoCloseable {
    static final String MAIN = "refs/heads/main";

    final AtomicInteger fetches = new AtomicInteger();
    volatile boolean down;

    private final Path folder;
    private final Path bare;
    private final SshGit ssh;
    private final GitRemote remote;
    private final StringBuilder script = new StringBuilder();

    enum Server {
        /** Git's defaults. */
        PLAIN(0, false, false),
        /** Leaves files out, and then refuses to send them by id. */
        FILTERS_ONLY(0, true, false),
        PARTIAL_CLONE(0, true, true),
        PARTIAL_CLONE_PROTOCOL_2(2, true, true);

        private final int protocol;
        private final boolean filters;
        private final boolean anyId;

        Server(int protocol, boolean filters, boolean anyId) {
            this.protocol = protocol;
            this.filters = filters;
            this.anyId = anyId;
        }
    }

    ServedHistory(Path folder, Server server) {
        FS.FileStoreAttributes.setBackground(false);
        this.folder = folder;
        bare = folder.resolve("infra.git");
        Processes.must(folder, "git", "init", "-q", "--bare", "-b", "main", bare.toString());
        git("config", "uploadpack.allowFilter", Boolean.toString(server.filters));
        git("config", "uploadpack.allowAnySHA1InWant", Boolean.toString(server.anyId));
        git("config", "receive.unpackLimit", "1");
        ssh = new SshGit(folder.resolve("ssh"), (user, command) -> serve(server, command), "ed25519");
        remote = ssh.remote(bare, "role");
    }

    private String serve(Server server, String command) {
        if (!command.startsWith("git-upload-pack")) {
            return command;
        }
        fetches.incrementAndGet();
        return down ? "exit 1" : SshGit.Shell.with(command, "GIT_PROTOCOL", "version=" + server.protocol);
    }

    /** Commit N of the base branch replaces {@code file}. */
    ServedHistory base(int from, int to) {
        for (int n = from; n <= to; n++) {
            commit(MAIN, n, n == from && n > 1 ? List.of(n - 1) : List.of(), "file");
        }
        return this;
    }

    /**
     * Adds commit N, which writes "version N" and its path to each file.
     *
     * @param parents empty for the last commit on this ref since {@link #done}, if there is one
     */
    ServedHistory commit(String ref, int n, List<Integer> parents, String... files) {
        script.append("commit %s\nmark :%d\ncommitter P <p%d@example.com> %d +0000\ndata 0\n"
                .formatted(ref, n, n, 1_700_000_000 + n));
        for (int i = 0; i < parents.size(); i++) {
            script.append(i == 0 ? "from :" : "merge :").append(parents.get(i)).append('\n');
        }
        for (String file : files) {
            script.append("M 644 inline %s\ndata <<END\nversion %d of %s\nEND\n".formatted(file, n, file));
        }
        return this;
    }

    ServedHistory tag(String name, int n) {
        script.append("tag %s\nfrom :%d\ntagger A <a@example.com> 1700009002 +0000\ndata 0\n".formatted(name, n));
        return this;
    }

    void done() {
        Processes.must(
                bare,
                script.toString().getBytes(StandardCharsets.UTF_8),
                "git",
                "fast-import",
                "--quiet",
                "--force",
                "--import-marks-if-exists=marks",
                "--export-marks=marks");
        script.setLength(0);
    }

    String id(int n) {
        try (Stream<String> marks = Files.lines(bare.resolve("marks"))) {
            return marks.filter(line -> line.startsWith(":" + n + " "))
                    .findFirst()
                    .orElseThrow()
                    .split(" ", -1)[1];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String git(String... arguments) {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        return Processes.must(bare, command.toArray(String[]::new)).strip();
    }

    JGitRepository open(String copy, RefScope scope) {
        return new JGitRepository(folder.resolve(copy), remote, scope);
    }

    /** The objects in all packs below a folder; one that came twice counts twice. */
    long objectsIn(String below) {
        try (Stream<Path> files = Files.walk(folder.resolve(below))) {
            long count = 0;
            for (Path index :
                    files.filter(file -> file.toString().endsWith(".idx")).toList()) {
                count += PackIndex.open(index.toFile()).getObjectCount();
            }
            return count;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        ssh.close();
    }
}
